package notice_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/pack"
)

func TestAnEmailSaysWhoToPhone(t *testing.T) {
	n := newNode(t)
	_, a := n.host("Sam")
	first := edited(a, stage(notice.Confirmed))
	second := edited(first, func(a *notice.Agreement) { a.ID = core.ID{8} })
	body := func(all ...notice.Agreement) string { return n.emails(asked, all)[0].Body }
	expect.Contains(t, body(first), "Recruitment lead: Maya Okafor")
	expect.Lacks(t, body(first), "Urgent")

	n.w.Founder.Do(amend.SetContact{Email: new("maya@example.org"), Phone: new("07700 900900")})
	n.w.Founder.Do(pack.SetWords{Org: a.GuestOrg, Topic: "out_of_hours", Text: "Bleep 4411"})
	expect.Lacks(t, body(first), "4411")
	n.w.Founder.Do(pack.SetWords{Topic: "out_of_hours", Text: "The site manager,\n01632 960150"})
	expect.Equal(t, strings.Count(body(first, second), "out of hours: The site manager, 01632 960150"), 1)
	expect.Lacks(t, body(first), "maya@")
	expect.Lacks(t, body(first), "900900")
	expect.Contains(t, body(a), "960150", "in a request")
}

func TestAConfirmationGivesTheLeadsWorkNumber(t *testing.T) {
	n := newNode(t)
	_, a := n.host("Sam")
	a.Stage, a.LeadPhone = notice.Confirmed, "01632 960150"
	expect.Contains(t, n.emails(asked, []notice.Agreement{a})[0].Body, "You can phone Maya Okafor on 01632 960150.")
}
