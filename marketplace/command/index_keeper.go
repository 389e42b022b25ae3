package command

import (
	"time"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
)

// Whereabouts is Label with when the computer last connected, if that is known.
func (k KeeperRow) Whereabouts(now core.Instant) string {
	switch {
	case k.Revoked:
		return k.Label() + ", which has been removed"
	case k.Seen.IsZero():
		return k.Label()
	}
	return k.Label() + LastSeenWords(now, k.Seen, k.Linked)
}

// KeeperRow describes the keeper of a room or offer, as far as this device knows.
type KeeperRow struct {
	Device   core.DeviceID
	Here     bool // this computer
	Hosts    bool // one of the host's devices
	AlwaysOn bool // as the device claims
	Revoked  bool // a registrar must name another
	Person   string
	OrgName  string
	Seen     core.Instant // when it was last seen; zero for never
	Linked   bool         // connected with this computer now

	SeenHidden bool // the user may not know when it was last seen

	TakeOver Way `json:"-"` // on a room's page: how the user can move the calendar to this computer, if at all
}

// Label names it within a sentence: "the host’s computer", "Royal Surrey’s always-on computer".
func (k KeeperRow) Label() string {
	switch {
	case k.Here:
		return "this computer"
	case k.Hosts:
		return "the host’s computer"
	case k.AlwaysOn && k.OrgName != "":
		return k.OrgName + "’s always-on computer"
	case k.Person != "" && k.OrgName != "":
		return k.Person + "’s computer at " + k.OrgName
	case k.Person != "":
		return k.Person + "’s computer"
	}
	return "another computer"
}

// LastSeenWords formats when a device was last seen, as a suffix for its name.
func LastSeenWords(now, at core.Instant, linked bool) string {
	switch ago := time.Duration(now-at) * time.Second; {
	case linked:
		return ", which is connected now"
	case at.IsZero():
		return ", which has not connected yet"
	case ago < 2*time.Minute:
		return ", last connected a moment ago"
	case ago < time.Hour:
		return ", last connected " + plural.Of(int(ago/time.Minute), "minute") + " ago"
	case ago < 48*time.Hour:
		return ", last connected " + plural.Of(int(ago/time.Hour), "hour") + " ago"
	case ago < 14*24*time.Hour:
		return ", last connected " + plural.Of(int(ago/(24*time.Hour)), "day") + " ago"
	}
	return ", last connected on " + at.Date().Long()
}
