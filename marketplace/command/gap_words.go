package command

import (
	"cmp"

	"settle.example/settle/marketplace/core"
)

// Label returns the gap as a mark in a list; empty for the zero Gap. Scripts compare it, so it cannot be reworded.
func (g Gap) Label() string {
	label, _ := g.names()
	return label
}

// Words is [Gap.Label] as people read it.
func (g Gap) Words() string {
	label, words := g.names()
	return cmp.Or(words, label)
}

// names returns empty words where the label reads well.
func (g Gap) names() (label, words string) {
	switch {
	case g.Kind == 0:
		return "", ""
	case g.Kind == core.GapMisfit:
		return g.misfitLabel(), ""
	case g.Kind == core.GapClosed:
		return "Still expected", "Needs cancelling"
	case g.Kind == core.GapDouble && g.Moving:
		return "Two rooms", "Move planned"
	case g.Kind == core.GapDouble:
		return "Two rooms", "2 rooms booked"
	case g.Kind == core.GapCountedTwice:
		return "Counted twice", "Stays overlap"
	case g.Cause == CauseReplaced:
		return "Two drivers", "Earlier pickup not cancelled"
	case g.Kind == core.GapTwoDrivers:
		return "Two drivers", "Extra driver not cancelled"
	case g.Kind == core.GapPickup && g.Cause == CauseMoved:
		return "Pickup: other time", "Flight changed"
	case g.Kind == core.GapPickup:
		return "No pickup", ""
	case g.Kind == core.GapAstray, g.Cause == CauseMoved:
		return "Other dates", "Dates do not match"
	case g.Cause == CauseSuspended:
		return "Room suspended", ""
	case g.Cause == CauseUnavailable:
		return "Room not available", ""
	case g.Cause == CauseGone:
		return "Host has left", ""
	case g.Cause == CauseCancelled:
		return "Host cancelled", ""
	case g.Cause == CauseNotCome:
		return "Did not come", "Did not arrive"
	case g.Cause == CauseStaying:
		return "Staying, not booked", "Needs rebooking"
	case g.All:
		return "No bed", ""
	}
	day := g.Nights.From.Time().Format("2 Jan")
	if g.Nights.Nights() == 1 {
		return "No bed " + day, "No bed on " + day
	}
	return "No bed " + day, "No bed from " + day
}

func (g Gap) misfitLabel() string {
	switch g.Cause {
	case CauseAway:
		return "Volunteer is away"
	case CauseDeclined:
		return "Volunteer declined"
	case CauseNeeds:
		return "Room may not suit"
	case CauseGone:
		return "Volunteer has left"
	case CauseLeaving:
		return "Leaving early"
	case CauseRedirected:
		return "Driver has old address"
	case CauseUnapproved:
		return g.ofRoomOrHelp("Host not approved", "Volunteer not approved")
	case CauseChanged:
		return g.ofRoomOrHelp("Room needs checking", "Help needs checking")
	}
	return g.ofRoomOrHelp("Room too small", "Car may be too small")
}

func (g Gap) ofRoomOrHelp(room, help string) string {
	if g.OfPickup() {
		return help
	}
	return room
}
