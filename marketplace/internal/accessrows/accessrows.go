// Package accessrows says which entries belong in the access log. The store and package accesslog share it.
package accessrows

import "settle.example/settle/marketplace"

// IsMembership reports whether an entry of the system changes who has access, or their name.
func IsMembership(e *marketplace.Entry) bool {
	switch e.Fact.(type) {
	case *marketplace.SystemFounded, *marketplace.MemberInvited, *marketplace.MemberUninvited, *marketplace.MemberJoined,
		*marketplace.MemberUpheld, *marketplace.MemberRevoked, *marketplace.MemberRevokedV2, *marketplace.MemberDated,
		*marketplace.MemberRoles, *marketplace.NodeNamed, *marketplace.MemberRenamed:
		return true
	}
	return false
}

// IsAboutArrival reports whether an entry erases or merges an arrival of org, asks to move them, or is an outsider's choice
// of a member as their lead or pastoral contact. The trust's own leads make such choices every day.
func IsAboutArrival(sys *marketplace.System, e *marketplace.Entry, org string) bool {
	switch f := e.Fact.(type) {
	case *marketplace.ArrivalErased:
		return len(f.Lifts) == 0
	case *marketplace.ArrivalJoined:
		return f.Kept
	case *marketplace.ArrivalMoveAsked:
		return f.Org != ""
	case *marketplace.TeamNamed:
		if f.Person.IsZero() || f.Role > marketplace.TeamPastoral {
			return false
		}
		_, author := sys.StandingOf(e.Ref)
		return !sys.IsLeadAt(author, org, e.Clock.Instant().Date())
	}
	return false
}

// OnceInEffect reports whether an entry that is not in effect, for a reason, may have been before.
func OnceInEffect(why string) bool {
	switch why {
	case "revoked", "not_allowed", "disputed", "withdrawn", "used_twice", "invitation", "membership", "person":
		return true
	}
	return false
}
