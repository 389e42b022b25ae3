package notice_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/email"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
)

func noRelay(a *notice.Agreement)  { a.Node.Active, a.Email = false, "nora@example.org" }
func withNote(a *notice.Agreement) { a.Note = bookings.JoinWords + " Her toddler\njoins her" }

func expectsAda(a *notice.Agreement) {
	a.Stage, a.Lands, a.Airport = notice.Confirmed, asked+720*hour, "LHR"
	a.Introduction = notice.Introduction{Version: "stay", Guests: []notice.Guest{{Name: "Ada Guest", Phone: "07700 900999"}}}
}

func draftsOf(a notice.Agreement) []notice.Draft {
	return notice.Drafts(notice.Of([]notice.Agreement{a}, asked), asked)
}

func sentByLead(a *notice.Agreement) {
	for _, g := range draftsOf(*a)[0].Sent {
		a.Given = append(a.Given, notice.Given{Key: g.Key, Outcome: core.NoticeMailed, At: asked, Address: core.SubjectOf(g.Address), ByLead: true})
	}
}

func TestWhoGetsADraft(t *testing.T) {
	for name, c := range map[string]struct {
		edit edit
		want int
	}{
		"a request":           {func(*notice.Agreement) {}, 1},
		"a confirmation":      {expectsAda, 1},
		"the node will email": {func(a *notice.Agreement) { a.Node.Active = true }, 0},
		"no address":          {func(a *notice.Agreement) { a.Email = "" }, 0},
		"2 addresses":         {func(a *notice.Agreement) { a.Email += "\r\nBcc: b@example.org" }, 0},
		"a wrong address":     {func(a *notice.Agreement) { a.Refused = true }, 0},
		"wants no emails":     {func(a *notice.Agreement) { a.Contact.MailOff = true }, 0},
		"has left":            {func(a *notice.Agreement) { a.HasLeft = true }, 0},
		"stopped":             {func(a *notice.Agreement) { a.Stopped = true }, 0},
		"for a coordinator":   {func(a *notice.Agreement) { a.Stage, a.ForCoordinator = notice.Cancelled, true }, 0},
		"unreadable":          {func(a *notice.Agreement) { a.Introduction.Unreadable = true }, 0},
		"phoned":              {given(core.NoticePhoned, 0), 0},
		"sent":                {sentByLead, 0},
	} {
		t.Run(name, func(t *testing.T) { expect.Len(t, draftsOf(edited(request(), noRelay, c.edit)), c.want) })
	}
}

func TestACallAndADraftHaveTheSameFacts(t *testing.T) {
	for want, change := range map[string]edit{
		"lead: Her toddler joins her": withNote,
		"Ada Guest":                   expectsAda,
		"7 July 2027":                 expectsAda,
		"10:02":                       expectsAda,
		"Who pays: The trust.":        func(a *notice.Agreement) { a.Pays = "The trust." },
	} {
		a := edited(request(), noRelay, change)
		d := draftsOf(a)[0]
		expect.Contains(t, newest(a).ToPassOn(), want)
		expect.Contains(t, d.Body, want)
		expect.Lacks(t, d.Body, "07700 900999")
		expect.Equal(t, strings.Contains(d.Caution(), "[secure]"), a.Pays == "", want)
	}
}

func TestADraftSaysEverythingThatItMarksAsSent(t *testing.T) {
	a := edited(request(), noRelay, expectsAda, func(a *notice.Agreement) { a.Moved, a.PayerAt = asked, asked })
	for _, news := range []string{"booking is confirmed", "flight has changed", "changed who pays", "Ada Guest"} {
		expect.Equal(t, strings.Count(draftsOf(a)[0].Body, news), 1, news)
	}
	sentByLead(&a)
	expect.Equal(t, a.IsUntold(asked), false)
	expect.Equal(t, newest(a).Status(asked), "Emailed at 10:02")
	a.Contact.EmailIn.Seq++
	expect.Equal(t, a.IsUntold(asked), true, "the address was wrong")
}

func TestAnEmailDoesNotReplaceAnUrgentCall(t *testing.T) {
	tomorrow := func(a *notice.Agreement) { a.Stage, a.Dates.From = notice.Cancelled, asked.Date()+1 }
	a := edited(request(), noRelay, tomorrow, sentByLead)
	expect.Equal(t, newest(a).Status(asked), "Please phone")
	expect.Len(t, draftsOf(a), 0)
}

func TestALeadPassesOnTheNoteThatTheNodeCannot(t *testing.T) {
	a := edited(request(), withNote, given(core.NoticeMailed, 0))
	a.Email = "nora@example.org"
	expect.Contains(t, newest(a).Call, "has not been emailed")
	sentByLead(&a)
	expect.Equal(t, newest(a).Call, "")
}

func TestALinkHasAllOfItsTextOrSaysSo(t *testing.T) {
	for words := 0; words < 300; words += 20 {
		a := request()
		a.Note = strings.Repeat("word ", words)
		link, text := newest(a).Mailto(asked)
		expect.AtMost(t, len(link), 1999)
		expect.Contains(t, text, "Reference")
		expect.Equal(t, email.NeedsPasting(link), !strings.Contains(link, "Reference"), words)
	}
}

func TestADraftSaysOnceWhatAVolunteerDoes(t *testing.T) {
	a := edited(request(), help(core.OfferPickup), noRelay, expectsAda)
	a.ByThem = true
	body := draftsOf(a)[0].Body
	for _, words := range []string{"now confirmed", "Greet the guest"} {
		expect.Equal(t, strings.Count(body, words), 1, words)
	}
}
