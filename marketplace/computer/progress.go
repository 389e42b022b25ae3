package computer

import (
	"slices"

	"settle.example/settle/marketplace/core"
)

// Progress is how far a change has got towards one person.
type Progress uint8

// The stages. All those after [Held] are awaited.
const (
	Assumed      Progress = iota // no receipt can be expected, as when an always-on computer passes it on
	Held                         // by one of their computers
	NeedsFile                    // it only travels by hand
	InFolder                     // their computer has not acknowledged it
	Offline                      // it has reached no computer on the network
	Unconfirmed                  // their computer connects directly, but may have had it from a colleague's
	NeedsUpgrade                 // all their computers are cut off
)

// Change is one or more entries that someone needs.
type Change struct {
	At   core.Instant
	Own  uint64 // the last of them that this computer wrote, if any
	Held bool   // one of the person's computers is known to hold them all
}

// ProgressOf judges a change for the person who has these computers.
func (s Standing) ProgressOf(c Change, theirs []Computer) Progress {
	route := latestRoute(theirs)
	switch {
	case c.Held:
		return Held
	case areCutOff(theirs, c.At):
		return NeedsUpgrade
	case route == Hand:
		return NeedsFile
	case route == Folder:
		return InFolder
	case len(theirs) == 0 || s.Since.IsZero() || c.At < s.Since:
		return Assumed
	case !s.Networked && s.Route == Folder:
		return InFolder
	case !s.Networked:
		return NeedsFile
	case c.Own > s.Relayed:
		return Offline
	case c.Own > 0 && route == Network && !s.hasNode:
		return Unconfirmed
	}
	return Assumed
}

// unnoticedFor is how long a computer may have been cut off before it was turned on and found to be.
const unnoticedFor = 7 * day

// areCutOff reports whether a change at that time can reach none of someone's computers.
func areCutOff(theirs []Computer, at core.Instant) bool {
	return len(theirs) > 0 && !slices.ContainsFunc(theirs, func(c Computer) bool { return !c.IsCutOff() || at < c.CutOff-unnoticedFor })
}

// Tracks reports whether a change at that time is worth looking up. In a connected system, few are.
func (s Standing) Tracks(at core.Instant, theirs []Computer) bool {
	worst := Change{At: at}
	if at >= s.linked-day {
		worst.Own = s.Latest
	}
	return latestRoute(theirs) != "" || s.ProgressOf(worst, theirs) != Assumed
}

func latestRoute(of []Computer) Route {
	var latest Computer
	for _, c := range of {
		if c.Route != "" && c.Heard >= latest.Heard {
			latest = c
		}
	}
	return latest.Route
}

// IsAwaited reports whether a receipt is expected and has not come.
func (p Progress) IsAwaited() bool { return p > Held }

const (
	linkTakes    = 5 * minute
	receiptTakes = 30 * minute // a folder acknowledges within 15, and then has to sync
	nearlyDue    = 48 * hour
)

// IsMissing reports whether the person counts as not having a change. due is when they must know it, or zero.
func (p Progress) IsMissing(made, due, now core.Instant) bool {
	switch p {
	case Offline:
		return now >= made+linkTakes
	case Unconfirmed:
		return p.IsOverdue(made, due, now)
	default:
		return p.IsAwaited()
	}
}

// IsOverdue reports whether it is time to stop waiting, and phone.
func (p Progress) IsOverdue(made, due, now core.Instant) bool {
	pressing := !due.IsZero() && now >= min(max(made+receiptTakes, due-nearlyDue), due-4*hour)
	switch p {
	case InFolder, Offline:
		return pressing || now >= WorkingDayAfter(made)
	case Unconfirmed:
		return pressing
	default:
		return p == NeedsFile || p == NeedsUpgrade
	}
}
