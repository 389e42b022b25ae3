package offer_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/offer"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/match"
)

func TestADirectRequestWarnsOfAManagerAndStopsAtTheFourth(t *testing.T) {
	world, d := markettest.NewWorld(t), lift()
	lead := world.Founder
	d.offer.Facts = marketplace.OfferFacts{Kind: marketplace.OfferBuddy, Capacity: 9}
	d.offer.Offer = world.Join("Joan Mensah", "RA2", marketplace.RoleVolunteer).Do(marketplace.MakeOffer{Facts: d.offer.Facts}).Began[0]
	anu := lead.Arrival()
	d.offer.Mine, d.arrivals = false, []marketplace.ArrivalRow{{Arrival: anu, Name: "Anu"}}
	desk := uitest.New(t)
	desk.Put(offer.New(desk, struct {
		*data
		match.Source
	}{d, lead}, ui.ToID(ui.PageOffer, d.offer.Offer).Set("arrival", anu.String())))
	uitest.Find(desk.Page(), func(b *xwidget.Button) bool { return b.Kind == xwidget.Primary }).OnTapped()
	dialog := desk.Dialogs[0]

	lead.Do(marketplace.NameTeam{Arrival: anu, Role: marketplace.TeamManager, Name: "Joan Mensah"})
	dialog.Verbs[0].Do()
	uitest.Wants(t, dialog.Content, "may be this person’s manager")
	expect.Len(t, desk.Done, 0)
	dialog.Verbs[0].Do()
	dialog.Verbs[0].Do() // a second press
	expect.Len(t, desk.Done, 1)

	for range 3 {
		lead.Ask(d.offer.Offer, lead.Arrival())
	}
	dialog.Verbs[0].Do()
	dialog.Verbs[0].Do()
	uitest.Wants(t, dialog.Content, "asked 3 times", "You cannot ask")
	expect.Len(t, desk.Done, 1)
}
