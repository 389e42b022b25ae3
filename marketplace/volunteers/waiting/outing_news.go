package waiting

import (
	"cmp"
	"fmt"
	"hash/crc32"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/directory"
)

// TaskTellOuting is the kind of a lead's task to tell a guest about an outing.
const TaskTellOuting core.TaskKind = "tell_outing"

// OutingNoticePrefix starts the kind of a notice that records telling a guest. The start of the offer's or event's ID follows.
const OutingNoticePrefix = "outing_"

// Guests are invited to the events in their first weeks, shortly before each one.
const (
	firstDays  = 42
	inviteDays = 14
)

// OutingPlan is what a guest needs to know about a volunteer's outing, or an event in the directory.
type OutingPlan struct {
	Of, Volunteer core.ID // Of is the offer or event
	Title         string
	At            core.Instant // of a volunteer's outing
	Day, LastDay  core.Date    // of an event
	Times         string
	Place         string // an event's address, or an offer's note
	Off           bool
}

func ofEvent(it directory.Item) OutingPlan {
	return OutingPlan{Of: it.ID, Title: it.Name, Day: it.Date, LastDay: it.LastDay, Times: it.Times, Place: it.Address, Off: it.Removed}
}

// When returns the day and time in words.
func (p OutingPlan) When() string {
	if p.At.IsZero() {
		return directory.Details{Date: p.Day, LastDay: p.LastDay, Times: p.Times}.When()
	}
	return p.At.Time().In(core.London).Format("Monday 2 January 2006, 15:04")
}

// Version changes whenever a guest must be told again, and is never zero. It is stored, so its form must not change.
func (p OutingPlan) Version() int64 {
	if p.Off {
		return -1 - int64(p.At)
	}
	return 1 + int64(crc32.ChecksumIEEE(fmt.Appendf(nil, "%d %d %d %q %q", p.At, p.Day, p.LastDay, p.Times, p.Place)))
}

// OutingNews is a plan, with what one guest knows of it.
type OutingNews struct {
	OutingPlan
	Arrival, Pairing core.ID
	Lands            core.Date
	Org              string // the guest's
	Heard            int64  // the version that she last had, or zero
}

// EventNews returns the events that are still to come, each with what the guest's pack said about it.
func EventNews(guest *core.Arrival, inPack, listed []directory.Item, today core.Date) (all []OutingNews) {
	lands := guest.Facts.At.Date()
	for _, it := range listed {
		if it.Date.IsZero() || it.Past(today) {
			continue
		}
		n := OutingNews{OutingPlan: ofEvent(it), Arrival: guest.ID, Org: guest.Facts.Org, Lands: lands}
		for _, was := range inPack {
			if was.ID == it.ID && !was.Removed && !was.Past(lands) {
				n.Heard = ofEvent(was).Version()
			}
		}
		all = append(all, n)
	}
	return all
}

// IsDue reports whether the guest has to be told. A volunteer's cancelled outing is always news, because the volunteer
// may have been in touch.
func (n OutingNews) IsDue(today core.Date) bool {
	switch {
	case n.Heard == n.Version():
		return false
	case n.Heard != 0:
		return true
	case !n.At.IsZero():
		return n.At.Date() >= n.Lands
	}
	return !n.Off && cmp.Or(n.LastDay, n.Day) >= n.Lands && n.Day <= min(n.Lands+firstDays, today+inviteDays)
}

// Told returns the record that the guest has been told. It is about her, so that no version takes it for a call to the volunteer.
func (n OutingNews) Told() core.NoticeGiven {
	key := core.NoticeKey{Kind: core.TaskKind(OutingNoticePrefix + n.Of.String()[:10]), About: n.Arrival, Cause: n.Version()}
	return core.NoticeGiven{Key: key, Outcome: core.NoticePhoned}
}
