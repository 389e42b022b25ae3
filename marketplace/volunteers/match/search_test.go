package match_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

// asking starts a search for a new arrival among new volunteers, in the order of their names.
func (w *world) asking(kind core.OfferKind, names ...string) core.ID {
	asha := w.lead.Arrival()
	w.lead.Do(inTurn(asha, kind, w.offers(kind, 1, names...)...))
	w.Later()
	return asha
}

func (w *world) moveFlight(arrival core.ID) {
	facts := w.Arrival(arrival).Facts
	facts.At += 24 * 3600
	w.lead.Do(arrivals.ChangeArrival{Arrival: arrival, Facts: facts})
	w.lead.TakeTurns()
}

func TestAskingInTurn(t *testing.T) {
	play(t, map[string]func(*world){
		"a refusal and a silence move on, and a late yes counts": func(w *world) {
			asha := w.asking(core.OfferBuddy, "Ann", "Bea", "Cy")
			w.answers("Ann", asha, false)
			w.wait(47, w.lead)
			w.expectPairings(asha, "Ann declined, Bea asked")
			w.wait(2, w.lead)
			w.wait(10*24, w.lead)
			expect.Equal(w.t, w.search(asha).State, bookings.CallRanOut)
			w.answers("Bea", asha, true)
			w.expectPairings(asha, "Ann declined, Bea accepted, Cy withdrawn")
		},
		"another lead's computer steps in after 12 hours": func(w *world) {
			asha, other := w.asking(core.OfferBuddy, "Ann", "Bea"), w.Join("Mair Jones", "RA2", core.RoleLead)
			w.lead.Offline()
			w.wait(59, other)
			w.expectPairings(asha, "Ann asked")
			w.wait(2, other)
			w.expectPairings(asha, "Ann asked, Bea asked")
			w.wait(1, w.lead)
			w.lead.Online()
			w.lead.TakeTurns()
			w.expectPairings(asha, "Ann asked, Bea asked, Bea withdrawn")
		},
		"two accept without knowing of each other": func(w *world) {
			asha := w.asking(core.OfferBuddy, "Ann", "Bea")
			w.wait(49, w.lead)
			w.helpers["Ann"].Offline()
			for name, device := range w.helpers {
				device.Do(volunteers.AcceptPairing{Pairing: w.latest(name, asha)})
			}
			w.helpers["Ann"].Online()
			expect.Equal(w.t, w.search(asha).AcceptedTwice(), true)
		},
		"three are asked at once for tomorrow's flight": func(w *world) {
			asha := w.landing(-34*24, "LHR", 0)
			w.lead.Do(inTurn(asha, core.OfferPickup, w.offers(core.OfferPickup, 1, "Ann", "Bea", "Cy", "Di")...))
			w.lead.TakeTurns()
			w.expectPairings(asha, "Ann asked, Bea asked, Cy asked")
			w.wait(4, w.lead)
			w.expectPairings(asha, "Ann asked, Bea asked, Cy asked, Di asked")
		},
		"the flight moves, so a refusal no longer applies": func(w *world) {
			asha := w.asking(core.OfferPickup, "Ann", "Bea")
			w.answers("Ann", asha, false)
			w.moveFlight(asha)
			w.expectPairings(asha, "Ann asked, Ann declined, Bea withdrawn")
		},
		"the flight moves after a yes, and its driver is asked again": func(w *world) {
			asha := w.asking(core.OfferPickup, "Ann")
			w.answers("Ann", asha, true)
			w.moveFlight(asha)
			w.lead.Do(inTurn(asha, core.OfferPickup))
			w.expectPairings(asha, "Ann asked, Ann withdrawn")
		},
		"a volunteer who goes away or becomes their manager is passed over": func(w *world) {
			asha := w.asking(core.OfferPickup, "Ann", "Bea", "Cy")
			w.lead.Do(arrivals.NameTeam{Arrival: asha, Role: core.TeamManager, Person: w.helpers["Bea"].Person})
			w.does("Ann", volunteers.DescribeVolunteer{Profile: volunteers.VolunteerProfile{Away: []core.Range{w.Stay(30, 10)}}})
			w.expectPairings(asha, "Ann withdrawn, Cy asked")
		},
		"the search ends when it is not needed": func(w *world) {
			for _, end := range []func(core.ID) command.Command{
				func(id core.ID) command.Command { return arrivals.CloseArrival{Arrival: id} },
				func(id core.ID) command.Command { return arrivals.RecordAnswers{Arrival: id, Buddy: core.WishNo} },
				func(id core.ID) command.Command { return match.StopSearch{Arrival: id, Kind: core.OfferBuddy} },
				func(id core.ID) command.Command { return volunteers.TakeBackPairing{Pairing: w.latest("Ann", id)} },
			} {
				asha := w.asking(core.OfferBuddy, "Ann", "Bea")
				w.lead.Do(end(asha))
				w.wait(7*24, w.lead)
				w.expectPairings(asha, "Ann withdrawn")
			}
		},
	})
}

