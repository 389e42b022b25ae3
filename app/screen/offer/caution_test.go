package offer_test

import (
	"testing"

	"settle.example/settle/app/screen/smallscheme"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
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
