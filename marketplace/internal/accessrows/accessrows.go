// Package accessrows is what package accesslog reads from a store. It is internal so that it can change freely.
package accessrows

import "settle.example/settle/marketplace"

// Index finds the entries that the access log is made from. A [marketplace.HelpIndex] may implement it. Every list is
// oldest first. It includes void entries that may once have been in effect, because removing a computer from an earlier
// date must not hide what was done on it.
type Index interface {
	// Membership returns the entries that [IsMembership] selects. The list is shared and must not be changed.
	Membership() ([]Row, error)
	// Stated returns the statements of one kind. For contact details, about selects the member.
	Stated(kind string, about marketplace.ID) ([]Row, error)
	// AboutArrivals returns the entries that [IsAboutArrival] selects and the moves, for some organisations or, with nil, for all.
	AboutArrivals(orgs []string) ([]Row, error)
	// ErasedParts returns the erasures, with their Targets.
	ErasedParts() ([]Row, error)
	// ArrivalName returns an arrival's name, or their alias if the user cannot read it.
	ArrivalName(id marketplace.ID) (string, error)
	// FirstArrival returns when the first arrival of some organisations was recorded, or zero.
	FirstArrival(orgs []string) (marketplace.Clock, error)
	// Upgraded returns the latest clock that this computer had seen before it first had an access log, or zero.
	Upgraded() (marketplace.Clock, error)
}

// Row is an entry with what the store knows of it.
type Row struct {
	*marketplace.Entry
	Void    bool
	Org     string               // of the arrival that it is about; before the move, if it is one
	Targets []*marketplace.Entry // that it erased
}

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
