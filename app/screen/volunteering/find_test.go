package volunteering_test

import (
	"slices"
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
)

// volunteersListed returns the names in the list of offers, in alphabetical order.
func volunteersListed(desk *uitest.Desk) (names []string) {
	for i := range grid(desk).Len() {
		names = append(names, grid(desk).Cells(i)[1].Text)
	}
	slices.Sort(names)
	return names
}

func TestALeadLooksForAWelcomeForAnArrival(t *testing.T) {
	s := smallscheme.New(t)
	amara := s.Guest("Amara", 10)
	lift := s.Offer(s.Member("Tomasz Nowak"), core.OfferPickup, func(c *volunteers.MakeOffer) {
		c.Title, c.Facts.Airports, c.Facts.Capacity = "A lift from Heathrow", []string{"LHR"}, 2
	})
	s.Match(lift, s.Guest("Bola", 12))
	s.Offer(s.Member("Gita Gatwick"), core.OfferPickup, func(c *volunteers.MakeOffer) { c.Facts.Airports = []string{"LGW"} })
	s.Offer(s.Member("Wendy Weekends"), core.OfferPickup, func(c *volunteers.MakeOffer) { c.Facts.Days = 0x60 })
	s.Do(s.Founder, volunteers.MoveOffer{Offer: s.Offer(s.Member("Paul Paused"), core.OfferPickup), To: core.OfferPaused})
	s.Match(s.Offer(s.Member("Grace Hill"), core.OfferBuddy, func(c *volunteers.MakeOffer) { c.Facts.Capacity = 2 }), amara)

	desk := open(s, s.Founder, ui.To(ui.PageWelcome).SetID("arrival", amara))
	uitest.Picture(t, desk, "welcome-find")
	uitest.Wants(t, desk.Page(), "Offers of help for Amara Example", "Lands 15 January 2027, 10:00 LHR · 1 offer found",
		"Airport pickup: no volunteer yet", "Buddy: accepted, Grace Hill")
	cells := grid(desk).Cells(0)
	expect.Equal(t, cells[0].Secondary, "A lift from Heathrow")
	expect.Equal(t, cells[3].Text, "LHR")
	expect.Equal(t, cells[5].Text, "2") // a pickup on another day takes no seat
	grid(desk).OnActivated(0)
	expect.Equal(t, desk.Routes, []ui.Route{ui.ToID(ui.PageOffer, lift).SetID("arrival", amara)})
}

func TestChoicesGoIntoTheQuestionAndTheRoute(t *testing.T) {
	s := smallscheme.New(t)
	buddy := func(name string, differs func(*core.OfferFacts)) core.ID {
		return s.Offer(s.Member(name), core.OfferBuddy, func(c *volunteers.MakeOffer) {
			c.Facts.Languages, c.Facts.Outcodes = []string{"pl"}, []string{"GU2"}
			differs(&c.Facts)
		})
	}
	buddy("Ann Fits", func(*core.OfferFacts) {})
	s.Match(buddy("Fay Full", func(*core.OfferFacts) {}), s.Guest("Ada", 0))
	buddy("Mo Mentor", func(f *core.OfferFacts) { f.Kind = core.OfferMentor })
	buddy("Fran French", func(f *core.OfferFacts) { f.Languages = []string{"fr"} })
	buddy("Reg Redhill", func(f *core.OfferFacts) { f.Outcodes = []string{"RH1"} })
	buddy("Len Later", func(f *core.OfferFacts) { f.From = s.Today() + 60 })

	desk := open(s, s.Founder, ui.To(ui.PageWelcome).Set("kind", "buddy").Set("language", "pl").Set("on", "2027-01-11").Set("near", "GU2"))
	uitest.Picture(t, desk, "welcome-offers")
	expect.Equal(t, volunteersListed(desk), []string{"Ann Fits"})
	uitest.Press(t, desk, "More filters")
	uitest.Find(desk.Page(), func(c *xwidget.Chip) bool { return c.Text == "Include full offers" }).Tapped(nil)
	expect.Equal(t, volunteersListed(desk), []string{"Ann Fits", "Fay Full"})
	noted := desk.Noted[len(desk.Noted)-1]
	expect.Equal(t, []string{noted.Get("full"), noted.Get("on")}, []string{"yes", "2027-01-11"})
}

func TestNobodyMatchesAndNobodyOffersYet(t *testing.T) {
	s := smallscheme.New(t)
	desk := open(s, s.Founder, ui.To(ui.PageWelcome).Set("kind", "coach"))
	uitest.Wants(t, desk.Page(), "No volunteers found", "No offers found")
	uitest.Press(t, desk, "Show available offers")
	uitest.Wants(t, desk.Page(), "No volunteers are available")
}

func TestWithoutAVolunteerThePickupIsArranged(t *testing.T) {
	s := smallscheme.New(t)
	amara := s.Guest("Amara", 10)
	desk := open(s, s.Founder, ui.To(ui.PageWelcome).SetID("arrival", amara))
	uitest.Press(t, desk, "Mark as arranged")
	input[*xwidget.RadioGroup](desk, 0).SetValue("nobody")
	submit(desk)
	expect.Equal(t, s.Arrival(amara).PickupArranged, true)
}
