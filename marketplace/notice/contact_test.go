package notice_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/notice"
)

func TestAHostIsToldWhichDetailsSomeoneChanged(t *testing.T) {
	for want, change := range map[string]m.MemberContact{
		"your phone number":                            {Phone: m.SwitchOff},
		"your phone number, whether you get emails":    {Phone: m.SwitchOff, Mail: m.SwitchOff},
		"whether recruitment leads can answer for you": {LeadsAnswer: m.SwitchOff},
	} {
		t.Run(want, func(t *testing.T) {
			n := newNode(t)
			host, _ := n.host("Sam")
			host.Do(m.SetContact{Phone: new("07700 900123"), LeadsAnswer: m.SwitchOn})
			change.Person, change.Org = host.Person, "RA2"
			n.w.Founder.Write(m.Draft{Fact: &change})
			emails, err := notice.ContactEmails(n, host.Person, asked, func(m.NoticeKey) bool { return false })
			expect.NoError(t, err)
			expect.Len(t, emails, 1)
			expect.Contains(t, emails[0].Body, "Changed: "+want+"\n")
		})
	}
}
