package sqlite

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/sync/identity"
)

// The computers that can grant a ring may be off for weeks. Until then, seals also name the keys of the computers that
// are waiting for it.

// ringAt is an audience's newest ring at one value of meta.members.
type ringAt struct {
	of      core.Audience
	members int64
}

// withoutRing returns the keys of a member's computers, or of a trust's leads', that have not been granted their ring.
func (s *sealer) withoutRing(ctx context.Context, a core.Audience) ([]identity.Recipient, error) {
	if a.Ring != core.RingPerson && a.Ring != core.RingLeads {
		return nil, nil
	}
	t, known := s.t, &s.t.s.ungranted
	if t.meta.members != t.metaBefore.members { // a rollback could let the revision be reused
		known = &s.ungranted
	}
	at := ringAt{a, t.meta.members}
	to, ok := known.get(at)
	if ok {
		return to, nil
	}
	devices := t.ringDevices(a)
	if r, ok := t.sys.RingFor(a); ok && (len(devices) > 1 || a.Ring == core.RingLeads) {
		missing, err := t.ungranted(ctx, &r, devices)
		if err != nil {
			return nil, err
		}
		for _, d := range missing {
			to = append(to, d.Recipient)
		}
	}
	known.put(at, to)
	return to, nil
}

// hasLeadComputer reports whether the audience is a trust's leads, and one of them has joined.
func (t *tx) hasLeadComputer(a core.Audience) bool {
	return a.Ring == core.RingLeads && slices.ContainsFunc(t.ringDevices(a), func(d *core.Device) bool {
		actor, _ := t.sys.ActorOf(d.ID)
		return actor.Org == a.Org && actor.Roles.Has(core.RoleLead)
	})
}

// makesRingAhead reports whether the actor creates a leads' ring before someone with these roles has joined, so that
// later leads can read their first work. A registrar does not, because they could not grant it.
func makesRingAhead(actor core.Actor, invited core.Roles) bool {
	return actor.Roles.Has(core.RoleCoordinator) && invited.Has(core.RoleLead)
}
