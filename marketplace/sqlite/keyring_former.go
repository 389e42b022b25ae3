package sqlite

import (
	"context"
	"slices"

	"settle.example/settle/marketplace"
	"settle.example/settle/sync/oplog"
)

// leadsRings is the rings of leads to which the actor once belonged and does no longer, and those to which they belong.
func leadsRings(sys *marketplace.System, actor marketplace.Actor) (former, present []oplog.RingID) {
	p := sys.Persons[actor.Person]
	if p == nil || len(p.Terms) < 2 {
		return nil, nil
	}
	for i := range sys.Rings {
		r := &sys.Rings[i]
		once := func(t marketplace.Term) bool { return belongs(marketplace.Actor{Org: t.Org, Roles: t.Roles}, r.For) }
		switch {
		case r.For.Ring != marketplace.RingLeads:
		case belongs(actor, r.For):
			present = append(present, ringID(r))
		case slices.ContainsFunc(p.Terms, once):
			former = append(former, ringID(r))
		}
	}
	return former, present
}

// openable is an entry's private part without the boxes that this person may no longer read. Every box is also sealed to its
// writer, so keys alone would let a lead read on what they wrote for a trust that they have left.
func (s *Store) openable(ctx context.Context, q querier, row int64) (oplog.Private, bool, error) {
	p, here, err := s.private(ctx, q, row)
	if err != nil || len(p.Sealed) == 0 {
		return p, here, err
	}
	sys, _, _, err := s.membersAt(ctx, q)
	if err != nil {
		return p, false, err
	}
	if d := sys.Devices[s.Device()]; d != nil && d.Revoked {
		p.Sealed = nil
	}
	actor, _ := sys.ActorOf(s.Device())
	former, present := leadsRings(sys, actor)
	names := func(box oplog.SealedBox, rings []oplog.RingID) bool {
		return slices.ContainsFunc(box.Rings, func(id oplog.RingID) bool { return slices.Contains(rings, id) })
	}
	left := func(box oplog.SealedBox) bool { return names(box, former) && !names(box, present) }
	if !slices.ContainsFunc(p.Sealed, left) {
		return p, here, nil
	}
	party, err := one(ctx, q, `SELECT 1 FROM entry e WHERE e.id = ?1 AND (EXISTS (SELECT 1 FROM room WHERE room = e.aggregate AND host = ?2)
		OR EXISTS (SELECT 1 FROM offer WHERE offer = e.aggregate AND volunteer = ?2))`, []any{row, actor.Person}, nil)
	if !party {
		p.Sealed = slices.DeleteFunc(slices.Clone(p.Sealed), left)
	}
	return p, here, err
}
