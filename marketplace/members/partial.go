package members

import (
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// MayKeep reports whether a member's computer gets all that it needs to keep a host's calendar or a volunteer's offer.
// owner is zero for a room without a host.
func MayKeep(v command.View, keeper core.Actor, owner core.ID) bool {
	return MayKeepAs(keeper.Roles, isSamePerson(v, keeper.Person, owner))
}

// MayKeepAs is [MayKeep] for a screen, which has no view.
func MayKeepAs(roles core.Roles, isOwner bool) bool { return roles.Has(core.FullRoles) || isOwner }

// HasDutiesFor reports whether this computer may have duties for a host's or volunteer's records. A partial one may have a
// stale part of someone else's, and its hand-over would beat a colleague's cover.
func HasDutiesFor(v command.View, owner core.ID) bool {
	return !v.Index().IsPartial() || isSamePerson(v, v.Actor().Person, owner)
}

func isSamePerson(v command.View, member, other core.ID) bool {
	if member == other {
		return true
	}
	merges, err := v.Index().Merges()
	return err == nil && merges.Kept(member) == merges.Kept(other)
}
