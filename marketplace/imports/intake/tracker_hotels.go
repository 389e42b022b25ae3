package intake

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/imports/reimport"
)

// planOtherStays returns the hotels and other beds outside Settle to record, and the pickups of new guests.
func (t *Tracker) planOtherStays(ctx context.Context, store Store) (*trackerStep, error) {
	step := t.newStep()
	err := inspect(ctx, store, func(v command.View) error {
		for _, g := range t.guests {
			isExpired := g.imported.Facts.ExpiredBy(t.system, t.today) // nothing private can be kept about her
			if g.id.IsZero() && !g.isNew || isExpired {
				continue
			}
			if err := t.planOtherStaysOf(v, step, g); err != nil {
				return err
			}
			t.planPickup(step, g)
		}
		return nil
	})
	return step, err
}

func (t *Tracker) planOtherStaysOf(v command.View, step *trackerStep, g *trackedGuest) error {
	listed := slices.DeleteFunc(slices.Clone(g.stays), func(s *trackedStay) bool { return s.kind == withHost || s.refusal != "" })
	var recorded []guests.OtherStay
	if len(listed) > 0 && !g.isNew {
		a, err := v.Arrival(g.id)
		if err != nil {
			return err
		}
		if recorded, err = guests.OtherStaysOf(a, v.Opened); err != nil {
			return err
		}
	}

	for _, s := range listed {
		c := arrivals.Arrange{Arrival: g.id, Gap: core.GapBed, Nights: s.nights, Place: t.placeOf(s, g)}
		was, isRecorded := recordedStay(s, listed, recorded)
		if isRecorded && s.isOpenEnded {
			c.Nights.To = max(was.Nights.To, c.Nights.From+1)
		}
		if isRecorded && was.Nights == c.Nights && was.OtherPlace == c.Place.Over(was.OtherPlace) {
			continue
		}
		if !g.isNew {
			isOld, err := t.memory.Row(v, g.id, 0).HadBed(g.id, c.Nights, s.isOpenEnded)
			if err != nil {
				return err
			}
			wasEdited := isRecorded && t.memory.KindOf(was.Said) != reimport.Tracker
			if wasEdited || isOld && was.Nights != c.Nights {
				t.remark(s.origin, "The stay at “"+c.Place.Name()+"” has since been changed or removed, so Settle has kept its own record.")
				continue
			}
		}

		if isRecorded {
			c.Replaces = was.Said
			what := fmt.Sprintf("Their stay at %s is now from %s.", c.Place.Name(), c.Nights)
			step.Changes = append(step.Changes, Change{Line: s.row.Line, Subject: g.id, Name: g.name, What: []string{what}})
		}
		s.isAdded = !isRecorded
		step.add(s.origin, c, func(o outcome) { t.tookOtherStay(s, o) })
	}
	return nil
}

// placeOf gives a shared hotel room's price to its first guest, so that it counts once.
func (t *Tracker) placeOf(s *trackedStay, g *trackedGuest) guests.OtherPlace {
	place := guests.OtherPlace{Address: s.place}
	switch s.kind {
	case inHotel:
		place.Kind = guests.Hotel
		place.Payer = cmp.Or(s.payer, t.usualTerms(s).Payer)
		if g == s.guests[0] {
			place.Night = s.night
		}
	case withFamily:
		place.Kind = guests.Family
	default:
	}
	return place
}

// recordedStay finds a stay by its nights or, if its dates have moved, by the name of a place that no row has any more.
func recordedStay(s *trackedStay, listed []*trackedStay, recorded []guests.OtherStay) (guests.OtherStay, bool) {
	name := written.Fold(guests.OtherPlace{Address: s.place}.Name())
	isOnAnotherRow := func(r guests.OtherStay) bool {
		return slices.ContainsFunc(listed, func(o *trackedStay) bool { return o != s && o.nights.From == r.Nights.From })
	}
	for _, matches := range []func(guests.OtherStay) bool{
		func(r guests.OtherStay) bool { return r.Nights.From == s.nights.From },
		func(r guests.OtherStay) bool { return r.Nights.Overlaps(s.nights) && !isOnAnotherRow(r) },
		func(r guests.OtherStay) bool {
			return written.Fold(r.Name()) == name && len(listed) == len(recorded) && !isOnAnotherRow(r)
		},
	} {
		if i := slices.IndexFunc(recorded, matches); i >= 0 {
			return recorded[i], true
		}
	}
	return guests.OtherStay{}, false
}

func (t *Tracker) tookOtherStay(s *trackedStay, o outcome) {
	switch {
	case o.err != nil:
		s.refuse("%s", core.Sentence(o.err))
	case s.isAdded:
		t.saved.OtherStays++
	case o.drafts > 0:
		t.saved.Changed++
	}
}

// planPickup is only for a new guest. If a known guest's flight moves, her lead must ask the driver again.
func (t *Tracker) planPickup(step *trackerStep, g *trackedGuest) {
	who := &g.imported.Personal
	if g.isNew && who.MetBy+who.Taxi != "" && g.firstDay() >= t.today {
		step.add(g.rows[0], arrivals.Arrange{Arrival: g.id, Gap: core.GapPickup}, func(o outcome) {
			if o.err != nil {
				t.remark(g.rows[0], core.Sentence(o.err))
			}
		})
	}
}
