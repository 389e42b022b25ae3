package rooms

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// KeeperMayBegin reports whether a new keeper has all entries of the earlier ones. Until then it must not decide, or it could
// book a night twice.
func KeeperMayBegin(v command.View, e *core.Epoch) bool {
	isIncomplete := func(last core.Ref) bool { return last.Seq > 0 && !v.Complete(last) }
	return !slices.ContainsFunc(e.After, isIncomplete) && !v.Index().IsCatchingUp()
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
	to, err := NextKeeper(v, r.Keeper, c.To, r.HostPerson(), "this room’s calendar")
	if err != nil {
		return nil, err
	}
	if to.Person != actor.Person && !sys.Belongs(to, r.Facts.HostOrg, core.DateOf(v.Now())) {
		return nil, core.Errorf(core.Refused, "Transfer the calendar to another of your computers, or to an always-on computer at %s.", command.OrgLabel(r.Facts.HostOrg))
	}
	return []core.Draft{{Subject: r.ID, Fact: r.Kept.Transfer(c.To)}}, nil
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
	transfer, isCover, err := keepingOf(v, r).TakeOver(v, c.To, "this room’s calendar")
	if err != nil {
		return nil, err
	}
	if isCover {
		return []core.Draft{{Subject: r.ID, Fact: (*core.KeeperCovered)(&transfer)}}, nil
	}
	return []core.Draft{{Subject: r.ID, Fact: (*core.KeeperTaken)(&transfer)}}, nil
}

// NextKeeper checks the proposed keeper and returns its actor. owner is the host or volunteer, if any. what is for the error
// message, such as "this offer".
func NextKeeper(v command.View, keeper, to core.DeviceID, owner core.ID, what string) (core.Actor, error) {
	if to == keeper {
		return core.Actor{}, core.Errorf(core.Refused, "That computer already manages %s.", what)
	}
	actor, ok := v.System().ActorOf(to)
	if !ok {
		return core.Actor{}, core.Errorf(core.NotFound, "That computer has not joined, or has been removed. Choose one from the list of members.")
	}
	if !members.MayKeep(v, actor, owner) {
		return core.Actor{}, core.Errorf(core.Refused, "That computer cannot manage %s, because it only holds its owner’s records. "+
			"Choose a lead’s computer or an always-on computer.", what)
	}
	return actor, nil
}

// InheritsFromKeeper reports whether this device replaces a revoked keeper of the same person, has its whole log, and
// may keep the owner's records.
func InheritsFromKeeper(v command.View, keeper core.DeviceID, owner core.ID) bool {
	d := v.System().Devices[keeper]
	return d != nil && d.Revoked && d.Person == v.Actor().Person && v.System().Replacement(d.Person) == v.Actor().Device &&
		v.Complete(core.Ref{Device: keeper, Seq: d.LastGood}) && members.MayKeep(v, v.Actor(), owner)
}

// KeeperWhereabouts is Label with when the computer last connected, if that is known.
func KeeperWhereabouts(k command.KeeperRow, now core.Instant) string {
	switch {
	case k.Revoked:
		return k.Label() + ", which has been removed"
	case k.Seen.IsZero():
		return k.Label()
	}
	return k.Label() + members.LastSeenWords(now, k.Seen, k.Linked)
}
