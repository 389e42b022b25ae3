package members

import (
	"maps"
	"slices"

	"settle.example/settle/marketplace/core"
)

// ChangedDevices returns, in no order, the devices whose rights differ between the two states. The aggregates that they
// wrote to must be folded again. It returns all devices if an organisation's end or successors changed, or a cap
// version lost its effect.
func ChangedDevices(before, after *core.System) []core.DeviceID {
	rules := !maps.EqualFunc(before.Orgs, after.Orgs, sameSuccession) || hasCapBeyond(before, after)
	var changed []core.DeviceID
	for id := range core.DevicesInEither(before, after) {
		if rules || !before.JudgesAlike(after, id) {
			changed = append(changed, id)
		}
	}
	return changed
}

// hasCapBeyond reports whether s has a cap version that o lacks. The opposite case voids nothing, because entries that
// need a missing version wait.
func hasCapBeyond(s *core.System, o *core.System) bool {
	return slices.ContainsFunc(s.Caps, func(c core.Cap) bool {
		_, ok := o.CapByRef(c.Ref)
		return !ok
	})
}

func sameSuccession(a, b *core.Org) bool {
	return a.ValidTo == b.ValidTo && slices.Equal(a.Successors, b.Successors)
}

// ChangesMembership reports whether an entry of the system changes who has access, or their name.
func ChangesMembership(e *core.Entry) bool {
	switch e.Fact.(type) {
	case *core.SystemFounded, *core.MemberInvited, *core.MemberUninvited, *core.MemberJoined,
		*core.MemberUpheld, *core.MemberRevoked, *core.MemberRevokedV2, *core.MemberDated,
		*core.MemberRoles, *core.NodeNamed, *core.MemberRenamed:
		return true
	}
	return false
}
