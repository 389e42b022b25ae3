package rooms

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// OwnerContact returns how to reach the member for whom leads manage the room. It is empty for any other room.
func OwnerContact(v command.View, r *core.Room) (members.ContactDetails, error) {
	if r.Owner.IsZero() || !r.Facts.Host.IsZero() {
		return members.ContactDetails{}, nil
	}
	return members.ContactOf(v, r.Owner)
}

// managedHost returns a member for whom the actor may list a room.
func managedHost(v command.View, person core.ID) (*core.Person, error) {
	p, err := members.ManagedMember(v, person)
	if err == nil && v.System().HasLeft(person, core.RoleHost) {
		return nil, core.Errorf(core.Refused, "This person does not have the host role. Ask your Settle registrar (who manages "+
			"access) to add it.").On("host")
	}
	return p, err
}

// OwnerDrafts drafts the entry that names an owner. It returns nil for nobody.
func OwnerDrafts(of, person core.ID) []core.Draft {
	if person.IsZero() {
		return nil
	}
	return []core.Draft{{Fact: &core.RoomOwner{Of: of, Person: person}}}
}

// NameOwner records whose room the leads manage. Naming the host who claimed a room confirms their claim.
type NameOwner struct {
	Room, Person core.ID
}

// Decide implements [command.Command].
func (c NameOwner) Decide(v command.View) ([]core.Draft, error) {
	r, err := v.Room(c.Room)
	if err != nil {
		return nil, err
	}
	sys, today := v.System(), core.DateOf(v.Now())
	p, err := managedHost(v, c.Person)
	switch {
	case err != nil:
		return nil, err
	case !sys.ActsFor(v.Actor(), r.Facts.HostOrg, today):
		return nil, core.Errorf(core.NotAllowed, "Only a lead at %s or a coordinator can record whose room this is.", command.OrgLabel(r.Facts.HostOrg))
	case r.Facts.Supply != core.SupplyHome || !r.Facts.Host.IsZero() && r.Facts.Host != p.ID:
		return nil, core.Errorf(core.Refused, "This room belongs to an organisation or to another host. "+
			"Create a new listing for this person’s room.")
	case !sys.StatesFor(r.Facts.HostOrg, p.Org, today):
		return nil, core.Errorf(core.Refused, "Choose a host who works for %s, because the room is listed under that organisation.", command.OrgLabel(r.Facts.HostOrg)).On("host")
	case r.Owner == p.ID:
		return nil, nil
	}
	drafts := OwnerDrafts(r.ID, p.ID)
	if h, err := v.Home(r.Facts.Home); err == nil && h.Facts.Host.IsZero() && h.Owner == r.Owner {
		drafts = append(drafts, OwnerDrafts(h.ID, p.ID)...)
	}
	return drafts, nil
}

// OwnRoomDue makes a host who joins the host of a room that was already in their name. A claim cannot be undone, and
// brings the address and the guests' details. So a member confirms a room that is put in their name later,
// when one wrong choice from a list would reach them at once.
func OwnRoomDue(v command.View, r *core.Room) ([]core.Draft, error) {
	me := v.Actor()
	if !r.Facts.Host.IsZero() || r.Owner.IsZero() || r.Owner != me.Person || me.Roles.Has(members.LeadRoles) ||
		r.State == core.RoomRetired || r.State == core.RoomSuspended || r.NeedsNewer {
		return nil, nil
	}
	if joined, err := joinedAt(v); err != nil || r.OwnerNamedAfter(joined) {
		return nil, err
	}
	due, err := ClaimRoom{Room: r.ID, Home: r.Facts.Home}.Decide(command.DryRun{View: v})
	if command.IsRefusal(err) { // as when the home is in someone else's name
		return nil, nil
	}
	return due, err
}

// joinedAt returns when this computer joined, or zero if the view cannot tell.
func joinedAt(v command.View) (at core.Clock, _ error) {
	past, ok := command.ViewAs[command.PastView](v)
	d := v.System().Devices[v.Actor().Device]
	if !ok || d == nil {
		return 0, nil
	}
	refs := []core.Ref{d.Joined}
	for _, i := range v.System().Invitations {
		if slices.Contains(i.Uses, d.ID) { // a new computer's clock may be behind its invitation's
			refs = append(refs, i.Ref)
		}
	}
	for _, ref := range refs {
		entries, err := past.Written(ref.Device, ref.Seq, ref.Seq)
		if err != nil {
			return 0, err
		}
		for _, e := range entries {
			at = max(at, e.Clock)
		}
	}
	return at, nil
}

