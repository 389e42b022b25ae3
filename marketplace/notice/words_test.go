package notice_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
)

var confirmed = stage(notice.Confirmed)

func ofTrust(a *notice.Agreement)  { a.OfTrust, a.OrgName = true, "Royal Surrey" }
func sharers(a *notice.Agreement)  { a.People = 2 }
func replaced(a *notice.Agreement) { a.Stage, a.Replaced = notice.Cancelled, true }

// pickup is at 10:02 on 17 June.
func pickup(a *notice.Agreement) {
	help(core.OfferPickup)(a)
	a.Lands, a.Meeting, a.Airport = asked+240*hour, asked+240*hour, "LHR"
}

func newLead(phone string) edit {
	return func(a *notice.Agreement) {
		a.Stage, a.LeadChanged, a.LeadName, a.LeadPhone = notice.Accepted, asked, "Nia", phone
	}
}

func proposal(c notice.Change) edit {
	return func(a *notice.Agreement) { a.Stage, a.Changes = notice.Over, []notice.Change{c} }
}

// phrases are changes to a request, each with words that its newest notice must then have.
type phrases map[string]struct {
	edits []edit
	want  string
}

func (all phrases) check(t *testing.T, text func(*notice.Notice) string) {
	t.Helper()
	for name, c := range all {
		t.Run(name, func(t *testing.T) { expect.Contains(t, text(newest(edited(request(), c.edits...))), c.want) })
	}
}

func emailText(n *notice.Notice) string {
	_, text := n.Mailto(asked)
	return text
}

func TestAnEmailSaysWhatHasChanged(t *testing.T) {
	payer := func(a *notice.Agreement) { a.PayerAt, a.Pays = asked, "The trust." }
	oneFewer := func(a *notice.Agreement) { a.Stage, a.Others = notice.Withdrawn, 1 }
	noTime := func(a *notice.Agreement) { a.Lands = core.LandingOn(a.Dates.From) }
	landed := func(a *notice.Agreement) { a.Arrives = asked.Date() - 1 }
	week := core.Range{From: asked.Date() + 1, To: asked.Date() + 8}
	phrases{
		"the lead":            {[]edit{newLead("")}, "please contact Nia."},
		"the lead's number":   {[]edit{newLead("01632 960150")}, "Nia on 01632 960150"},
		"the payer":           {[]edit{payer}, "We have changed who pays"},
		"the new payer":       {[]edit{payer}, "Who pays: The trust."},
		"the rent":            {[]edit{proposal(notice.Change{Week: 8000, Asked: asked})}, "New rent: £80"},
		"the dates":           {[]edit{proposal(notice.Change{Dates: week})}, "New arrival date: Tuesday 8 June"},
		"sharers":             {[]edit{sharers}, "Guests: 2"},
		"a sharer's flight":   {[]edit{confirmed, sharers, landsIn(240), moved}, "for one of your guests"},
		"a passenger fewer":   {[]edit{pickup, given(core.NoticeMailed, 0), oneFewer}, "our request for one more person"},
		"no landing time":     {[]edit{noTime}, "Expected: 7 July 2027, time not known"},
		"already here":        {[]edit{help(core.OfferBuddy), landed}, "Starts: Straight away"},
		"the turn has ended":  {[]edit{func(a *notice.Agreement) { a.AnswerBy = asked - 1 }}, "as soon as you can"},
		"where to drive":      {[]edit{pickup}, "Going to: Ask the recruitment lead"},
		"the driver's number": {[]edit{pickup}, "the phone number that we have for you"},
		"the host's address":  {nil, "only gets your address once"},
		"no bed yet":          {[]edit{pickup, confirmed}, "3. Check the address with the recruitment lead"},
		"the guest's address": {
			[]edit{pickup, confirmed, func(a *notice.Agreement) { a.Going = "GU2" }}, "3. The guest will show you",
		},
	}.check(t, emailText)
}

