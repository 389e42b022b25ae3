package offer_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
)

func TestADirectRequestWarnsOfAManagerAndStopsAtTheFourth(t *testing.T) {
	s := smallscheme.New(t)
	buddy := s.Offer(s.Member("Joan Mensah"), core.OfferBuddy, func(c *volunteers.MakeOffer) { c.Facts.Capacity = 9 })
	anu := s.Guest("Anu", 35)
	desk, _ := open(s, s.Founder, ui.ToID(ui.PageOffer, buddy).SetID("arrival", anu))
	uitest.Find(desk.Page(), func(b *xwidget.Button) bool { return b.Kind == xwidget.Primary }).OnTapped()
	dialog := desk.Dialogs[0]

	s.Do(s.Founder, arrivals.NameTeam{Arrival: anu, Role: core.TeamManager, Name: "Joan Mensah"})
	dialog.Verbs[0].Do()
	uitest.Wants(t, dialog.Content, "may be this person’s manager")
	expect.Len(t, desk.Done, 0)
	dialog.Verbs[0].Do()
	dialog.Verbs[0].Do() // a second press
	expect.Len(t, desk.Done, 1)

	s.Ask(buddy, s.Guest("Bola", 35))
	s.Ask(buddy, s.Guest("Chi", 35))
	desk, _ = open(s, s.Founder, ui.ToID(ui.PageOffer, buddy).SetID("arrival", s.Guest("Dara", 35)))
	uitest.Press(t, desk, "Request help for Dara Example")
	uitest.Answer(t, desk, "Send request")
	uitest.Answer(t, desk, "Send request")
	uitest.Wants(t, desk.LastDialog().Content, "asked 3 times", "You cannot ask")
	expect.Len(t, desk.Done, 0)
}

func TestALeadAsksForAnArrival(t *testing.T) {
	l := newLift(t)
	desk, _ := open(l.Scheme, l.Founder, l.route().SetID("arrival", l.Guest("Ikhidie", nextSaturday)))
	uitest.Press(t, desk, "Request help for Ikhidie Example")
	dialog := desk.LastDialog()
	expect.Equal(t, dialog.Title, "Request help from Tomasz Nowak")
	expect.Equal(t, field[*xwidget.ClockField](t, dialog.Content, "Time").Text(), "10:00")
	field[*xwidget.TextField](t, dialog.Content, "Note for").SetText("Two suitcases.")
	uitest.Answer(t, desk, "Send request")
	asked := l.stored().Pairings
	expect.Len(t, asked, 1, uitest.Said(dialog.Content))
	expect.Equal(t, []string{asked[0].Guest, asked[0].At.String(), asked[0].Note}, []string{"Ikhidie Example", "16 January 2027, 10:00", "Two suitcases."})
	expect.Equal(t, desk.Dialogs[0].Closed, true)
	expect.Equal(t, desk.Toasts[0], "You have asked Tomasz Nowak to help Ikhidie Example.")
}

func TestWhatIsWrongWithAQuestionStaysInTheDialog(t *testing.T) {
	l := newLift(t)
	l.offer = l.Offer(l.tomasz.Person, core.OfferTour, func(c *volunteers.MakeOffer) { c.Facts.Days = 0x60 })
	guest := l.Guest("Ada", 1)
	desk, _ := l.show(l.Founder)
	uitest.Press(t, desk, "Request help")
	form := desk.LastDialog().Content
	uitest.Answer(t, desk, "Send request")
	for _, want := range []string{"Select who needs this help", "Enter a date, for example 7 12 2026", "Enter a time, for example 14:30"} {
		expect.NotEqual(t, uitest.Find(form, func(f *xwidget.Field) bool { return f.Error == want }), nil, want)
	}
	field[*xwidget.Select](t, form, "Who needs this help").SetValue(guest.String())
	field[*xwidget.DateField](t, form, "Date").SetValue(core.NewDate(2027, 1, 12).Time())
	field[*xwidget.ClockField](t, form, "Time").SetText("14:00")
	uitest.Answer(t, desk, "Send request")
	uitest.Wants(t, form, "Before you send this request")
	uitest.Answer(t, desk, "Send request")
	uitest.Wants(t, form, "is not available on Tuesday")
	expect.Len(t, l.stored().Pairings, 0)
	expect.Equal(t, desk.LastDialog().Closed, false)
}

func TestAPickupIsAskedOnlyForWhomItDrivesTo(t *testing.T) {
	l := newLift(t)
	l.ChangeGuest(l.Guest("Ikhidie", saturday), func(f *core.ArrivalFacts) { f.Airport = "LGW" })
	desk, _ := l.show(l.Founder)
	uitest.Press(t, desk, "Request help")
	expect.Len(t, desk.Dialogs, 0)
	expect.Contains(t, desk.Toasts[0], "This volunteer cannot help any of the people on the Arrivals page.")

	guest := l.Guest("Amara", sunday)
	uitest.Press(t, desk, "Request help")
	who := field[*xwidget.Select](t, desk.LastDialog().Content, "Who needs this help")
	expect.Equal(t, who.Options, []xwidget.Option{{Value: guest.String(), Label: "Amara Example", Note: "10 Jan 2027 LHR"}})
}
