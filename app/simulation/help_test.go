//go:build trials

package simulation_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"settle.example/settle/assets"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/directory"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

// helpCommands returns what a person could try about volunteers, journeys and the directory.
func helpCommands(v command.View, r *rand.Rand) (can []command.Command, _ error) {
	me, index, now := v.Actor(), v.Index(), core.InstantOf(v.Now())
	kind := []core.OfferKind{core.OfferPickup, core.OfferPickup, core.OfferExam}[r.IntN(3)]
	offers, err := index.OffersOfKind(kind)
	if err != nil {
		return nil, err
	}
	if me.Roles.Has(core.RoleVolunteer) {
		can = append(can, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: kind, Capacity: 2}},
			volunteers.DescribeVolunteer{Profile: volunteers.VolunteerProfile{Limit: 1 + r.IntN(2), FromAbroad: true}})
	}
	for _, id := range offers {
		o, err := v.Offer(id)
		if err != nil {
			return nil, err
		}
		for _, p := range o.Pairings {
			switch accept := (volunteers.AcceptPairing{Pairing: p.ID, Phone: "07700 900123"}); {
			case !o.MayChange(v.System(), me, now.Date()):
			case p.State == core.PairingAsked:
				can = append(can, accept, accept, accept, volunteers.AnswerPairing{Pairing: p.ID})
			case p.State == core.PairingAccepted:
				can = append(can, volunteers.StopHelping{Pairing: p.ID}, volunteers.NoteWishToMove{Pairing: p.ID})
			}
		}
	}
	people, err := index.LandingSince(now)
	if err != nil || !me.Roles.Has(core.RoleLead) {
		return can, err
	}
	colleagues, err := index.Colleagues()
	if people = append(people, colleagues...); len(people) == 0 {
		return append(can, arrival(v.Now(), 20)), err
	}
	all, who := match.AskInTurn{Each: func(int, core.ID, error) {}}, people[r.IntN(len(people))]
	for _, id := range people {
		all.Requests = append(all.Requests, match.Request{Need: match.Need{Arrival: id, Kind: kind}})
	}
	tea := directory.Details{Category: directory.Event, Name: "Welcome tea", Date: now.Date() + 7, Address: "Education centre"}
	return append(can, all, all, all,
		arrivals.RecordColleague{Personal: core.Personal{Given: "Chipo"}},
		directory.Of(v.System(), nil, me.Org, now.Date()).Save(directory.Item{Details: tea}),
		command.Batch{Commands: []command.Command{
			arrivals.RecordAnswers{Arrival: who, Texts: map[core.Field]string{core.FieldContactBy: fmt.Sprint("After ", 1+r.IntN(9))}},
			arrivals.NameTeam{Arrival: who, Role: core.TeamManager, Name: "Claire Denholm"},
			arrivals.TickStep{Arrival: who, Step: core.DayStart, State: core.StepPlanned, On: now.Date() + 30},
		}}), err
}

// helping is helpCommands with calls for beds.
func (w *world) helping(m *machine) []command.Command {
	w.takeTurns(m)
	can, err := helpCommands(m.view(), w.Rand())
	if err != nil {
		w.fail("%s machine cannot look up volunteers: %v", m.name, err)
	}
	if rooms, guests := m.state.rooms(), m.state.arrivals(); m.view().Actor().Roles.Has(core.RoleLead) && len(rooms) > 0 && len(guests) > 0 {
		guest := pick(w, guests)
		can = append(can, bookings.CallHosts{
			Arrivals: []core.ID{guest.ID}, Nights: guest.Facts.Stay(), Rooms: []core.ID{pick(w, rooms).ID, pick(w, rooms).ID},
		})
	}
	return can
}

