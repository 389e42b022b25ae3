package notice_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/notice"
)

func TestAHostIsWarnedOfAProbableTenancy(t *testing.T) {
	a, annexe := request(), m.Room{Declarations: []m.Declaration{{Premises: m.Annexe}}}
	a.Tenancy = annexe.TenancyWarning(asked.Date())
	n := notice.Of([]notice.Agreement{a}, asked)[0]
	expect.Contains(t, n.Explanation(asked), "ask the host to get advice", "on the call sheet")
	link, text := n.Mailto(asked)
	expect.Contains(t, text, "get advice before the booking is confirmed")
	expect.Contains(t, text, "one month’s rent in advance")
	expect.Contains(t, link, "Reference", "the link still has room for the last paragraph")
}
