package notice_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
)

func TestTheSubjectOfSeveralNoticesSaysWhatToDo(t *testing.T) {
	n := newNode(t)
	_, a := n.host("Sam")
	b, confirmed := edited(a, func(a *notice.Agreement) { a.ID = core.ID{8} }), stage(notice.Confirmed)
	for want, all := range map[string][]notice.Agreement{
		"Can you help? Please answer 2 requests":    {a, b},
		"Please answer 1 request and read 1 update": {a, edited(b, confirmed)},
		"You have 2 updates about new colleagues":   {edited(a, confirmed), edited(b, confirmed)},
	} {
		email := n.emails(asked, all)[0]
		expect.Equal(t, email.Subject, "[Practice] "+want)
		expect.Contains(t, email.Body, "ask us to stop")
	}
}
