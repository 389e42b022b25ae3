package marketplace

import (
	"cmp"
	"slices"
)

// HostPerson returns whose room it is: its host, or else the owner for whom leads manage it. It may be zero.
func (r *Room) HostPerson() ID { return cmp.Or(r.Facts.Host, r.Owner) }

// HasFormerHost reports whether the room has passed from one host to another.
func (r *Room) HasFormerHost() bool { return len(r.formerHosts) > 0 }

// HostAt is [Room.HostPerson] at an earlier time. The first host who was named counts from the start.
func (r *Room) HostAt(then Clock) ID {
	for _, former := range r.formerHosts {
		if then < former.until {
			return former.person
		}
	}
	return r.HostPerson()
}

// OwnerContact returns how to reach the member for whom leads manage the room. It is empty for any other room.
func (r *Room) OwnerContact(v View) (ContactDetails, error) {
	if r.Owner.IsZero() || !r.Facts.Host.IsZero() {
		return ContactDetails{}, nil
	}
	return ContactOf(v, r.Owner)
}

// managedHost returns a member for whom the actor may list a room.
func managedHost(v View, person ID) (*Person, error) {
	p, err := managedMember(v, person)
	if err == nil && v.System().HasLeft(person, RoleHost) {
		return nil, Errorf(Refused, "This person does not have the host role. Ask your Settle registrar (who manages "+
			"access) to add it.").On("host")
	}
	return p, err
}

func ownerDrafts(of, person ID) []Draft {
	if person.IsZero() {
		return nil
	}
	return []Draft{{Fact: &RoomOwner{Of: of, Person: person}}}
}

// NameOwner records whose room the leads manage. Naming the host who claimed a room confirms their claim.
type NameOwner struct {
	Room, Person ID
}

// Decide implements [Command].
func (c NameOwner) Decide(v View) ([]Draft, error) {
	r, err := v.Room(c.Room)
	if err != nil {
		return nil, err
	}
	sys, today := v.System(), DateOf(v.Now())
	p, err := managedHost(v, c.Person)
	switch {
	case err != nil:
		return nil, err
	case !sys.actsFor(v.Actor(), r.Facts.HostOrg, today):
		return nil, Errorf(NotAllowed, "Only a lead at %s or a coordinator can record whose room this is.", OrgLabel(r.Facts.HostOrg))
	case r.Facts.Supply != SupplyHome || !r.Facts.Host.IsZero() && r.Facts.Host != p.ID:
		return nil, Errorf(Refused, "This room belongs to an organisation or to another host. "+
			"Create a new listing for this person’s room.")
	case !sys.statesFor(r.Facts.HostOrg, p.Org, today):
		return nil, Errorf(Refused, "Choose a host who works for %s, because the room is listed under that organisation.", OrgLabel(r.Facts.HostOrg)).On("host")
	case r.Owner == p.ID:
		return nil, nil
	}
	drafts := ownerDrafts(r.ID, p.ID)
	if h, err := v.Home(r.Facts.Home); err == nil && h.Facts.Host.IsZero() && h.Owner == r.Owner {
		drafts = append(drafts, ownerDrafts(h.ID, p.ID)...)
	}
	return drafts, nil
}

// ownRoomDue makes a host who joins the host of a room that was already in their name. A claim cannot be undone, and
// brings the address and the guests' details. So a member confirms a room that is put in their name later,
// when one wrong choice from a list would reach them at once.
func (r *Room) ownRoomDue(v View) ([]Draft, error) {
	me := v.Actor()
	if !r.Facts.Host.IsZero() || r.Owner.IsZero() || r.Owner != me.Person || me.Roles.Has(leadRoles) ||
		r.State == RoomRetired || r.State == RoomSuspended || r.NeedsNewer {
		return nil, nil
	}
	if joined, err := joinedAt(v); err != nil || joined < r.ownerNamed {
		return nil, err
	}
	due, err := ClaimRoom{Room: r.ID, Home: r.Facts.Home}.Decide(dryRun{v})
	if isRefusal(err) { // as when the home is in someone else's name
		return nil, nil
	}
	return due, err
}

// joinedAt returns when this computer joined, or zero if the view cannot tell.
func joinedAt(v View) (at Clock, _ error) {
	past, ok := ViewAs[PastView](v)
	d := v.System().Devices[v.Actor().Device]
	if !ok || d == nil {
		return 0, nil
	}
	refs := []Ref{d.Joined}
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

// HomesOf returns the homes that a member hosts or that leads manage for them.
func HomesOf(v View, person ID) ([]*Home, error) {
	ids, err := v.Index().HomesOf(person)
	homes := make([]*Home, len(ids))
	for i, id := range ids {
		if homes[i], err = v.Home(id); err != nil {
			return nil, err
		}
	}
	return homes, err
}

// resealHomes writes the actor's addresses again, with or without their leads as readers.
func resealHomes(v View, toLeads bool) (drafts []Draft, err error) {
	homes, err := HomesOf(v, v.Actor().Person)
	for _, h := range homes {
		if h.Facts.Host != v.Actor().Person {
			continue
		}
		again, err := ChangeHome{Home: h.ID, Was: &HomeRow{}}.decide(v, SwitchTo(toLeads))
		if err != nil && CodeOf(err) != Refused { // an unreadable address has its own task
			return nil, err
		}
		drafts = append(drafts, again...)
	}
	return drafts, err
}
