package volunteers_test

import (
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/volunteers"
)

// TestAPickupTakesNoOtherDay has a driver who takes one at a time say yes to two flights weeks apart, and to none at the
// same hour.
func TestAPickupTakesNoOtherDay(t *testing.T) {
	w := markettest.NewWorld(t)
	driver := w.Join("Huw Rees", "RA2", core.RoleVolunteer)
	offer := driver.Do(volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferPickup, Capacity: 1}}).Began[0]
	lands := func(days, hours int) core.ID {
		return w.Founder.Arrival(func(c *arrivals.RecordArrival) {
			c.Facts.At = core.InstantOf(w.Now().Add(time.Duration(24*days+hours) * time.Hour))
		})
	}
	ask := func(arrival core.ID) core.ID {
		w.Later()
		return w.Founder.Do(volunteers.AskVolunteer{Offer: offer, Arrival: arrival}).Began[0]
	}
	first, soon, later := ask(lands(10, 0)), ask(lands(10, 3)), ask(lands(40, 0))
	driver.Do(volunteers.AnswerPairing{Pairing: first, Accept: true})
	_, err := driver.Try(volunteers.AnswerPairing{Pairing: soon, Accept: true})
	fixture.ExpectError(t, err, core.Refused, "than your offer allows (1 at a time)")
	driver.Do(volunteers.AnswerPairing{Pairing: later, Accept: true})
	o := w.Offer(offer)
	if o.Taken() != 2 || o.Means != 1 || o.StateAt(w.Instant()) != core.OfferOpen {
		t.Errorf("%d are taken of %d, and the offer is %v", o.Taken(), o.Means, o.StateAt(w.Instant()))
	}
	_, err = w.Founder.Try(volunteers.AskVolunteer{Offer: offer, Arrival: lands(40, 2)})
	fixture.ExpectError(t, err, core.Refused, "someone at about that time")
	driver.Do(volunteers.ChangeOffer{Offer: offer, Facts: core.OfferFacts{Capacity: 1, Airports: []string{"LHR"}, Volunteer: driver.Person}})
	ask(lands(60, 0))
	expect.Len(t, w.Verdicts(offer), 0)
	w.CheckRefold(1, 8)
}