func TestStopping(t *testing.T) {
	play(t, map[string]func(*world){
		"a replacement is asked, once": func(w *world) {
			asha := w.asking(core.OfferBuddy, "Ann", "Bea")
			w.answers("Ann", asha, true)
			w.wait(40*24, w.lead)
			w.does("Ann", volunteers.StopHelping{Pairing: w.latest("Ann", asha)})
			expect.Contains(w.t, w.search(asha).Words, "Ann can no longer help. Bea has until")
			w.lead.Do(match.StopSearch{Arrival: asha, Kind: core.OfferBuddy})
			w.wait(24, w.lead)
			w.expectPairings(asha, "Ann ended, Bea withdrawn")
		},
		"a driver who was asked directly is replaced when somebody offers": func(w *world) {
			asha := w.lead.Arrival()
			pairing := w.lead.Ask(w.offers(core.OfferPickup, 1, "Ann")[0], asha)
			w.answers("Ann", asha, true)
			w.does("Ann", volunteers.TakeBackPairing{Pairing: pairing})
			expect.Equal(w.t, w.search(asha).State, bookings.CallRanOut)
			w.offers(core.OfferPickup, 1, "Bea")
			w.wait(12, w.lead)
			w.expectPairings(asha, "Ann withdrawn, Bea asked")
		},
		"twelve weeks need no replacement": func(w *world) {
			asha := w.asking(core.OfferBuddy, "Ann")
			w.answers("Ann", asha, true)
			w.wait((35+84)*24, w.lead)
			w.offers(core.OfferBuddy, 1, "Bea")
			w.does("Ann", volunteers.StopHelping{Pairing: w.latest("Ann", asha)})
			w.expectPairings(asha, "Ann ended")
		},
	})
}

func TestAYesThatWasWithdrawnUnawaresIsReplaced(t *testing.T) {
	play(t, map[string]func(*world){
		"the volunteer seemed unavailable": func(w *world) {
			offer, asha := w.offers(core.OfferBuddy, 1, "Ann")[0], w.lead.Arrival()
			ann, other := w.helpers["Ann"], w.Join("Mair Jones", "RA2", core.RoleLead)
			w.lead.Do(inTurn(asha, core.OfferBuddy, offer))
			ann.Do(volunteers.MoveOffer{Offer: offer, To: core.OfferPaused})
			w.lead.Offline()
			ann.Do(volunteers.MoveOffer{Offer: offer, To: core.OfferOpen})
			ann.Do(volunteers.AcceptPairing{Pairing: w.latest("Ann", asha)})
			w.wait(24, other)
			w.wait(1, w.lead)
			w.offers(core.OfferBuddy, 1, "Bea")
			w.lead.Online()
			w.wait(1, w.lead)
			w.expectPairings(asha, "Ann withdrawn, Bea asked")
		},
		"each of two seemed spare": func(w *world) {
			bea := w.Join("Bea", "RA2", core.RoleLead|core.RoleVolunteer)
			w.helpers["Bea"] = bea
			asha := w.asking(core.OfferBuddy, "Ann", "Bea")
			w.wait(49, w.lead)
			bea.Offline()
			bea.Do(volunteers.AcceptPairing{Pairing: w.latest("Bea", asha)})
			w.answers("Ann", asha, true)
			w.wait(24, bea)
			w.offers(core.OfferBuddy, 1, "Cy")
			bea.Online()
			w.wait(1, w.lead)
			w.expectPairings(asha, "Ann withdrawn, Bea withdrawn, Cy asked")
		},
		"the request seemed to be a duplicate": func(w *world) {
			offer, asha := w.offers(core.OfferBuddy, 2, "Ann")[0], w.lead.Arrival()
			other := w.Join("Mair Jones", "RA2", core.RoleLead)
			other.Offline()
			for _, lead := range []*markettest.Device{w.lead, other} {
				w.Later()
				lead.Do(inTurn(asha, core.OfferBuddy, offer))
			}
			other.Online()
			w.lead.Offline()
			w.helpers["Ann"].Do(volunteers.AcceptPairing{Pairing: w.latest("Ann", asha)})
			w.wait(24, other)
			w.wait(1, w.lead)
			w.offers(core.OfferBuddy, 1, "Bea")
			w.lead.Online()
			w.wait(24, w.lead)
			w.expectPairings(asha, "Ann withdrawn, Ann withdrawn, Bea asked")
		},
		"not if the lead stopped the search": func(w *world) {
			asha := w.asking(core.OfferBuddy, "Ann", "Bea")
			w.lead.Offline()
			w.answers("Ann", asha, true)
			w.lead.Do(match.StopSearch{Arrival: asha, Kind: core.OfferBuddy})
			w.wait(1, w.lead)
			w.lead.Online()
			w.wait(1, w.lead)
			w.expectPairings(asha, "Ann withdrawn")
		},
	})
}

