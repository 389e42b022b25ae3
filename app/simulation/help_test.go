//go:build trials

package simulation_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"settle.example/settle/assets"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/directory"
	"settle.example/settle/marketplace/match"
)

// helpCommands returns what a person could try about volunteers, journeys and the directory.
func helpCommands(v marketplace.View, r *rand.Rand) (can []marketplace.Command, _ error) {
	me, index, now := v.Actor(), v.Index(), marketplace.InstantOf(v.Now())
	kind := []marketplace.OfferKind{marketplace.OfferPickup, marketplace.OfferPickup, marketplace.OfferExam}[r.IntN(3)]
	offers, err := index.OffersOfKind(kind)
	if err != nil {
		return nil, err
	}
	if me.Roles.Has(marketplace.RoleVolunteer) {
		can = append(can, marketplace.MakeOffer{Facts: marketplace.OfferFacts{Kind: kind, Capacity: 2}},
			marketplace.DescribeVolunteer{Profile: marketplace.VolunteerProfile{Limit: 1 + r.IntN(2), FromAbroad: true}})
	}
	for _, id := range offers {
		o, err := v.Offer(id)
		if err != nil {
			return nil, err
		}
		for _, p := range o.Pairings {
			switch accept := (marketplace.AcceptPairing{Pairing: p.ID, Phone: "07700 900123"}); {
			case !o.MayChange(v.System(), me, now.Date()):
			case p.State == marketplace.PairingAsked:
				can = append(can, accept, accept, accept, marketplace.AnswerPairing{Pairing: p.ID})
			case p.State == marketplace.PairingAccepted:
				can = append(can, marketplace.StopHelping{Pairing: p.ID}, marketplace.NoteWishToMove{Pairing: p.ID})
			}
		}
	}
	people, err := index.LandingSince(now)
	if err != nil || !me.Roles.Has(marketplace.RoleLead) {
		return can, err
	}
	colleagues, err := index.Colleagues()
	if people = append(people, colleagues...); len(people) == 0 {
		return append(can, arrival(v.Now(), 20)), err
	}
	all, who := match.AskInTurn{Each: func(int, marketplace.ID, error) {}}, people[r.IntN(len(people))]
	for _, id := range people {
		all.Requests = append(all.Requests, match.Request{Need: match.Need{Arrival: id, Kind: kind}})
	}
	tea := directory.Details{Category: directory.Event, Name: "Welcome tea", Date: now.Date() + 7, Address: "Education centre"}
	return append(can, all, all, all,
		marketplace.RecordColleague{Personal: marketplace.Personal{Given: "Chipo"}},
		directory.Of(v.System(), nil, me.Org, now.Date()).Save(directory.Item{Details: tea}),
		marketplace.Batch{Commands: []marketplace.Command{
			marketplace.RecordAnswers{Arrival: who, Texts: map[marketplace.Field]string{marketplace.FieldContactBy: fmt.Sprint("After ", 1+r.IntN(9))}},
			marketplace.NameTeam{Arrival: who, Role: marketplace.TeamManager, Name: "Claire Denholm"},
			marketplace.TickStep{Arrival: who, Step: marketplace.DayStart, State: marketplace.StepPlanned, On: now.Date() + 30},
		}}), err
}

// helping is helpCommands with calls for beds.
func (w *world) helping(m *machine) []marketplace.Command {
	w.takeTurns(m)
	can, err := helpCommands(m.view(), w.Rand())
	if err != nil {
		w.fail("%s machine cannot look up volunteers: %v", m.name, err)
	}
	if rooms, guests := m.state.rooms(), m.state.arrivals(); m.view().Actor().Roles.Has(marketplace.RoleLead) && len(rooms) > 0 && len(guests) > 0 {
		guest := pick(w, guests)
		can = append(can, marketplace.CallHosts{
			Arrivals: []marketplace.ID{guest.ID}, Nights: guest.Facts.Stay(), Rooms: []marketplace.ID{pick(w, rooms).ID, pick(w, rooms).ID},
		})
	}
	return can
}

// takeTurns performs the duties of calls and volunteers, which must come to rest.
func (w *world) takeTurns(m *machine) {
	me := m.view().Actor()
	var duties []func(marketplace.View) ([]marketplace.Draft, error)
	for _, o := range m.state.offers() {
		if o.Keeper == m.id() {
			duties = append(duties, func(v marketplace.View) ([]marketplace.Draft, error) {
				volunteer, err := marketplace.VolunteerOf(v, o.Facts.Volunteer)
				if err != nil {
					return nil, err
				}
				return volunteer.Duties(v)
			})
		}
	}
	if me.Roles.Has(marketplace.RoleLead | marketplace.RoleCoordinator) {
		var due match.Advance
		for _, a := range m.state.arrivals() {
			if due = append(due, match.Due{Arrival: a.ID}); len(a.Calls) > 0 {
				duties = append(duties, marketplace.AdvanceCalls{Arrival: a.ID, Again: new(marketplace.Instant)}.Decide)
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
			if m.runDuties(); round == 2*marketplace.MaxCallList {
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
		if w.faults["searches"]++; s.State == marketplace.CallAsking && !s.Stalled {
			w.fail("a search would wait for ever: %s", s.Words)
		}
	}
}

func (v view) subjectsWhere(wanted func(*folded) bool) (ids []marketplace.ID, _ error) {
	for _, h := range v.state.order {
		if h.folded != nil && wanted(h.folded) {
			ids = append(ids, h.subject)
		}
	}
	slices.SortFunc(ids, func(a, b marketplace.ID) int { return slices.Compare(a[:], b[:]) })
	return ids, nil
}

func (v view) OffersBy(person marketplace.ID) ([]marketplace.ID, error) {
	return v.subjectsWhere(func(f *folded) bool { return f.offer != nil && f.offer.Facts.Volunteer == person })
}

func (v view) OffersOfKind(kind marketplace.OfferKind) ([]marketplace.ID, error) {
	return v.subjectsWhere(func(f *folded) bool {
		return f.offer != nil && f.offer.Facts.Kind == kind && f.offer.State == marketplace.OfferOpen
	})
}

func (v view) OffersAskedFor(arrival marketplace.ID) ([]marketplace.ID, error) {
	return v.subjectsWhere(func(f *folded) bool {
		return f.offer != nil && slices.ContainsFunc(f.offer.Pairings, func(p *marketplace.Pairing) bool { return p.Facts.Arrival == arrival })
	})
}

func (v view) Descriptions(person marketplace.ID) ([]*marketplace.Entry, error) {
	var all []*entry
	for _, h := range v.state.order {
		if h.kind != marketplace.AggregateStatement || h.folded == nil || len(h.folded.verdicts) > 0 {
			continue
		}
		if f, ok := h.entries[0].Fact.(*marketplace.VolunteerDescribed); ok && f.Person == person {
			all = append(all, h.entries[0])
		}
	}
	return sorted(all), nil
}

func (v view) LandingSince(at marketplace.Instant) ([]marketplace.ID, error) {
	return v.subjectsWhere(func(f *folded) bool { return f.arrival != nil && !f.arrival.Resident && f.arrival.Facts.At >= at })
}

func (v view) Colleagues() ([]marketplace.ID, error) {
	return v.subjectsWhere(func(f *folded) bool { return f.arrival != nil && f.arrival.Resident })
}

func (v view) Searching() ([]marketplace.ID, error) {
	return v.subjectsWhere(func(f *folded) bool { return f.arrival != nil })
}

func (view) Reference() (*assets.Reference, error) { return assets.Builtin() }
