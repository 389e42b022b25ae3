package rooms

import (
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// MayBegin reports whether a new keeper has all entries of the earlier ones. Until then it must not decide, or it could
// book a night twice.
func MayBegin(v command.View, e *core.Epoch) bool {
	return !slices.ContainsFunc(e.After, func(last core.Ref) bool { return last.Seq > 0 && !v.Complete(last) })
}

// HandKeeper hands a room's calendar to another device of the same person, or to one in the host's organisation,
// usually a node. It runs on the keeper or on another device of the keeper's owner.
type HandKeeper struct {
	Room core.ID
	To   core.DeviceID
}

// Decide implements [command.Command].
func (c HandKeeper) Decide(v command.View) ([]core.Draft, error) {
	r, err := v.Room(c.Room)
	if err != nil {
		return nil, err
	}
	sys, actor := v.System(), v.Actor()
	if d := sys.Devices[r.Keeper]; actor.Device != r.Keeper && (d == nil || d.Person != actor.Person) {
		return nil, core.Errorf(core.NotAllowed, "This room’s calendar is managed on someone else’s computer. "+
			"Ask them to transfer the calendar. If their computer is lost, ask your Settle registrar (who manages access) "+
			"to take over the calendar.")
	}
	to, err := NextKeeper(sys, r.Keeper, c.To, "this room’s calendar")
	if err != nil {
		return nil, err
	}
	if to.Person != actor.Person && !sys.Belongs(to, r.Facts.HostOrg, core.DateOf(v.Now())) {
		return nil, core.Errorf(core.Refused, "Transfer the calendar to another of your computers, or to an always-on computer at %s.", command.OrgLabel(r.Facts.HostOrg))
	}
	return []core.Draft{{Subject: r.ID, Fact: &core.KeeperHanded{To: c.To, Ends: r.Kept.Opened, Last: r.Kept.Last}}}, nil
}

// TakeKeeper lets a registrar give a calendar whose keeper is lost to another device. A lead at the host's trust, or a
// coordinator, may take it from a colleague's computer to their own. Acceptances by the old keeper that arrive later
// become claims for the new one.
type TakeKeeper struct {
	Room core.ID
	To   core.DeviceID // zero is this one
}

// Decide implements [command.Command].
func (c TakeKeeper) Decide(v command.View) ([]core.Draft, error) {
	r, err := v.Room(c.Room)
	if err != nil {
		return nil, err
	}
	transfer, isCover, err := keeping(v, r).TakeOver(v, c.To, "this room’s calendar")
	if err != nil {
		return nil, err
	}
	if isCover {
		return []core.Draft{{Subject: r.ID, Fact: (*core.KeeperCovered)(&transfer)}}, nil
	}
	return []core.Draft{{Subject: r.ID, Fact: (*core.KeeperTaken)(&transfer)}}, nil
}

// NextKeeper checks the proposed keeper and returns its actor. what is for the error message, such as "this offer".
func NextKeeper(s *core.System, keeper, to core.DeviceID, what string) (core.Actor, error) {
	if to == keeper {
		return core.Actor{}, core.Errorf(core.Refused, "That computer already manages %s.", what)
	}
	actor, ok := s.ActorOf(to)
	if !ok {
		return core.Actor{}, core.Errorf(core.NotFound, "That computer has not joined, or has been removed. Choose one from the list of members.")
	}
	return actor, nil
}

// Turn says which person or device a booking is waiting for.
type Turn struct {
	For      core.WaitsFor
	Keeper   command.KeeperRow
	HostName string
	HostSeen core.Instant // when any of the host's devices was last seen; zero for never
	HostHere bool         // this is one of them

	HostDevices []core.DeviceID // the host's computers
	HostLinked  bool            // one of them is connected with this computer now

	HostOnly  bool // the host answers in person: see [volunteers.AnswersInPerson]
	Overtaken bool // the nights are held or confirmed for someone else

	Cover command.Way `json:"-"` // see [CoverWay]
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
			return "Waiting for " + t.Keeper.Whereabouts(now) + ". " + t.Cover.Say
		case t.Keeper.Revoked:
			return "The computer that managed this room’s calendar has been removed. " +
				"Ask your Settle registrar (who manages access) to choose another computer."
		case t.Keeper.SeenHidden:
			return "Waiting for " + t.Keeper.Label() + "."
		case t.Keeper.Hosts && t.HostHere:
			return "Waiting for your other computer" + command.Seen(now, t.Keeper.Seen, t.Keeper.Linked) + ". " +
				"It manages this room’s calendar. Your answer is saved, and will take effect when that computer connects."
		}
		return "Waiting for " + t.Keeper.Label() + command.Seen(now, t.Keeper.Seen, t.Keeper.Linked) + "."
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
		return waiting + " Their computer was" + strings.TrimPrefix(command.Seen(now, t.HostSeen, false), ",") + "."
	}
	return ""
}
