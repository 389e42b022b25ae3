package sqlite

import (
	"context"
	"maps"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/duty"
)

// contactDuties finds the members for [duty.OfMember].
type contactDuties struct {
	ctx      context.Context // of the transaction
	t        *tx
	people   map[core.ID]bool      // all their rooms are read
	changed  map[core.ID][]core.ID // for other people, only these rooms
	everyone bool
}

func (t *tx) contactDuties(ctx context.Context) *contactDuties {
	d, ok := t.dutySources[dutyKey{turn: contactTurn}].(*contactDuties)
	if !ok {
		d = &contactDuties{ctx: ctx, t: t, people: map[core.ID]bool{}, changed: map[core.ID][]core.ID{}}
		t.dutySources[dutyKey{turn: contactTurn}] = d
	}
	return d
}

// watchListedContact notes a room whose contact details may have been entered on this device.
func (t *tx) watchListedContact(ctx context.Context, r *core.Room) {
	if !r.HostPerson().IsZero() && slices.ContainsFunc(r.Sealed, func(ref core.Ref) bool { return ref.Device == t.meta.self }) {
		d := t.contactDuties(ctx)
		d.changed[r.HostPerson()] = append(d.changed[r.HostPerson()], r.ID)
	}
}

// Duties implements dutySource.
func (d *contactDuties) Duties(v command.View) (due []core.Draft, _ error) {
	a, me := &asking{querier: d.t}, v.Actor()
	if d.everyone {
		d.people[me.Person] = true
	}
	if d.everyone && me.Roles.Has(core.RoleLead|core.RoleCoordinator) {
		others, err := a.ids(d.ctx, `SELECT owner FROM room WHERE owner IS NOT NULL AND host IS NULL
				AND owner NOT IN (SELECT person FROM member_contact)
			UNION SELECT person FROM member_contact WHERE entry >> 40 = (SELECT id FROM device WHERE key = ?)`, me.Device[:])
		if err != nil {
			return nil, err
		}
		for id, p := range d.t.sys.Persons {
			if slices.ContainsFunc(p.Terms, func(t core.Term) bool { return t.Org != p.Org }) {
				others = append(others, id)
			}
		}
		for _, id := range others {
			d.people[id] = true
		}
	}
	for person := range d.people {
		rooms, err := a.ids(d.ctx, "SELECT id FROM room WHERE host = ?1 OR owner = ?1 ORDER BY id", person)
		if err != nil {
			return nil, err
		}
		d.changed[person] = rooms
	}
	for _, person := range slices.SortedFunc(maps.Keys(d.changed), func(x, y core.ID) int { return slices.Compare(x[:], y[:]) }) {
		drafts, err := duty.OfMember(v, person, d.changed[person])
		if err != nil {
			return nil, err
		}
		due = append(due, drafts...)
	}
	return due, nil
}
