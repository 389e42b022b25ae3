package match_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

func TestMishaps(t *testing.T) {
	play(t, map[string]func(*world){
		"a driver at 3 requests is asked again about one person, but not about their companion": func(w *world) {
			car, asha := w.offers(core.OfferPickup, 4, "Ann")[0], w.lead.Arrival()
			for _, who := range []core.ID{asha, w.landing(72, "LHR", 0), w.landing(96, "LHR", 0)} {
				w.lead.Do(volunteers.AskVolunteer{Offer: car, Arrival: who})
			}
			w.answers("Ann", asha, false)
			w.moveFlight(asha)
			w.offers(core.OfferPickup, 1, "Bea")
			both := match.Choice{Kind: core.OfferPickup, Arrivals: []core.ID{asha, w.landing(24, "LHR", 0)}}
			expect.Equal(w.t, loads(read(w, match.Propose, both)), []int{1, 1})
		},
		"a driver is kept when a colleague changes the flight before hearing that the search has ended": func(w *world) {
			asha := w.asking(core.OfferPickup, "Ann")
			w.helpers["Ann"].Do(volunteers.AcceptPairing{Pairing: w.latest("Ann", asha)})
			w.Founder.Offline()
			w.wait(1, w.lead)
			w.wait(1, w.lead)
			first := w.lead
			w.lead = w.Founder
			w.moveFlight(asha)
			w.Founder.Do(match.Advance{{Arrival: asha, Acted: true}})
			w.Founder.Online()
			w.wait(1, first)
			w.expectPairings(asha, "Ann asked, Ann withdrawn")
		},
		"the search moves on when the offer turns out to be a thief's": func(w *world) {
			asha, joined := w.asking(core.OfferBuddy, "Ann", "Bea"), uint64(1)
			w.Founder.Do(members.RevokeDevice{Device: w.helpers["Ann"].ID, Reason: core.ReasonLost, LastGood: &joined})
			w.wait(49, w.lead)
			expect.Contains(w.t, w.search(asha).Words, "Bea has until")
		},
		"the lead chooses a new time when the flight moves past it": func(w *world) {
			asha := w.lead.Arrival()
			keys := inTurn(asha, core.OfferKeys, w.offers(core.OfferKeys, 1, "Ann", "Bea")...)
			keys.Requests[0].At = w.Arrival(asha).Facts.At + 3*3600
			w.lead.Do(keys)
			w.moveFlight(asha)
			expect.Equal(w.t, w.search(asha).State, bookings.CallRanOut)
			expect.Contains(w.t, w.search(asha).Words, "Choose a new time")
			keys.Requests[0].At += 24 * 3600
			w.lead.Do(keys)
			w.lead.TakeTurns()
			w.expectPairings(asha, "Ann asked, Ann withdrawn")
		},
		"a stop is replaced although the search was tidied up after it": func(w *world) {
			asha := w.asking(core.OfferBuddy, "Ann", "Bea")
			w.wait(49, w.lead)
			w.helpers["Ann"].Do(volunteers.AcceptPairing{Pairing: w.latest("Ann", asha)})
			w.helpers["Ann"].Offline()
			w.helpers["Ann"].Do(volunteers.StopHelping{Pairing: w.latest("Ann", asha)})
			w.wait(1, w.lead)
			w.helpers["Ann"].Online()
			w.wait(1, w.lead)
			w.expectPairings(asha, "Ann withdrawn, Bea asked, Bea withdrawn")
		},
		"a lead can stop a search that was still open when its volunteer stopped": func(w *world) {
			asha := w.asking(core.OfferBuddy, "Ann", "Bea", "Cy")
			w.helpers["Ann"].Do(volunteers.AcceptPairing{Pairing: w.latest("Ann", asha)})
			w.does("Ann", volunteers.StopHelping{Pairing: w.latest("Ann", asha)})
			w.lead.Do(match.StopSearch{Arrival: asha, Kind: core.OfferBuddy})
			w.wait(1, w.lead)
			w.expectPairings(asha, "Ann withdrawn, Bea withdrawn")
		},
		"a host who is a lead cannot read the wish to move of a guest who has stayed on": func(w *world) {
			asha := w.asking(core.OfferBuddy, "Ann")
			w.answers("Ann", asha, true)
			w.lead.Booked(w.Founder, w.Founder.Room(), asha, w.Stay(35, 7))
			w.AdvanceTo(w.Today() + 44)
			note := w.helpers["Ann"].Do(volunteers.NoteWishToMove{Pairing: w.latest("Ann", asha)}).Refs
			for _, reader := range w.Devices {
				details, err := volunteers.ReadPairingDetails(reader.View().Opened, note)
				expect.NoError(w.t, err)
				expect.Equal(w.t, details.WantsToMove.IsZero(), reader == w.Founder)
			}
		},
		"a search that no computer can continue says why": func(w *world) {
			asha := w.asking(core.OfferBuddy, "Ann", "Bea")
			w.lead = w.Join("Mair Jones", "RXX", core.RoleCoordinator)
			w.wait(4*24, w.lead)
			expect.Contains(w.t, w.search(asha).Words, "can see this person’s details")
		},
	})
}
