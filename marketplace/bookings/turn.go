package bookings

import (
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
)

// Turn says which person or device a booking is waiting for.
type Turn struct {
	For      core.WaitsFor
	Keeper   command.KeeperRow
	HostName string
	HostSeen core.Instant // when any of the host's devices was last seen; zero for never
	HostHere bool         // this is one of them

	HostDevices []core.DeviceID // the host's computers
	HostLinked  bool            // one of them is connected with this computer now

	HostOnly  bool // the host answers in person: see [members.AnswersInPerson]
	Overtaken bool // the nights are held or confirmed for someone else

	Cover command.Way `json:"-"` // see [rooms.CoverWay]
	Ask   string      // who can record the host's answer, if the user is a lead who cannot
}

// Linked notes which of the computers are connected with this one now.
func (t Turn) Linked(linked func(core.DeviceID) bool) Turn {
	t.Keeper.Linked, t.HostLinked = linked(t.Keeper.Device), slices.ContainsFunc(t.HostDevices, linked)
	return t
}

// Sentence returns a text such as "Waiting for the host’s computer, last seen 2 hours ago." It is empty if nobody else
// has to act.
func (t Turn) Sentence(now core.Instant) string {
	switch t.For {
	case core.WaitsForKeeper:
		switch {
		case t.Keeper.Here:
			return ""
		case t.Cover.Do != nil && t.Cover.Say != "" && !t.Keeper.Linked:
			return "Waiting for another computer. " + t.Cover.Say
		case t.Cover.Open:
			return "Waiting for " + rooms.KeeperWhereabouts(t.Keeper, now) + ". " + t.Cover.Say
		case t.Keeper.Revoked:
			return "The computer that managed this room’s calendar has been removed. " +
				"Ask your Settle registrar (who manages access) to choose another computer."
		case t.Keeper.SeenHidden:
			return "Waiting for " + t.Keeper.Label() + "."
		case t.Keeper.Hosts && t.HostHere:
			return "Waiting for your other computer" + members.LastSeenWords(now, t.Keeper.Seen, t.Keeper.Linked) + ". " +
				"It manages this room’s calendar. Your answer is saved, and will take effect when that computer connects."
		}
		return "Waiting for " + t.Keeper.Label() + members.LastSeenWords(now, t.Keeper.Seen, t.Keeper.Linked) + "."
	case core.WaitsForHost:
		if t.Overtaken {
			return "This request cannot be accepted, because someone else has booked or reserved the room for some or all of these nights."
		}
		host := t.HostName
		if host == "" {
			host = "the host"
		}
		waiting := "Waiting for " + host + " to answer."
		if t.HostOnly {
			waiting += " They have chosen to answer requests themselves, so ask them to open Settle."
		} else if t.Ask != "" {
			waiting += " If they have given you their answer, ask " + t.Ask + " to record it."
		}
		switch {
		case t.HostHere:
			return ""
		case t.HostLinked:
			return waiting + " Their computer is connected now."
		case t.HostSeen.IsZero():
			return waiting
		}
		return waiting + " Their computer was" + strings.TrimPrefix(members.LastSeenWords(now, t.HostSeen, false), ",") + "."
	}
	return ""
}
