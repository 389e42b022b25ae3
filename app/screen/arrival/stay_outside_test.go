package arrival_test

import (
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

func inHotel(t *testing.T) guest {
	t.Helper()
	g := newGuest(t)
	place := guests.OtherPlace{Address: "Mill Hotel, Guildford", Night: 79_50, Payer: core.PayerTrust}
	g.do(arrivals.Arrange{Arrival: g.id, Gap: core.GapBed, Place: place})
	g.pass(landsIn + 1)
	return g
}

func TestAHotelIsShownAndChangedOnTheGuestsPage(t *testing.T) {
	g := inHotel(t)
	g.do(arrivals.SetOwnColumns{Arrival: g.id, Cells: guests.OwnColumns{{Heading: "Ward", Text: "Juniper"}, {Heading: "Band", Text: "5"}}})
	desk := g.open()
	uitest.Picture(t, desk, "arrival-hotel")
	uitest.Wants(t, desk.Page(), "Staying at Mill Hotel", "Friday 22 January", "Friday 19 February", "£79.50 a night, paid by the trust", "Remove")

	uitest.Press(t, desk, "Change")
	form := desk.LastDialog().Content
	uitest.All[*xwidget.DateRangeField](form)[0].SetValue(g.Today().Time(), (g.Today() + 40).Time())
	uitest.All[*xwidget.MoneyField](form)[0].SetText("")
	uitest.Choose(t, desk, "The guest")
	uitest.Answer(t, desk, "Save")
	stays := g.saved().OtherStays
	expect.Len(t, stays, 1)
	expect.Equal(t, stays[0].OtherPlace, guests.OtherPlace{Kind: guests.Hotel, Address: "Mill Hotel, Guildford", Payer: core.PayerGuest})
	expect.Equal(t, stays[0].Nights.To, g.Today()+40)
}

func TestSomeoneWhoseHotelHasEndedHasLeft(t *testing.T) {
	g := inHotel(t)
	g.pass(40)
	page := g.open().Page()
	uitest.Wants(t, page, "Left", "Mill Hotel")
	uitest.Lacks(t, page, "Outside Settle", "Staying at")
}

func TestACellOfArrivalsOpensItsForm(t *testing.T) {
	g := newGuest(t)
	g.do(arrivals.Arrange{Arrival: g.id, Gap: core.GapBed})
	opens := func(do string) *uitest.Desk {
		desk, _ := show(g.Scheme, g.Founder, g.route().Set("do", do))
		return desk
	}
	for do, title := range map[string]string{"stay": "Change this stay", "driver": "Pickup for Ikhidie Olaoluwa", "buddy": "Name a buddy or mentor"} {
		expect.Equal(t, opens(do).LastDialog().Title, title)
	}
	uitest.Wants(t, opens("date").Page(), "Edit details for Ikhidie Olaoluwa")

	g.match("Gary Webb", core.OfferPickup)
	g.match("Liza Cruz", core.OfferBuddy)
	expect.Equal(t, opens("driver").Asked[0].Title, "Change the driver for Ikhidie Olaoluwa?")
	expect.Len(t, opens("buddy").Dialogs, 0, "she has one")
}
