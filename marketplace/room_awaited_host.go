package marketplace

import (
	"slices"
	"strings"

	"settle.example/settle/marketplace/written"
)

// A lead cannot add members. So the room of an emailed offer keeps its host's details, sealed with its own, and a
// [HostAwaited] asks someone who can.

// awaitHost drafts that request for an imported room, unless it has been made.
func (c ImportRoom) awaitHost(v View, room ID) ([]Draft, error) {
	if c.HostName == "" || c.OnlyKeepName {
		return nil, nil
	}
	fact := &HostAwaited{Room: room, Org: c.Facts.HostOrg, Volunteers: c.HostVolunteers}
	last, err := lastHostAwaited(v, fact)
	if err != nil || last.Org == fact.Org && last.Volunteers == fact.Volunteers {
		return nil, err
	}
	return []Draft{{Fact: fact}}, nil
}

func lastHostAwaited(v View, like *HostAwaited) (last HostAwaited, _ error) {
	all, err := statementsFor(v, like)
	for _, s := range all {
		if f, ok := s.Fact.(*HostAwaited); ok && f.Room == like.Room {
			last = *f
		}
	}
	return last, err
}

// AwaitedHost returns the details of a host who is waiting to be added. They are empty if there is none, or if this
// computer cannot read them.
func (r *Room) AwaitedHost(v View) (RoomContact, error) {
	if !r.HostPerson().IsZero() || r.State == RoomRetired {
		return RoomContact{}, nil
	}
	fields, err := r.Opened(v.Opened)
	if fields[FieldName] == "" {
		return RoomContact{}, err
	}
	return RoomContact{HostName: fields[FieldName], Email: fields[FieldEmail], Phone: fields[FieldPhone]}, nil
}

// AwaitedRoomKey is the import key of a room that a lead has typed in for a host who is not yet a member.
func AwaitedRoomKey(room ID) [16]byte { return ImportKey(AggregateRoom, "host awaited", room.String()) }

// WaitsForHost reports whether such a room must stay out of searches, because no stop can apply to it yet.
func (r *Room) WaitsForHost() bool {
	return r.HostPerson().IsZero() && r.Facts.Import == AwaitedRoomKey(r.ID)
}

// AddAwaitedHost adds the person whose offer a lead saved, makes the room theirs, and publishes it if it was only waiting
// for them. It writes nothing if the room has a host already.
type AddAwaitedHost struct {
	Room ID
}

// Decide implements [Command].
func (c AddAwaitedHost) Decide(v View) ([]Draft, error) {
	r, err := v.Room(c.Room)
	if err != nil || !r.HostPerson().IsZero() {
		return nil, err
	}
	asked, err := lastHostAwaited(v, &HostAwaited{Room: r.ID, Org: r.Facts.HostOrg})
	if err != nil {
		return nil, err
	}
	host, err := r.AwaitedHost(v)
	if err != nil {
		return nil, err
	}
	person, doubt, err := memberLike(v, host, r.Facts.HostOrg)
	if err != nil {
		return nil, err
	}
	if doubt || host.HostName == "" {
		return nil, Errorf(Refused, "Settle cannot tell whether this room’s host is, or has been, a member. "+
			"Find or add them on the People page. Then open the room in Our rooms and select “Add host”.")
	}
	b := newBatchView(v)
	if person.IsZero() {
		add := ImportPerson{Name: host.HostName, Org: r.Facts.HostOrg, Roles: RoleHost, Email: host.Email, Phone: written.WithoutMistyped(host.Phone)}
		if asked.Volunteers {
			add.Roles |= RoleVolunteer
		}
		added, err := add.Decide(v)
		if err != nil {
			return nil, err
		}
		person = PersonOf(v.Next(0))
		b.take(added)
	}
	// The member's own details replace those that the room kept.
	cleared, err := ChangeRoom{Room: r.ID, Facts: r.Facts.clone(), Contact: RoomContact{}.Changed(host)}.Decide(b)
	if err != nil {
		return nil, err
	}
	replaced, err := r.yieldToListed(v, person)
	if err != nil {
		return nil, err
	}
	var published []Draft
	if r.WaitsForHost() && r.State == RoomDraft && !r.Facts.Lacks().Address && len(replaced) == 0 && r.checkPublishable(v.System(), DateOf(v.Now())) == nil {
		published = []Draft{{Subject: r.ID, Fact: &RoomMoved{To: RoomLive}}}
	}
	return slices.Concat(b.drafts, cleared, firstOwnerDrafts(v, r.ID, r.Facts.Home, person), replaced, published), nil
}

// yieldToListed ends the room if a colleague imported the same offer under another key. Rooms with one key are left to
// their creators, or both could be retired at once.
func (r *Room) yieldToListed(v View, host ID) ([]Draft, error) {
	rooms, err := v.Index().RoomsOf(host)
	for _, id := range rooms {
		listed, err := v.Room(id)
		if err != nil {
			return nil, err
		}
		if listed.Facts.Import == r.Facts.Import || listed.Reason == ReasonReplaced {
			continue
		}
		drafts, err := Twins{Kind: AggregateRoom, First: id, Other: r.ID}.Duties(v)
		if err != nil || len(drafts) > 0 {
			return append(drafts, Draft{Fact: &BedShared{Kept: id, Other: r.ID}}), err
		}
	}
	return nil, err
}

// firstOwnerDrafts names the owner of a room that had none, and of its home if that has none either.
func firstOwnerDrafts(v View, room, home, person ID) []Draft {
	drafts := ownerDrafts(room, person)
	if h, err := v.Home(home); err == nil && h.Owner.IsZero() {
		drafts = append(drafts, ownerDrafts(h.ID, person)...)
	}
	return drafts
}

// memberLike finds the host who has this name and email address. A partial match, or one with an erased member, is a
// doubt, because a second record would escape a stop on the first.
func memberLike(v View, host RoomContact, org string) (person ID, doubt bool, _ error) {
	members, err := KnownMembers(v)
	if err != nil {
		return ID{}, false, err
	}
	for _, m := range members {
		name, email := m.Org == org && strings.EqualFold(m.Name, host.HostName), slices.Contains(m.Emails, strings.ToLower(host.Email))
		if name && email && !v.System().HasLeft(m.ID, RoleHost) {
			return m.ID, false, nil
		}
		doubt = doubt || name || email
	}
	erased, err := ErasedMembers(v)
	return ID{}, doubt || slices.ContainsFunc(erased, func(m ErasedMember) bool {
		return m.HadEmail(host.Email) || m.Org == org && m.HadName(host.HostName)
	}), err
}
