package marketplace_test

import (
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
)

// TestAPickupTakesNoOtherDay has a driver who takes one at a time say yes to two flights weeks apart, and to none at the
// same hour.
func TestAPickupTakesNoOtherDay(t *testing.T) {
	w := markettest.NewWorld(t)
	driver := w.Join("Huw Rees", "RA2", marketplace.RoleVolunteer)
	offer := driver.Do(marketplace.MakeOffer{Facts: marketplace.OfferFacts{Kind: marketplace.OfferPickup, Capacity: 1}}).Began[0]
	lands := func(days, hours int) marketplace.ID {
		return w.Founder.Arrival(func(c *marketplace.RecordArrival) {
			c.Facts.At = marketplace.InstantOf(w.Now().Add(time.Duration(24*days+hours) * time.Hour))
		})
	}
	ask := func(arrival marketplace.ID) marketplace.ID {
		w.Later()
		return w.Founder.Do(marketplace.AskVolunteer{Offer: offer, Arrival: arrival}).Began[0]
	}
	first, soon, later := ask(lands(10, 0)), ask(lands(10, 3)), ask(lands(40, 0))
	driver.Do(marketplace.AnswerPairing{Pairing: first, Accept: true})
	_, err := driver.Try(marketplace.AnswerPairing{Pairing: soon, Accept: true})
	sentence(t, err, marketplace.Refused, "than your offer allows (1 at a time)")
	driver.Do(marketplace.AnswerPairing{Pairing: later, Accept: true})
	o := w.Offer(offer)
	if o.Taken() != 2 || o.Means != 1 || o.StateAt(w.Instant()) != marketplace.OfferOpen {
		t.Errorf("%d are taken of %d, and the offer is %v", o.Taken(), o.Means, o.StateAt(w.Instant()))
	}
	_, err = w.Founder.Try(marketplace.AskVolunteer{Offer: offer, Arrival: lands(40, 2)})
	sentence(t, err, marketplace.Refused, "someone at about that time")
	driver.Do(marketplace.ChangeOffer{Offer: offer, Facts: marketplace.OfferFacts{Capacity: 1, Airports: []string{"LHR"}, Volunteer: driver.Person}})
	ask(lands(60, 0))
	expect.Len(t, w.Verdicts(offer), 0)
	w.CheckRefold(1, 8)
}
