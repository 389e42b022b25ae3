package notice_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/payment"
)

func TestOnlyAConfirmationSaysHowToReachTheLead(t *testing.T) {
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
	expect.Lacks(t, body(a), "960150")
}

func TestABuddyIsToldWhenButOnlyTheLeadReadsWho(t *testing.T) {
	n := newNode(t)
	_, a := n.host("Bo")
	a = edited(a, help(core.OfferBuddy), stage(notice.Confirmed))
	a.Guest, a.Arrives = "Adaeze Nwosu", core.NewDate(2027, 7, 9)
	body := n.emails(asked, []notice.Agreement{a})[0].Body
	expect.Contains(t, body, "Starts: 9 July 2027")
	expect.Lacks(t, body, "Adaeze")
	a.Introduction = notice.Introduction{Version: "1", Guests: []notice.Guest{{Name: a.Guest, Flight: "ZQ417"}}}
	expect.Equal(t, newest(a).ToPassOn(), "Tell them: “It is confirmed. Colleague’s name: Adaeze Nwosu. Your colleague’s arrival date is 9 July 2027.”")
}

func TestARequestGivesOneWayToAnswer(t *testing.T) {
	n := newNode(t)
	_, a := n.host("Sam")
	email := n.emails(asked, []notice.Agreement{a})[0]
	text, page := email.Parts("team@example.org")
	expect.Contains(t, email.Body, "Please reply")
	expect.Lacks(t, text+page, "Please reply")
	expect.Equal(t, strings.Count(text, "send the email that opens"), 1)
}

func TestAMentorIsNotToldAboutAGuest(t *testing.T) {
	a := edited(request(), help(core.OfferMentor), stage(notice.Confirmed))
	a.Introduction = notice.Introduction{Version: "help", Guests: []notice.Guest{{Name: "Anju Kurian", Phone: "07700 900321"}}}
	a.Node.Active = false
	words := newest(a).ToPassOn()
	expect.Contains(t, words, "Colleague’s phone: 07700 900321. Your colleague will expect you to get in touch")
	expect.Lacks(t, strings.ToLower(words), "guest")
}

func TestAnEmailSaysWhatIsExpectedAndHowToGetTheName(t *testing.T) {
	confirmed, pickup, buddy := stage(notice.Confirmed), help(core.OfferPickup), help(core.OfferBuddy)
	for name, c := range map[string]struct {
		edits []edit
		want  string
	}{
		"a host":                {[]edit{confirmed}, "we will give you their name separately"},
		"a host with Settle":    {[]edit{confirmed, usesSettle}, "Open Settle to see who your guest is"},
		"asking a buddy":        {[]edit{buddy}, "once a week for 12 weeks"},
		"a buddy":               {[]edit{buddy, confirmed}, "once a week for 12 weeks"},
		"asking a mentor":       {[]edit{help(core.OfferMentor)}, "every few weeks, to share their experience of the NHS. You agree together how long"},
		"a mentor with Settle":  {[]edit{help(core.OfferMentor), confirmed, usesSettle}, "Open Settle to see who you will be helping"},
		"who rings a colleague": {[]edit{help(core.OfferMentor), confirmed}, "will expect you to get in touch"},
		"no room yet":           {[]edit{landsIn(200), pickup}, "Going to: Ask the recruitment lead"},
		"a room":                {[]edit{landsIn(200), pickup, func(a *notice.Agreement) { a.Going = "Guildford GU2" }}, "Going to: Guildford GU2"},
		"a driver":              {[]edit{landsIn(200), pickup, confirmed}, "agree the meeting point"},
	} {
		_, text := lastEmail(t, edited(request(), c.edits...))
		expect.Contains(t, text, c.want, name)
	}
}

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

func TestALeadWhoCannotReadTheGuestStillGetsTheWordsThatSheRecords(t *testing.T) {
	a := edited(request(), stage(notice.Confirmed), noAddress)
	a.Introduction = notice.Introduction{Unreadable: true}
	n := newest(a)
	expect.Len(t, a.Told(asked), 1)
	script := n.Script(asked)
	for _, words := range []string{n.ToPassOn(), script.Opening + payment.InSentences(script.Rows...)} {
		expect.Contains(t, words, "confirmed")
		expect.Contains(t, words, "cannot read the guest’s details")
	}
}
