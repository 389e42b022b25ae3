package history

import (
	"context"
	"slices"
	"strings"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/accesslog"
	"settle.example/settle/marketplace/visibility"
)

// OfMember returns the changes to a member's details, rooms, bookings and matches, with their notes, oldest
// first. It is empty for anyone but leads and coordinators.
func OfMember(ctx context.Context, src Source, person marketplace.ID) ([]Line, error) {
	access, err := accesslog.Read(ctx, src)
	if err != nil && marketplace.CodeOf(err) != marketplace.NotAllowed {
		return nil, err
	}
	return read(ctx, src, func(r *reader) {
		p := r.view.System().Persons[person]
		if p == nil || !visibility.Stays.OpenTo(r.view.Actor().Roles) {
			return
		}
		for _, e := range slices.Backward(access) {
			if e.AboutID == person {
				r.lines = append(r.lines, Line{At: e.At, Who: e.By, What: strings.ToLower(e.What[:1]) + e.What[1:]})
			}
		}
		if len(access) == 0 && p.Renamed != 0 { // everyone can see names
			r.add(&marketplace.Entry{Ref: p.Name, Clock: p.Renamed}, "changed this person’s name", "")
		}
		if r.view.Actor().Speaks(p.Org) {
			r.addContact(person)
		}
		r.addHosting(person)
		r.addPairings(person)
		r.addNotes(person)
	})
}

// addContact never quotes a number or address, which may have been replaced because it was wrong or private.
func (r *reader) addContact(person marketplace.ID) {
	for _, e := range ask(r, r.index.Contacts, person) {
		f, ok := e.Fact.(*marketplace.MemberContact)
		if !ok {
			continue
		}
		say := func(s marketplace.Switch, on, off string) {
			r.add(e, [...]string{marketplace.SwitchOn: on, marketplace.SwitchOff: off}[s], "")
		}
		say(f.Email, "saved an email address", "removed the email address")
		say(f.Phone, "saved a phone number", "removed the phone number")
		say(f.Mail, "turned emails on", "turned emails off")
		say(f.LeadsAnswer, "allowed leads to answer for this person", "recorded that leads cannot answer for this person")
	}
}

func (r *reader) addListing(id marketplace.ID, name string) {
	var rent marketplace.Pence
	for _, e := range ask(r, r.shown.ShownEntries, id) {
		switch f := e.Fact.(type) {
		case *marketplace.RoomListed:
			r.add(e, "added the room", name)
			rent = f.Week
		case *marketplace.RoomPriced:
			r.add(e, changed("weekly rent", pounds(rent), pounds(f.Week)), name)
			rent = f.Week
		case *marketplace.RoomChanged:
			r.add(e, "edited the listing", name)
		case *marketplace.RoomMoved:
			if f.To != marketplace.RoomSuspended { // that can be about safety
				r.add(e, "changed the status to “"+f.To.Label()+"”", name)
			}
		}
	}
}

// OfRoom stands in for [OfMember] if a room's host is not a member.
func OfRoom(ctx context.Context, src Source, room marketplace.ID) ([]Line, error) {
	return read(ctx, src, func(r *reader) { r.addHosting(room) })
}

func (r *reader) addHosting(hostOrRoom marketplace.ID) {
	for _, room := range ask(r, r.shown.ShownRooms, hostOrRoom) {
		r.addListing(room.Room, room.Title)
	}
	r.addBookings(hostOrRoom, func(d *marketplace.BookingDetail) string { return "Booking for " + d.AllGuests() })
}
