package imports

import (
	"slices"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
)

// A lead cannot add members. So the room of an emailed offer keeps its host's details, sealed with its own, and a
// [core.HostAwaited] asks someone who can.

// awaitHost drafts that request for an imported room, unless it has been made.
func (c ImportRoom) awaitHost(v command.View, room core.ID) ([]core.Draft, error) {
	if c.HostName == "" || c.OnlyKeepName {
		return nil, nil
	}
	fact := &core.HostAwaited{Room: room, Org: c.Facts.HostOrg, Volunteers: c.HostVolunteers}
	last, err := lastHostAwaited(v, fact)
	if err != nil || last.Org == fact.Org && last.Volunteers == fact.Volunteers {
		return nil, err
	}
	return []core.Draft{{Fact: fact}}, nil
}

func lastHostAwaited(v command.View, like *core.HostAwaited) (last core.HostAwaited, _ error) {
	all, err := command.StatementsFor(v, like)
	for _, s := range all {
		if f, ok := s.Fact.(*core.HostAwaited); ok && f.Room == like.Room {
			last = *f
		}
	}
	return last, err
}

// AwaitedHost returns the details of a host who is waiting to be added. They are empty if there is none, or if this
// computer cannot read them.
func AwaitedHost(v command.View, r *core.Room) (rooms.RoomContact, error) {
	if !r.HostPerson().IsZero() || r.State == core.RoomRetired {
		return rooms.RoomContact{}, nil
	}
	fields, err := r.Opened(v.Opened)
	if fields[core.FieldName] == "" {
		return rooms.RoomContact{}, err
	}
	return rooms.RoomContact{HostName: fields[core.FieldName], Email: fields[core.FieldEmail], Phone: fields[core.FieldPhone]}, nil
}

// AddAwaitedHost adds the person whose offer a lead saved, makes the room theirs, and publishes it if it was only waiting
// for them. It writes nothing if the room has a host already.
type AddAwaitedHost struct {
	Room core.ID
}

// Decide implements [command.Command].
func (c AddAwaitedHost) Decide(v command.View) ([]core.Draft, error) {
	r, err := v.Room(c.Room)
	if err != nil || !r.HostPerson().IsZero() {
		return nil, err
	}
	asked, err := lastHostAwaited(v, &core.HostAwaited{Room: r.ID, Org: r.Facts.HostOrg})
	if err != nil {
		return nil, err
	}
	host, err := AwaitedHost(v, r)
	if err != nil {
		return nil, err
	}
	person, doubt, err := memberLike(v, host, r.Facts.HostOrg)
	if err != nil {
		return nil, err
	}
	if doubt || host.HostName == "" {
		return nil, core.Errorf(core.Refused, "Settle cannot tell whether this room’s host is, or has been, a member. "+
			"Find or add them on the People page. Then open the room in Our rooms and select “Add host”.")
	}
	b := command.NewBatchView(v)
	if person.IsZero() {
		add := ImportPerson{Name: host.HostName, Org: r.Facts.HostOrg, Roles: core.RoleHost, Email: host.Email, Phone: written.WithoutMistyped(host.Phone)}
		if asked.Volunteers {
			add.Roles |= core.RoleVolunteer
		}
		added, err := add.Decide(v)
		if err != nil {
			return nil, err
		}
		person = core.PersonOf(v.Next(0))
		b.Take(added)
	}
	// The member's own details replace those that the room kept.
	cleared, err := rooms.ChangeRoom{Room: r.ID, Facts: r.Facts.Clone(), Contact: rooms.RoomContact{}.Changed(host)}.Decide(b)
	if err != nil {
		return nil, err
	}
	replaced, err := yieldToListed(v, r, person)
	if err != nil {
		return nil, err
	}
	var published []core.Draft
	if r.WaitsForHost() && r.State == core.RoomDraft && !r.Facts.Lacks().Address && len(replaced) == 0 && rooms.CheckPublishable(r, v.System(), core.DateOf(v.Now())) == nil {
		published = []core.Draft{{Subject: r.ID, Fact: &core.RoomMoved{To: core.RoomLive}}}
	}
	return slices.Concat(b.Drafts, cleared, firstOwnerDrafts(v, r.ID, r.Facts.Home, person), replaced, published), nil
}

// yieldToListed ends the room if a colleague imported the same offer under another key. Rooms with one key are left to
// their creators, or both could be retired at once.
func yieldToListed(v command.View, r *core.Room, host core.ID) ([]core.Draft, error) {
	rooms, err := v.Index().RoomsOf(host)
	for _, id := range rooms {
		listed, err := v.Room(id)
		if err != nil {
			return nil, err
		}
		if listed.Facts.Import == r.Facts.Import || listed.Reason == core.ReasonReplaced {
			continue
		}
		drafts, err := Twins{Kind: core.AggregateRoom, First: id, Other: r.ID}.Duties(v)
		if err != nil || len(drafts) > 0 {
			return append(drafts, core.Draft{Fact: &core.BedShared{Kept: id, Other: r.ID}}), err
		}
	}
	return nil, err
}

// firstOwnerDrafts names the owner of a room that had none, and of its home if that has none either.
func firstOwnerDrafts(v command.View, room, home, person core.ID) []core.Draft {
	drafts := rooms.OwnerDrafts(room, person)
	if h, err := v.Home(home); err == nil && h.Owner.IsZero() {
		drafts = append(drafts, rooms.OwnerDrafts(h.ID, person)...)
	}
	return drafts
}

// memberLike finds the host who has this name and email address. A partial match, or one with an erased member, is a
// doubt, because a second record would escape a stop on the first.
func memberLike(v command.View, host rooms.RoomContact, org string) (person core.ID, doubt bool, _ error) {
	members, err := members.AllKnown(v)
	if err != nil {
		return core.ID{}, false, err
	}
	for _, m := range members {
		name, email := m.Org == org && strings.EqualFold(m.Name, host.HostName), slices.Contains(m.Emails, strings.ToLower(host.Email))
		if name && email && !v.System().HasLeft(m.ID, core.RoleHost) {
			return m.ID, false, nil
		}
		doubt = doubt || name || email
	}
	erased, err := amend.ErasedMembers(v)
	return core.ID{}, doubt || slices.ContainsFunc(erased, func(m amend.ErasedMember) bool {
		return m.HadEmail(host.Email) || m.Org == org && m.HadName(host.HostName)
	}), err
}
