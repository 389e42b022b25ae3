package notice_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/rooms"
)

func TestAHostIsWarnedOfAProbableTenancy(t *testing.T) {
	a, annexe := request(), core.Room{Declarations: []core.Declaration{{Premises: core.Annexe}}}
	a.Tenancy = rooms.TenancyWarning(&annexe, asked.Date())
	n := notice.Of([]notice.Agreement{a}, asked)[0]
	expect.Contains(t, n.Explanation(asked), "ask the host to get advice", "on the call sheet")
	link, text := n.Mailto(asked)
	expect.Contains(t, text, "get advice before the booking is confirmed")
	expect.Contains(t, text, "one month’s rent in advance")
	expect.Contains(t, link, "Reference", "the link still has room for the last paragraph")
}