func TestAYesToAWithdrawnRequestDoesNotEndTheNextSearch(t *testing.T) {
	// The lead withdraws Ann's request while offline, and Mair starts asking Bea.
	begin := func(w *world) (asha core.ID, mair *markettest.Device, yes func()) {
		asha, mair = w.asking(core.OfferBuddy, "Ann"), w.Join("Mair Jones", "RA2", core.RoleLead)
		bea, request := w.offers(core.OfferBuddy, 1, "Bea")[0], w.latest("Ann", asha)
		w.lead.Do(match.StopSearch{Arrival: asha, Kind: core.OfferBuddy})
		w.lead.Offline()
		w.wait(1, w.lead)
		w.Later()
		mair.Do(inTurn(asha, core.OfferBuddy, bea))
		return asha, mair, func() {
			w.Later()
			w.helpers["Ann"].Do(volunteers.AcceptPairing{Pairing: request})
		}
	}
	searching := func(w *world, asha core.ID, mair *markettest.Device) bool {
		w.offers(core.OfferBuddy, 1, "Cy")
		w.lead.Online()
		w.wait(24, w.lead)
		w.wait(1, mair)
		calls := w.Arrival(asha).HelpCalls
		return !calls[len(calls)-1].Ended
	}
	play(t, map[string]func(*world){
		"the search ended because of it": func(w *world) {
			asha, mair, yes := begin(w)
			yes()
			w.wait(1, mair)
			expect.Equal(w.t, searching(w, asha, mair), true)
		},
		"a lead had stopped the search before it": func(w *world) {
			asha, mair, yes := begin(w)
			mair.Do(match.StopSearch{Arrival: asha, Kind: core.OfferBuddy})
			w.helpers["Ann"].Offline()
			w.wait(1, mair)
			yes()
			w.helpers["Ann"].Online()
			expect.Equal(w.t, searching(w, asha, mair), false)
		},
		"a lead stops the search after it": func(w *world) {
			asha, mair, yes := begin(w)
			yes()
			w.lead.Online()
			w.Later()
			mair.Do(match.StopSearch{Arrival: asha, Kind: core.OfferBuddy})
			expect.Equal(w.t, searching(w, asha, mair), false)
		},
	})
}

func TestOnlyTheFamilyThatGrewOutgrowsASharedCar(t *testing.T) {
	play(t, map[string]func(*world){"a partner comes too": func(w *world) {
		car, asha, kofi := w.offers(core.OfferPickup, 2, "Ann")[0], w.lead.Arrival(), w.lead.Arrival()
		for _, arrival := range []core.ID{asha, kofi} {
			w.does("Ann", volunteers.AcceptPairing{Pairing: w.lead.Ask(car, arrival), Phone: "07700 900123"})
		}
		facts := w.Arrival(asha).Facts
		facts.Needs = core.NeedCouple
		w.lead.Do(arrivals.ChangeArrival{Arrival: asha, Facts: facts, Personal: &core.Personal{Given: "Asha"}})
		for arrival, want := range map[core.ID]command.GapCause{asha: command.CauseTooSmall, kofi: command.CauseNone} {
			expect.Equal(w.t, read(w, func(v command.View, p *core.Pairing) (command.Gap, error) {
				return volunteers.MisfitOf(v, w.Offer(car), p)
			}, w.Pairing(w.latest("Ann", arrival))).Cause, want)
		}
	}})
}

