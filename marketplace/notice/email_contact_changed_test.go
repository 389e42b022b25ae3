package notice_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
)

func TestAHostIsToldWhichDetailsSomeoneChanged(t *testing.T) {
	for want, change := range map[string]core.MemberContact{
		"your phone number":                            {Phone: core.SwitchOff},
		"your phone number, whether you get emails":    {Phone: core.SwitchOff, Mail: core.SwitchOff},
		"whether recruitment leads can answer for you": {LeadsAnswer: core.SwitchOff},
	} {
		t.Run(want, func(t *testing.T) {
			n := newNode(t)
			host, _ := n.host("Sam")
			host.Do(amend.SetContact{Phone: new("07700 900123"), LeadsAnswer: core.SwitchOn})
			change.Person, change.Org = host.Person, "RA2"
			n.w.Founder.Write(core.Draft{Fact: &change})
			emails, err := notice.ContactEmails(n, host.Person, asked, func(core.NoticeKey) bool { return false })
			expect.NoError(t, err)
			expect.Len(t, emails, 1)
			expect.Contains(t, emails[0].Body, "Changed: "+want+"\n")
		})
	}
}