// takeTurns performs the duties of calls and volunteers, which must come to rest.
func (w *world) takeTurns(m *machine) {
	me := m.view().Actor()
	var duties []func(command.View) ([]core.Draft, error)
	for _, o := range m.state.offers() {
		if o.Keeper == m.id() {
			duties = append(duties, func(v command.View) ([]core.Draft, error) {
				volunteer, err := volunteers.VolunteerOf(v, o.Facts.Volunteer)
				if err != nil {
					return nil, err
				}
				return volunteer.Duties(v)
			})
		}
	}
	if me.Roles.Has(core.RoleLead | core.RoleCoordinator) {
		var due match.Advance
		for _, a := range m.state.arrivals() {
			if due = append(due, match.Due{Arrival: a.ID}); len(a.Calls) > 0 {
				duties = append(duties, bookings.AdvanceCalls{Arrival: a.ID, Again: new(core.Instant)}.Decide)
			}
		}
		duties = append(duties, due.Decide)
	}
	for _, duty := range duties {
		for round := 0; m.mayWrite() && w.wrong == ""; round++ {
			drafts, err := duty(m.view())
			if err != nil {
				w.fail("a duty of %s machine fails: %v", m.name, err)
			}
			if len(drafts) == 0 || m.refused(drafts) != "" || len(m.write(drafts...)) == 0 {
				break
			}
			if m.runDuties(); round == 2*core.MaxCallList {
				w.fail("%s machine never stops writing %s", m.name, drafts[0].Fact.Kind())
			}
		}
	}
}

// later is a view at a later time.
type later struct {
	view
	by time.Duration
}

func (v later) Now() time.Time { return v.now().Add(v.by) }

// checkSearches checks that, if nothing more happens, every search ends or is shown to a lead.
func (w *world) checkSearches(m *machine) {
	searches, err := match.Searches(later{m.view(), 10 * 24 * time.Hour}, nil)
	if err != nil {
		w.fail("the searches cannot be read: %v", err)
	}
	for _, s := range searches {
		if w.faults["searches"]++; s.State == bookings.CallAsking && !s.Stalled {
			w.fail("a search would wait for ever: %s", s.Words)
		}
	}
}

func (v view) subjectsWhere(wanted func(*folded) bool) (ids []core.ID, _ error) {
	for _, h := range v.state.order {
		if h.folded != nil && wanted(h.folded) {
			ids = append(ids, h.subject)
		}
	}
	slices.SortFunc(ids, func(a, b core.ID) int { return slices.Compare(a[:], b[:]) })
	return ids, nil
}

func (v view) OffersBy(person core.ID) ([]core.ID, error) {
	return v.subjectsWhere(func(f *folded) bool { return f.offer != nil && f.offer.Facts.Volunteer == person })
}

func (v view) OffersOfKind(kind core.OfferKind) ([]core.ID, error) {
	return v.subjectsWhere(func(f *folded) bool {
		return f.offer != nil && f.offer.Facts.Kind == kind && f.offer.State == core.OfferOpen
	})
}

func (v view) OffersAskedFor(arrival core.ID) ([]core.ID, error) {
	return v.subjectsWhere(func(f *folded) bool {
		return f.offer != nil && slices.ContainsFunc(f.offer.Pairings, func(p *core.Pairing) bool { return p.Facts.Arrival == arrival })
	})
}

func (v view) OffersEverAsked() ([]core.ID, error) {
	return v.subjectsWhere(func(f *folded) bool { return f.offer != nil && len(f.offer.Pairings) > 0 })
}

func (v view) Descriptions(person core.ID) ([]*core.Entry, error) {
	var all []*entry
	for _, h := range v.state.order {
		if h.kind != core.AggregateStatement || h.folded == nil || len(h.folded.verdicts) > 0 {
			continue
		}
		if f, ok := h.entries[0].Fact.(*core.VolunteerDescribed); ok && f.Person == person {
			all = append(all, h.entries[0])
		}
	}
	return sorted(all), nil
}

func (v view) LandingSince(at core.Instant) ([]core.ID, error) {
	return v.subjectsWhere(func(f *folded) bool { return f.arrival != nil && !f.arrival.Resident && f.arrival.Facts.At >= at })
}

func (v view) Colleagues() ([]core.ID, error) {
	return v.subjectsWhere(func(f *folded) bool { return f.arrival != nil && f.arrival.Resident })
}

func (v view) Searching() ([]core.ID, error) {
	return v.subjectsWhere(func(f *folded) bool { return f.arrival != nil })
}

func (view) Reference() (*assets.Reference, error) { return assets.Builtin() }