func TestALeadReadsWhatACallIsAbout(t *testing.T) {
	passengers := func(a *notice.Agreement) { a.Stage, a.Others = notice.Cancelled, 1 }
	phrases{
		"a room":            {nil, "7 July 2027 to 4 August 2027, £95"},
		"a pickup":          {[]edit{pickup}, "10:02 (LHR)"},
		"a later meeting":   {[]edit{pickup, func(a *notice.Agreement) { a.Meeting += hour }}, "The guest lands on 17 June"},
		"a new flight":      {[]edit{confirmed, landsIn(240), moved}, "The guest now lands on 17 June"},
		"a sharer's flight": {[]edit{confirmed, landsIn(240), moved, sharers}, "One guest now lands"},
		"a new lead":        {[]edit{newLead("")}, "Their contact is now Nia"},
		"a passenger fewer": {[]edit{pickup, passengers}, "One person fewer"},
		"a replaced pickup": {[]edit{pickup, replaced}, "Replaced by a new request"},
		"a replaced buddy":  {[]edit{help(core.OfferBuddy), replaced}, "has been replaced by a new one"},
	}.check(t, (*notice.Notice).Summary)
	phrases{
		"a host hears the flight": {[]edit{landsIn(240)}, "The flight lands on 17 June"},
		"a buddy hears the day":   {[]edit{func(a *notice.Agreement) { a.Arrives = asked.Date() }}, "arrival date is 7 June"},
	}.check(t, (*notice.Notice).GuestWords)
	cancelled := newest(edited(request(), landsIn(240), moved, stage(notice.Cancelled)))
	expect.Lacks(t, cancelled.Summary(), "lands")
	cancelled.Moved = 0
	expect.Lacks(t, cancelled.GuestWords(), "lands")
}

func TestALeadReadsWhoToPhoneAndWhy(t *testing.T) {
	ours := func(a *notice.Agreement) { a.MayAnswer = true }
	phrases{
		"a trust":           {[]edit{ofTrust}, "Royal Surrey: "},
		"an unnamed helper": {[]edit{pickup}, "the volunteer: "},
		"another trust's":   {nil, "to phone them: I have spoken to them myself"},
		"no number":         {[]edit{ours}, "No phone number recorded: Mark as contacted"},
		"a hidden number":   {[]edit{ours, func(a *notice.Agreement) { a.PhoneUnreadable = true }}, "cannot read their phone number"},
	}.check(t, func(n *notice.Notice) string { return n.Who() + ": " + n.Number() + ": " + n.ContactedLabel() })
	phrases{
		"a trust's room": {[]edit{ofTrust}, "no host to contact"},
		"a stopped host": {[]edit{noAddress, func(a *notice.Agreement) { a.ForCoordinator = true }}, "Ask a coordinator: They need to know"},
		"older news":     {[]edit{confirmed, func(a *notice.Agreement) { a.BeforeNode = true }}, "before emails were set up"},
		"has left":       {[]edit{func(a *notice.Agreement) { a.HasLeft = true }}, "left the scheme, so check"},
		"no emails":      {[]edit{func(a *notice.Agreement) { a.Contact.MailOff = true }}, "asked not to receive"},
		"short notice":   {[]edit{stage(notice.Cancelled), landsIn(5), given(core.NoticeMailed, 0)}, "Emailed at 10:02. The plans changed"},
	}.check(t, func(n *notice.Notice) string { return n.Status(asked) + ": " + n.Explanation(asked) })
}

func TestAReminderSaysThatItIsOne(t *testing.T) {
	reminder := notice.Of([]notice.Agreement{edited(request(), given(core.NoticeMailed, 0))}, asked+12*hour)[1]
	expect.Equal(t, reminder.Label(), "Reminder")
	expect.Contains(t, emailText(&reminder), "We have not recorded your answer yet")
}

func TestAWriterIsToldWhoCannotReadTheirMessage(t *testing.T) {
	for want, c := range map[string]notice.Conversation{
		"until they take over their room": {Reader: "Sam", WithoutSettle: true, Unclaimed: true},
		"cannot read their phone number":  {Reader: "Sam", WithoutSettle: true, PhoneUnreadable: true},
		"The leads who manage":            {},
	} {
		expect.Contains(t, c.Advice(), want)
	}
}
