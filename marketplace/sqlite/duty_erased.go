package sqlite

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// erasedDuties finishes the erasure of members whose records have changed.
type erasedDuties struct {
	ctx      context.Context // of the transaction
	t        *tx
	people   map[core.ID]bool
	everyone bool
}

func (t *tx) erasedDuties(ctx context.Context) *erasedDuties {
	d, ok := t.dutySources[dutyKey{turn: erasedTurn}].(*erasedDuties)
	if !ok {
		d = &erasedDuties{ctx: ctx, t: t, people: map[core.ID]bool{}}
		t.dutySources[dutyKey{turn: erasedTurn}] = d
	}
	return d
}

// member returns the member whose details a folded aggregate can hold, or zero.
func (f *folded) member() core.ID {
	switch {
	case f.room != nil:
		return f.room.HostPerson()
	case f.offer != nil:
		return f.offer.Facts.Volunteer
	case f.home != nil && f.home.Facts.Host.IsZero():
		return f.home.Owner
	case f.home != nil:
		return f.home.Facts.Host
	case f.statement == nil:
		return core.ID{}
	}
	switch fact := f.statement.Fact.(type) {
	case *core.MemberErased:
		return fact.Person
	case *core.MemberMerged:
		return fact.Person
	case *core.MemberContact:
		return fact.Person
	case *core.AddressCopied:
		return fact.Person
	case *core.MemberChecked:
		return fact.Person
	case *core.VolunteerDescribed:
		return fact.Person
	}
	return core.ID{}
}

// Duties implements dutySource.
func (d *erasedDuties) Duties(v command.View) (due []core.Draft, _ error) {
	erased, err := (&asking{querier: d.t}).ids(d.ctx, "SELECT DISTINCT person FROM member_erased ORDER BY 1")
	for _, person := range erased {
		merges, err := v.Index().Merges()
		if err != nil {
			return nil, err
		}
		changed := slices.ContainsFunc(merges.Records(person), func(id core.ID) bool { return d.people[id] })
		if !d.everyone && !changed || d.t.sys.Persons[person] == nil {
			continue
		}
		records, err := amend.RecordsOfMember(v, person)
		if err != nil {
			return nil, err
		}
		more, err := records.ErasuresDue(v)
		if err != nil {
			return nil, err
		}
		due = append(due, more...)
	}
	if within, ok := v.(*view); ok && within.w.acted && slices.ContainsFunc(due, within.w.reverses) {
		return nil, errMemberErased
	}
	return due, err
}

var errMemberErased = core.Errorf(core.Refused, "Nothing was saved, because this person’s details have been erased. "+
	"If they want to host or volunteer again, ask your Settle registrar (who manages access) to add them as a new member.")

// reverses reports whether a duty would silently undo what the user has just saved.
func (w *logWriter) reverses(duty core.Draft) bool {
	switch f := duty.Fact.(type) {
	case *core.PartsErased:
		return slices.ContainsFunc(f.Refs, func(ref core.Ref) bool { return slices.Contains(w.saved.Refs, ref) })
	case *core.RoomMoved, *core.OfferMoved, *core.RoomPhotosErased:
		return slices.Contains(w.saved.Subjects, core.RecordOf(duty.Subject, duty.Fact))
	}
	return false
}

// journeyDuties keeps a journey's sealed parts in step with erasures, moves and its pastoral person.
type journeyDuties struct {
	ctx     context.Context // of the transaction
	t       *tx
	arrival *core.Arrival
}

// Duties implements dutySource. It asks the table of erasures, since a part that expired by a wrong clock is gone too.
func (d journeyDuties) Duties(v command.View) ([]core.Draft, error) {
	var erased []core.Ref
	err := d.t.each(d.ctx, "SELECT e.id FROM entry e CROSS JOIN erased x ON x.entry = e.id WHERE e.aggregate = record(?)", []any{d.arrival.ID}, func(scan scanner) error {
		var row int64
		if err := scan(&row); err != nil {
			return err
		}
		ref, err := refOfRow(d.ctx, d.t, row)
		erased = append(erased, ref)
		return err
	})
	if err != nil {
		return nil, err
	}
	if due, err := amend.ArrivalErasuresDue(v, d.arrival, erased); err != nil || len(due) > 0 || slices.Contains(erased, d.arrival.Last) {
		return due, err
	}
	if due, err := arrivals.MoveDue(v, d.arrival); err != nil || len(due) > 0 {
		return due, err
	}
	return arrivals.CopiesDue(v, d.arrival)
}
