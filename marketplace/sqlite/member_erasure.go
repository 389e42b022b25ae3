package sqlite

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// projectErased lists a statement that a member is erased; nil removes it.
func projectErased(ctx context.Context, t *tx, a *aggregate, e *core.Entry) error {
	if e == nil {
		return t.exec(ctx, "DELETE FROM member_erased WHERE statement = ?", a.id)
	}
	f, ok := e.Fact.(*core.MemberErased)
	if !ok {
		return nil
	}
	entry, err := entryRow(ctx, t, e.Ref)
	if err != nil {
		return err
	}
	return t.exec(ctx, "INSERT OR REPLACE INTO member_erased (statement, person, entry) VALUES (?, ?, ?)", a.id, f.Person, entry)
}

// PeopleErased returns a count that rises whenever a member or an arrival is erased.
func (s *Store) PeopleErased(ctx context.Context) (count int, _ error) {
	const query = `SELECT (SELECT count(*) FROM member_erased) +
		(SELECT count(*) FROM arrival_access a CROSS JOIN entry e ON e.id = a.entry WHERE instr(e.body, ?))`
	err := s.ask(ctx, func(a *asking) error {
		return a.each(ctx, query, []any{[]byte(core.ArrivalErased{}.Kind())}, func(scan scanner) error { return scan(&count) })
	})
	return count, err
}

func (x helpIndex) Erasures(person core.ID) ([]*core.Entry, error) {
	return x.entries("id IN (SELECT entry FROM member_erased WHERE person = ? OR ?)", person, person.IsZero())
}

func (x helpIndex) NoticesTo(person core.ID) ([]*core.Entry, error) {
	records, err := x.a.withDuplicates(x.ctx, person)
	if err != nil {
		return nil, err
	}
	var hidden []core.ID // their dates would show where a guest went
	if m := x.a.mask; m != nil {
		hidden = slices.Concat(m.agreements, m.frozen)
	}
	return x.entries("aggregate IN (SELECT statement FROM notice WHERE person IN "+myPeople+
		" AND ifnull(about, '') NOT IN (SELECT unhex(value) FROM json_each(?2)))", records, list(hidden))
}

func (x helpIndex) entries(where string, args ...any) ([]*core.Entry, error) {
	entries, err := entriesWhere(x.ctx, x.a.querier, where, args...)
	sortEntries(entries)
	return foldable(entries), err
}

func (x helpIndex) RoomsOf(person core.ID) ([]core.ID, error) {
	return x.a.ids(x.ctx, "SELECT id FROM room WHERE host = ?1 OR owner = ?1 AND host IS NULL ORDER BY id", person)
}

func (x helpIndex) RoomsIn(home core.ID) ([]core.ID, error) {
	return x.a.ids(x.ctx, "SELECT id FROM room WHERE home = ? ORDER BY id", home)
}

func (x helpIndex) HostsIn(home core.ID) ([]core.ID, error) {
	return x.a.ids(x.ctx, "SELECT DISTINCT coalesce(host, owner, zeroblob(16)) FROM room WHERE home = ? AND state <> {room: retired}", home)
}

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
