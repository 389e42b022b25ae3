package callsheet

import (
	"slices"
	"strings"
	"testing"

	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/notice"
)

func TestALongScriptHasAParagraphForEachSentence(t *testing.T) {
	uitest.New(t)
	script := strings.Repeat("The rent is £139.50 a week. ", 12) + "Thank you."
	expect.Len(t, uitest.All[*xwidget.Text](toReadOut(script)), 13)
}

func TestEveryStatusIsOnATab(t *testing.T) {
	for status := range standing.RequestOver + 1 {
		it := &item{status: status}
		if status == standing.RequestToPhone {
			it.notice = &notice.Notice{Call: "They have not answered yet."}
		}
		expect.Equal(t, slices.ContainsFunc(tabs, func(x tab) bool { return x.has(it) }), true, status.Label())
	}
}
