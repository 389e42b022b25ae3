package computer

import (
	"slices"
	"time"

	"settle.example/settle/marketplace/core"
)

const (
	minute = 60 // in the seconds of an Instant
	hour   = 60 * minute
	day    = 24 * hour
)

// Computer is another member's current computer, or another of the user's.
type Computer struct {
	Device    core.DeviceID
	Person    core.ID
	AlwaysOn  bool
	IsPartial bool         // it only holds its owner's records, and passes nothing on
	Route     Route        // empty if it has never shared directly with this one
	Heard     core.Instant // zero if never, or if the user may not know
	Linked    core.Instant // the same, over the network
	Saved     core.Instant // its newest entry here; only known if it has a Route
	Holds     uint64       // how much of this computer's log it is known to hold
	HasAll    bool         // that covers [Standing.Latest]
	Ahead     bool         // its last file showed changes that this computer still lacks
	CutOff    core.Instant // when it was found to have an earlier version; zero if it has not, or has been upgraded
}

// IsCutOff reports whether the computer gets no changes until it is upgraded.
func (c Computer) IsCutOff() bool { return !c.CutOff.IsZero() }

// Standing is how this computer shares, and how far its changes have got.
type Standing struct {
	Route     Route        // empty until it has shared, and in the demo
	Networked bool         // it uses the network, perhaps as well as a folder
	Since     core.Instant // its first receipt; earlier versions kept none
	News      core.Instant // when a current computer was last heard, by any route
	Latest    uint64       // its last entry, leaving out letters, which may be concerns
	Shared    uint64       // its last entry that has been passed on; with no other full computer, a host's receipt will do
	Copied    uint64       // and that a full computer holds, since no other could give it back
	Relayed   uint64       // and that one on the network holds
	Others    []Computer

	IsPartial    bool // this computer only holds its owner's records
	IsCatchingUp bool // see [command.Index.IsCatchingUp]
	Unreceived   bool // see [Standing.IsPassedOver]

	Folder, FolderProblem, FolderAsked string // the settings

	Now core.Instant // by the store's clock

	linked  core.Instant
	hasNode bool
}

// networkLasts is how long files can be the only news before a computer no longer counts as using the network.
const networkLasts = 7 * day

// Summarise works out the rest from Others, Latest, Since and the settings.
func (s *Standing) Summarise() {
	byFile := false
	hasFull := s.HasOtherFull()
	for i := range s.Others {
		c := &s.Others[i]
		c.HasAll, s.linked = c.Holds >= s.Latest, max(s.linked, c.Linked)
		byFile = byFile || c.Route == ByHand || c.Route == ByFolder
		s.hasNode = s.hasNode || c.AlwaysOn
		if c.IsPartial && hasFull { // it neither brings a colleague's changes nor keeps this computer's
			continue
		}
		s.News, s.Shared = max(s.News, c.Heard), max(s.Shared, c.Holds)
		if c.IsPartial {
			continue
		}
		s.Copied = max(s.Copied, c.Holds)
		if !c.Linked.IsZero() {
			s.Relayed = max(s.Relayed, c.Holds)
		}
	}
	for i, c := range s.Others {
		if s.hasNode && c.Route.UsesFiles() && min(c.Saved, s.linked) > c.Heard+networkLasts {
			s.Others[i].Route = "" // its changes now come through an always-on computer, so no more files will
		}
	}
	aboutToConnect := s.hasNode && !byFile && !s.Since.IsZero()
	s.Networked = aboutToConnect || !s.linked.IsZero() && s.linked >= s.News-networkLasts
	switch {
	case s.Folder != "":
		s.Route = ByFolder
	case s.Networked:
		s.Route = ByNetwork
	case s.FolderAsked != "":
		s.Route = ByFolder
	case byFile || !s.News.IsZero():
		s.Route = ByHand
	}
}

// HasOtherFull reports whether any other computer can hold a copy of everything.
func (s Standing) HasOtherFull() bool {
	return slices.ContainsFunc(s.Others, func(c Computer) bool { return !c.IsPartial })
}

// HasUnconfirmed reports whether a change made here may not have reached someone. It is false once the network has it.
func (s Standing) HasUnconfirmed() bool {
	return s.Latest > s.Relayed || slices.ContainsFunc(s.Others, func(c Computer) bool { return c.Route != "" && !c.HasAll })
}

// NeedsFile reports whether someone must carry this computer's changes to another, even if the rest share automatically.
// It is false for one that has never sent a file here, because someone else passes changes to it.
func (s Standing) NeedsFile(c Computer) bool {
	return !c.HasAll && (c.Route == ByHand || s.Route == ByHand && (c.Route != "" || !c.Heard.IsZero()))
}

// CutOff returns the computers that get no changes until they are upgraded.
func (s Standing) CutOff() []Computer {
	return slices.DeleteFunc(slices.Clone(s.Others), func(c Computer) bool { return !c.IsCutOff() })
}

// IsBehind reports whether another computer is known to hold changes that this one lacks. News from a third does not help.
func (s Standing) IsBehind() bool {
	return slices.ContainsFunc(s.Others, func(c Computer) bool { return c.Ahead })
}

// IsPassedOver reports whether work that nobody holds should have arrived, because a colleague wrote to the folder at least
// a day after it was saved. A colleague who has not opened Settle proves nothing.
func (s Standing) IsPassedOver(saved core.Instant) bool {
	return !saved.IsZero() && slices.ContainsFunc(s.Others, func(c Computer) bool { return c.Route == ByFolder && c.Heard >= saved+day })
}

// IsStale reports whether a working day has passed without news from any other computer.
func (s Standing) IsStale(now core.Instant) bool {
	return len(s.Others) > 0 && !s.Since.IsZero() && now >= WorkingDayAfter(s.lastNews())
}

// IsLongSilent reports whether there has been no news for 8 days, which is too long even for colleagues who share weekly.
func (s Standing) IsLongSilent(now core.Instant) bool { return now >= s.lastNews()+8*day }

// lastNews falls back on the first receipt if every computer that was heard has been removed.
func (s Standing) lastNews() core.Instant {
	if s.News.IsZero() {
		return s.Since
	}
	return s.News
}

// WorkingDayAfter returns the same time on the next working day. From a day off, it is the end of that working day.
func WorkingDayAfter(at core.Instant) core.Instant {
	next := at + day
	for !next.Date().IsWorkingDay() {
		next += day
	}
	if at.Date().IsWorkingDay() {
		return next
	}
	y, m, d := next.Date().Time().Date()
	return core.InstantOf(time.Date(y, m, d, 17, 0, 0, 0, core.London))
}