func TestNobodyIsWornOut(t *testing.T) {
	play(t, map[string]func(*world){
		"computers that were cut off withdraw the requests after the third": func(w *world) {
			offer := w.offers(core.OfferBuddy, 9, "Ann")[0]
			leads := []*markettest.Device{w.lead, w.Join("Mair Jones", "RTP", core.RoleLead)}
			for _, lead := range leads {
				lead.Offline()
				for range 3 {
					lead.Do(inTurn(lead.Arrival(), core.OfferBuddy))
				}
			}
			for _, lead := range append(leads, leads...) {
				lead.Online()
				lead.TakeTurns()
			}
			states := map[core.PairingState]int{}
			for _, p := range w.Offer(offer).Pairings {
				states[p.State]++
			}
			expect.Equal(w.t, states, map[core.PairingState]int{core.PairingAsked: 3, core.PairingWithdrawn: 3})
		},
		"the limit holds across offers that two computers manage": func(w *world) {
			asha, kofi := w.asking(core.OfferBuddy, "Ann"), w.lead.Arrival()
			w.describe("Ann", volunteers.VolunteerProfile{Limit: 1})
			laptop := w.helpers["Ann"].Second()
			mentoring := w.lead.Ask(laptop.Offer(func(c *volunteers.MakeOffer) { c.Facts.Kind = core.OfferMentor }), kofi)
			w.offers(core.OfferMentor, 1, "Bea")
			laptop.Offline()
			w.answers("Ann", asha, true)
			w.Later()
			laptop.Do(volunteers.AcceptPairing{Pairing: mentoring})
			laptop.Online()
			w.lead.TakeTurns()
			w.expectPairings(asha, "Ann accepted")
			w.expectPairings(kofi, "Ann withdrawn, Bea asked")
		},
		"lowering the limit cancels nothing": func(w *world) {
			asha, kofi := w.asking(core.OfferBuddy, "Ann"), w.asking(core.OfferMentor, "Ann")
			w.answers("Ann", asha, true)
			w.answers("Ann", kofi, true)
			w.describe("Ann", volunteers.VolunteerProfile{Limit: 1})
			w.does("Ann", volunteers.GivePhone{Pairing: w.latest("Ann", asha), Phone: "07700 900123"})
			load := read(w, match.WorkloadOf, w.helpers["Ann"].Person)
			expect.Equal(w.t, []any{load.OverLimit(), load.Phone}, []any{true, "07700 900123"})
		},
		"a yes on another computer waits for the one that manages the offer": func(w *world) {
			offer, asha, kofi := w.offers(core.OfferBuddy, 1, "Ann")[0], w.lead.Arrival(), w.lead.Arrival()
			laptop := w.helpers["Ann"].Second()
			w.helpers["Ann"].Offline()
			first, second := w.lead.Ask(offer, asha), w.lead.Ask(offer, kofi)
			laptop.Do(volunteers.AcceptPairing{Pairing: first})
			_, err := laptop.Try(volunteers.AcceptPairing{Pairing: second})
			expect.Contains(w.t, core.Sentence(err), "more people than your offer allows")
			w.expectPairings(asha, "Ann asked")
			w.helpers["Ann"].Online()
			w.expectPairings(asha, "Ann accepted")
			w.expectPairings(kofi, "Ann asked")
		},
		"another trust's lead cannot lift a limit": func(w *world) {
			w.offers(core.OfferBuddy, 1, "Ann")
			w.describe("Ann", volunteers.VolunteerProfile{Limit: 1})
			ann := w.helpers["Ann"].Person
			for _, org := range []string{"RA2", "RXX"} {
				w.lead.Write(core.Draft{Fact: &core.VolunteerDescribed{Person: ann, Org: org, Limit: 9}})
			}
			expect.Equal(w.t, read(w, match.WorkloadOf, ann).Limit, 1)
		},
	})
}
