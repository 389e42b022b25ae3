package notice_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/payment"
)

// introduced confirms an agreement, and lets the node email who the guest is.
func introduced(a *notice.Agreement) {
	a.Stage, a.Introduction = notice.Confirmed, notice.Introduction{
		Version: "1", Since: asked, Allowed: true, Released: true, Guests: []notice.Guest{{Name: "Ada Obi", Phone: "07700 900123"}},
	}
}

// then records what became of the newest notice.
func then(outcome core.NoticeOutcome) edit {
	return func(a *notice.Agreement) {
		a.Given = append(a.Given, notice.Given{Key: newest(*a).Key, Outcome: outcome, At: asked, Address: core.SubjectOf(a.Contact.EmailIn)})
	}
}

func TestWhetherAHostKnowsWhoIsComing(t *testing.T) {
	version := func(v string) edit { return func(a *notice.Agreement) { a.Introduction.Version = v } }
	emailed, phoned, bounced := then(core.NoticeMailed), then(core.NoticePhoned), then(core.NoticeRefused)
	otherNews := func(a *notice.Agreement) { a.Given = append(a.Given, notice.Given{Outcome: core.NoticeMailed}) }
	for name, c := range map[string]struct {
		edits []edit
		state notice.State
		call  string
	}{
		"just confirmed":       {nil, notice.Waiting, ""},
		"unsent for an hour":   {[]edit{func(a *notice.Agreement) { a.Introduction.Since -= hour }}, notice.Waiting, "still not been sent"},
		"emailed":              {[]edit{emailed, otherNews}, notice.Mailed, ""},
		"bounced":              {[]edit{emailed, bounced}, notice.Refused, "not delivered"},
		"phoned, then bounced": {[]edit{phoned, bounced}, notice.Telephoned, ""},
		"a corrected address":  {[]edit{emailed, func(a *notice.Agreement) { a.Contact.EmailIn.Seq++ }}, notice.Waiting, ""},
		"changed back":         {[]edit{emailed, version("2"), emailed, version("1")}, notice.Waiting, ""},
		"changed, no address":  {[]edit{noAddress, phoned, version("2")}, notice.NoAddress, "details have changed"},
		"changed on the day":   {[]edit{landsIn(5), emailed, version("2"), emailed}, notice.Mailed, "short notice"},
		"not for that address": {[]edit{func(a *notice.Agreement) { a.Introduction.Released = false }}, notice.Off, "to their address"},
	} {
		t.Run(name, func(t *testing.T) {
			n := newest(edited(edited(request(), introduced), c.edits...))
			expect.Equal(t, n.State, c.state)
			expect.Contains(t, n.Call, c.call)
			expect.Equal(t, n.NeedsCall(), c.call != "")
			expect.Equal(t, n.ToPassOn() != "", c.call != "")
			expect.Equal(t, n.IsUntold(asked), c.state != notice.Mailed && c.state != notice.Telephoned)
		})
	}
}

func TestAnIntroductionSaysHowToMeet(t *testing.T) {
	phrases{
		"a driver":  {[]edit{pickup, introduced}, "Greet the guest by name"},
		"no flight": {[]edit{pickup, introduced}, "Flight number: not known yet"},
		"a buddy":   {[]edit{help(core.OfferBuddy), introduced}, "put you in touch"},
	}.check(t, emailText)
	expect.Contains(t, newest(edited(request(), pickup, introduced, noAddress)).ToPassOn(),
		"07700 900123. Going to: not booked in Settle. Check the address with the recruitment lead")
}

func TestAConfirmationAndAnIntroductionAreOneEmail(t *testing.T) {
	n := newNode(t)
	_, a := n.host("Sam")
	a = edited(a, introduced)
	e := n.emails(asked, []notice.Agreement{a})[0]
	expect.Contains(t, e.Subject, "Your booking is confirmed")
	expect.Contains(t, e.Body, "Ada Obi")
	expect.Contains(t, e.Body, "Keep these details private")
	expect.Lacks(t, e.Body, "900123")
	expect.Lacks(t, e.Body, "separately")
	expect.Len(t, e.Record(core.NoticeMailed), 2)
	a.Introduction.Guests = nil
	expect.Len(t, n.emails(asked, []notice.Agreement{a})[0].Record(core.NoticeMailed), 1, "the node cannot read the name yet")
}

func TestABounceUndoesARecentEmailOfANewFlight(t *testing.T) {
	a := edited(request(), confirmed, landsIn(240), moved, then(core.NoticeMailed))
	all := notice.Of([]notice.Agreement{a}, asked)
	expect.Len(t, notice.Bounced(all, a.Person, asked+hour), 1)
	expect.Len(t, notice.Bounced(all, a.Person, asked-hour), 0, "before it was sent")
	expect.Len(t, notice.Bounced(all, a.Person, asked+7*24*hour), 0, "a week later")
	expect.Len(t, notice.Bounced(all, core.ID{9}, asked), 0, "from someone else")
	expect.Equal(t, newest(edited(a, then(core.NoticeRefused))).State, notice.Refused)
}

func TestALeadPhonesAnEmailedBuddyWithTheContactDetails(t *testing.T) {
	a := edited(request(), help(core.OfferBuddy), introduced)
	_, text := newest(a).Mailto(asked)
	expect.Contains(t, text, "will phone")
	expect.Lacks(t, text, "sk the recruitment lead")
	expect.Lacks(t, text, "900123")
	a = edited(a, then(core.NoticeMailed))
	expect.Contains(t, newest(a).ToPassOn(), "07700 900123")
	expect.Equal(t, newest(edited(a, then(core.NoticePhoned))).Call, "")
}

func TestAHostHearsOfNoFlightForSomeoneWhoLivesHere(t *testing.T) {
	a := edited(request(), confirmed, noAddress, landsIn(240))
	expect.Contains(t, newest(a).ToPassOn(), "Flight lands: 17 June")
	a.Airport = ""
	for _, n := range []*notice.Notice{newest(a), newest(edited(a, moved))} {
		_, text := n.Mailto(asked)
		expect.Contains(t, text, "Expected: 17 June")
		for _, word := range []string{"light", "land"} {
			expect.Lacks(t, text+n.Summary()+n.GuestWords()+n.ToPassOn(), word)
		}
	}
}

func TestAnEarlierCallIsNotDescribedWithLaterPlans(t *testing.T) {
	stay := edited(request(), then(core.NoticePhoned), confirmed, landsIn(240), moved)
	stay.RoomTitle = "Loft"
	expect.Equal(t, notice.Of([]notice.Agreement{stay}, asked)[0].Summary(), "Request: “Loft”.")
	lift := edited(request(), pickup, then(core.NoticePhoned))
	lift.Stage, lift.Replaced = notice.Cancelled, true
	expect.Equal(t, notice.Of([]notice.Agreement{lift}, asked)[0].Summary(), "Request: Airport pickup.")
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

func TestAMentorIsNotToldAboutAGuest(t *testing.T) {
	a := edited(request(), help(core.OfferMentor), stage(notice.Confirmed))
	a.Introduction = notice.Introduction{Version: "help", Guests: []notice.Guest{{Name: "Anju Kurian", Phone: "07700 900321"}}}
	a.Node.Active = false
	words := newest(a).ToPassOn()
	expect.Contains(t, words, "Colleague’s phone: 07700 900321. Your colleague will expect you to get in touch")
	expect.Lacks(t, strings.ToLower(words), "guest")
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
