package markettest

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

// runDuties runs the duties of the keepers of these rooms and offers: only d's if it is offline, otherwise those of the
// online devices.
func (w *World) runDuties(d *Device, kept []core.ID) {
	view := d.replica()
	for _, id := range kept {
		w.runVolunteerDuties(d, view.offers[id])
		due, by := view.keeps(id)
		if due == nil {
			continue
		}
		keeper := w.byID[by]
		if keeper == nil || keeper != d && (keeper.alone != nil || d.alone != nil) {
			continue
		}
		duties, err := due(keeper.View())
		if err != nil {
			w.tb.Fatalf("the keeper's duties: %v", err)
		}
		if len(duties) > 0 {
			keeper.Write(duties...) // Write runs any further duties
		}
	}
}

// TakeTurns does what a store does by itself: it advances the searches for volunteers until nothing is due.
func (d *Device) TakeTurns() {
	d.world.tb.Helper()
	for range 2 * core.MaxCallList {
		people, _ := d.View().Index().Searching() // it never fails
		due := make(match.Advance, len(people))
		for i, id := range people {
			due[i].Arrival = id
		}
		if len(d.Do(due).Refs) == 0 {
			return
		}
	}
	d.world.tb.Fatalf("the searches for volunteers never come to rest")
}

// runVolunteerDuties lets each keeper that can hear from d act on the volunteer of an offer.
func (w *World) runVolunteerDuties(d *Device, o *core.Offer) {
	if o == nil || len(o.Pairings) == 0 {
		return
	}
	for _, id := range d.replica().offersBy[o.Facts.Volunteer] {
		keeper := w.byID[cmp.Or(d.replica().offers[id], o).Keeper]
		if keeper == nil || keeper != d && (keeper.alone != nil || d.alone != nil) {
			continue
		}
		var due []core.Draft
		volunteer, err := volunteers.VolunteerOf(keeper.View(), o.Facts.Volunteer)
		if err == nil {
			due, err = volunteer.Duties(keeper.View())
		}
		if err != nil {
			w.tb.Fatalf("the volunteer's duties: %v", err)
		}
		if len(due) > 0 {
			keeper.Write(due...)
		}
	}
}

// DoSafetyDuties does what a store does by itself, as if everything had just changed.
func (d *Device) DoSafetyDuties() {
	d.world.tb.Helper()
	if d.store != nil {
		return
	}
	const rounds = 8
	for range rounds {
		r := d.replica()
		changes := &safety.Changes{Acted: true, Members: true}
		for _, entries := range r.safety {
			for _, e := range entries {
				key, _ := safety.ListKeyOf(e)
				changes.Lists = append(changes.Lists, key)
			}
		}
		due, err := safety.Guards{}.Duties(d.View(), changes)
		if err != nil {
			d.world.tb.Fatalf("the safety duties: %v", err)
		}
		// Nothing is ever erased in a world.
		if due = slices.DeleteFunc(due, func(x core.Draft) bool { return x.Fact.Kind() == core.PartsErased{}.Kind() }); len(due) == 0 {
			return
		}
		d.Write(due...)
	}
	d.world.tb.Fatalf("the safety duties never come to rest")
}