// ResealHomes writes the actor's addresses again, with or without their leads as readers.
func ResealHomes(v command.View, toLeads bool) (drafts []core.Draft, err error) {
	homes, err := members.HomesOf(v, v.Actor().Person)
	for _, h := range homes {
		if h.Facts.Host != v.Actor().Person {
			continue
		}
		again, err := ChangeHome{Home: h.ID, Was: &HomeRow{}}.decide(v, members.SwitchTo(toLeads))
		if err != nil && core.CodeOf(err) != core.Refused { // an unreadable address has its own task
			return nil, err
		}
		drafts = append(drafts, again...)
	}
	return drafts, err
}

// ListedByHost reports whether the room began on its host's computer, as their own.
func ListedByHost(r *core.Room, sys *core.System) bool {
	if len(r.Sealed) == 0 || !r.ClaimedOn.IsZero() {
		return false
	}
	lister := sys.Devices[r.Sealed[0].Device]
	return lister != nil && lister.Person == r.Facts.Host
}

// ClaimRoom makes the person the host of a room that leads have put in their name.
type ClaimRoom struct {
	Room core.ID
	Home core.ID // the person's own; may be empty until it is added
}

// Decide implements [command.Command].
func (c ClaimRoom) Decide(v command.View) ([]core.Draft, error) {
	r, err := v.Room(c.Room)
	if err != nil {
		return nil, err
	}
	sys, actor, today := v.System(), v.Actor(), core.DateOf(v.Now())
	switch {
	case !r.Owner.IsZero() && r.Owner == actor.Person && r.Facts.Host == r.Owner: // see [OwnRoomDue]
		if c.Home.IsZero() || c.Home == r.Facts.Home {
			return nil, nil
		}
		moved := r.Facts.Clone()
		moved.Home = c.Home
		return ChangeRoom{Room: r.ID, Facts: moved}.Decide(v)
	case !r.Facts.Host.IsZero():
		return nil, core.Errorf(core.Refused, "This room already has a host. If the room is yours, ask your coordinator to suspend "+
			"this listing. Then offer the room yourself.")
	case !r.Owner.IsZero() && r.Owner != actor.Person:
		return nil, core.Errorf(core.NotAllowed, "This room is listed for another host, so you cannot claim it. If it is yours, tell your recruitment lead.")
	case r.Facts.Supply != core.SupplyHome:
		return nil, core.Errorf(core.Refused, "This room belongs to %s and has no host, so there is nothing to claim.", command.OrgLabel(r.Facts.HostOrg))
	case r.Owner.IsZero():
		return nil, core.Errorf(core.NotAllowed, "This room is not in your name, so you cannot claim it. "+
			"If it is yours, ask a lead at %s to record you as its host.", command.OrgLabel(r.Facts.HostOrg))
	case !actor.Roles.Has(core.RoleHost):
		return nil, core.Errorf(core.NotAllowed, "You do not have the host role yet. Ask your Settle registrar (who manages access) "+
			"to add it.")
	case !sys.Belongs(actor, r.Facts.HostOrg, today):
		return nil, core.Errorf(core.NotAllowed, "Only staff at %s can claim this room.", command.OrgLabel(r.Facts.HostOrg))
	}
	facts := r.Facts
	facts.Host, facts.Home = actor.Person, c.Home
	if err := checkHome(v, &facts); err != nil {
		return nil, err
	}
	return []core.Draft{{Subject: r.ID, Fact: &core.RoomClaimed{Host: actor.Person, Home: c.Home}}}, nil
}

// MayShareBed reports whether two listings may be one bed, after a merge or because a lead has listed it again.
func MayShareBed(v command.View, r, other *core.Room) bool {
	if r.MayShareBedWith(other) {
		return true
	}
	isSameHome := r.HostPerson() == other.HostPerson() && r.Facts.Outcode == other.Facts.Outcode
	isOneClaimed := r.Facts.Host.IsZero() != other.Facts.Host.IsZero()
	return isSameHome && isOneClaimed && members.FormerUsers(v)[r.HostPerson()]
}
