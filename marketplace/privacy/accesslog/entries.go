package accesslog

import "settle.example/settle/marketplace/core"

// IsAboutArrival reports whether an entry erases or merges an arrival of org, asks to move them, or is an outsider's choice
// of a member as their lead or pastoral contact. The trust's own leads make such choices every day.
func IsAboutArrival(sys *core.System, e *core.Entry, org string) bool {
	switch f := e.Fact.(type) {
	case *core.ArrivalErased:
		return len(f.Lifts) == 0
	case *core.ArrivalJoined:
		return f.Kept
	case *core.ArrivalMoveAsked:
		return f.Org != ""
	case *core.TeamNamed:
		if f.Person.IsZero() || f.Role > core.TeamPastoral {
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
