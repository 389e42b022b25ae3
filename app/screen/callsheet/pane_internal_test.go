package callsheet

import (
	"slices"
	"testing"

	"settle.example/settle/app/ui/standing"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/notice"
)

func TestEveryStatusIsOnATab(t *testing.T) {
	for status := range standing.RequestOver + 1 {
		it := &item{status: status}
		if status == standing.RequestToPhone {
			it.notice = &notice.Notice{Call: "They have not answered yet."}
		}
		expect.Equal(t, slices.ContainsFunc(tabs, func(x tab) bool { return x.has(it) }), true, status.Label())
	}
}
