package marketplace

import (
	"slices"
	"strings"
	"time"
)

// mayBegin reports whether a new keeper has all entries of the earlier ones. Until then it must not decide, or it could
// book a night twice.
func (e *Epoch) mayBegin(v View) bool {
	return !slices.ContainsFunc(e.After, func(last Ref) bool { return last.Seq > 0 && !v.Complete(last) })
}

// HandKeeper hands a room's calendar to another device of the same person, or to one in the host's organisation,
// usually a node. It runs on the keeper or on another device of the keeper's owner.
type HandKeeper struct {
	Room ID
	To   DeviceID
}

// Decide implements [Command].
func (c HandKeeper) Decide(v View) ([]Draft, error) {
	r, err := v.Room(c.Room)
	if err != nil {
		return nil, err
	}
	sys, actor := v.System(), v.Actor()
	if d := sys.Devices[r.Keeper]; actor.Device != r.Keeper && (d == nil || d.Person != actor.Person) {
		return nil, Errorf(NotAllowed, "This room’s calendar is managed on someone else’s computer. "+
			"Ask them to transfer the calendar. If their computer is lost, ask your Settle registrar (who manages access) "+
			"to take over the calendar.")
	}
	to, err := sys.nextKeeper(r.Keeper, c.To, "this room’s calendar")
	if err != nil {
		return nil, err
	}
	if to.Person != actor.Person && !sys.belongs(to, r.Facts.HostOrg, DateOf(v.Now())) {
		return nil, Errorf(Refused, "Transfer the calendar to another of your computers, or to an always-on computer at %s.", OrgLabel(r.Facts.HostOrg))
	}
	return []Draft{{Subject: r.ID, Fact: &KeeperHanded{To: c.To, Ends: r.Kept.Opened, Last: r.Kept.last}}}, nil
}

// TakeKeeper lets a registrar give a calendar whose keeper is lost to another device. A lead at the host's trust, or a
// coordinator, may take it from a colleague's computer to their own. Acceptances by the old keeper that arrive later
// become claims for the new one.
type TakeKeeper struct {
	Room ID
	To   DeviceID // zero is this one
}

// Decide implements [Command].
func (c TakeKeeper) Decide(v View) ([]Draft, error) {
	r, err := v.Room(c.Room)
	if err != nil {
		return nil, err
	}
	transfer, isCover, err := r.keeping(v).takeOver(v, c.To, "this room’s calendar")
	if err != nil {
		return nil, err
	}
	if isCover {
		return []Draft{{Subject: r.ID, Fact: (*KeeperCovered)(&transfer)}}, nil
	}
	return []Draft{{Subject: r.ID, Fact: (*KeeperTaken)(&transfer)}}, nil
}

// nextKeeper checks the proposed keeper and returns its actor. what is for the error message, such as "this offer".
func (s *System) nextKeeper(keeper, to DeviceID, what string) (Actor, error) {
	if to == keeper {
		return Actor{}, Errorf(Refused, "That computer already manages %s.", what)
	}
	actor, ok := s.ActorOf(to)
	if !ok {
		return Actor{}, Errorf(NotFound, "That computer has not joined, or has been removed. Choose one from the list of members.")
	}
	return actor, nil
}

// KeeperRow describes the keeper of a room or offer, as far as this device knows.
type KeeperRow struct {
	Device   DeviceID
	Here     bool // this computer
	Hosts    bool // one of the host's devices
	AlwaysOn bool // as the device claims
	Revoked  bool // a registrar must name another
	Person   string
	OrgName  string
	Seen     Instant // when it was last seen; zero for never
	Linked   bool    // connected with this computer now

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

// WaitsFor is whose turn it is.
type WaitsFor uint8

// The turns.
const (
	WaitsForNobody WaitsFor = iota
	WaitsForHost            // to accept or decline
	WaitsForKeeper          // to hold or free nights, which is automatic
	WaitsForGuest           // to confirm
)

// Turn says which person or device a booking is waiting for.
type Turn struct {
	For      WaitsFor
	Keeper   KeeperRow
	HostName string
	HostSeen Instant // when any of the host's devices was last seen; zero for never
	HostHere bool    // this is one of them

	HostDevices []DeviceID // the host's computers
	HostLinked  bool       // one of them is connected with this computer now

	HostOnly  bool // the host answers in person: see [AnswersInPerson]
	Overtaken bool // the nights are held or confirmed for someone else

	Cover Way    `json:"-"` // see [Room.CoverWay]
	Ask   string // who can record the host's answer, if the user is a lead who cannot
}

// Linked notes which of the computers are connected with this one now.
func (t Turn) Linked(linked func(DeviceID) bool) Turn {
	t.Keeper.Linked, t.HostLinked = linked(t.Keeper.Device), slices.ContainsFunc(t.HostDevices, linked)
	return t
}

// Sentence returns a text such as "Waiting for the host’s computer, last seen 2 hours ago." It is empty if nobody else
// has to act.
func (t Turn) Sentence(now Instant) string {
	switch t.For {
	case WaitsForKeeper:
		switch {
		case t.Keeper.Here:
			return ""
		case t.Cover.Do != nil && t.Cover.Say != "" && !t.Keeper.Linked:
			return "Waiting for another computer. " + t.Cover.Say
		case t.Cover.Open:
			return "Waiting for " + t.Keeper.whereabouts(now) + ". " + t.Cover.Say
		case t.Keeper.Revoked:
			return "The computer that managed this room’s calendar has been removed. " +
				"Ask your Settle registrar (who manages access) to choose another computer."
		case t.Keeper.SeenHidden:
			return "Waiting for " + t.Keeper.Label() + "."
		case t.Keeper.Hosts && t.HostHere:
			return "Waiting for your other computer" + seen(now, t.Keeper.Seen, t.Keeper.Linked) + ". " +
				"It manages this room’s calendar. Your answer is saved, and will take effect when that computer connects."
		}
		return "Waiting for " + t.Keeper.Label() + seen(now, t.Keeper.Seen, t.Keeper.Linked) + "."
	case WaitsForHost:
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
		return waiting + " Their computer was" + strings.TrimPrefix(seen(now, t.HostSeen, false), ",") + "."
	}
	return ""
}

// seen formats when a device was last seen, as a suffix for its name.
func seen(now, at Instant, linked bool) string {
	switch ago := time.Duration(now-at) * time.Second; {
	case linked:
		return ", which is connected now"
	case at.IsZero():
		return ", which has not connected yet"
	case ago < 2*time.Minute:
		return ", last connected a moment ago"
	case ago < time.Hour:
		return ", last connected " + count(int(ago/time.Minute), "minute") + " ago"
	case ago < 48*time.Hour:
		return ", last connected " + count(int(ago/time.Hour), "hour") + " ago"
	case ago < 14*24*time.Hour:
		return ", last connected " + count(int(ago/(24*time.Hour)), "day") + " ago"
	}
	return ", last connected on " + at.Date().Long()
}

// WaitsFor returns whose turn it is with a booking of the room now.
func (r *Room) WaitsFor(sys *System, b *Booking, now Instant) WaitsFor {
	switch b.StateAt(now) {
	case StateRequested:
		if b.answered() || r.Instant.On && r.instant(sys, b, now) {
			return WaitsForKeeper
		}
		return WaitsForHost
	case StateAccepted:
		return WaitsForGuest
	default:
	}
	if _, due := b.releaseDue(); due {
		return WaitsForKeeper
	}
	if b.AwaitsCalendar() && b.Held.Nights() > 0 {
		return WaitsForKeeper
	}
	return WaitsForNobody
}
