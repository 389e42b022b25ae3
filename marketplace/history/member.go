package history

import (
	"context"
	"slices"
	"strings"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/privacy/visibility"
)

// OfMember returns the changes to a member's details, rooms, bookings and matches, with their notes, oldest
// first. It is empty for anyone but leads and coordinators.
func OfMember(ctx context.Context, src Source, person core.ID) ([]Line, error) {
	access, err := accesslog.Read(ctx, src)
	if err != nil && core.CodeOf(err) != core.NotAllowed {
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
			r.add(&core.Entry{Ref: p.Name, Clock: p.Renamed}, "changed this person’s name", "")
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
func (r *reader) addContact(person core.ID) {
	for _, e := range ask(r, r.index.Contacts, person) {
		f, ok := e.Fact.(*core.MemberContact)
		if !ok {
			continue
		}
		say := func(s core.Switch, on, off string) {
			r.add(e, [...]string{core.SwitchOn: on, core.SwitchOff: off}[s], "")
		}
		say(f.Email, "saved an email address", "removed the email address")
		say(f.Phone, "saved a phone number", "removed the phone number")
		say(f.Mail, "turned emails on", "turned emails off")
		say(f.LeadsAnswer, "allowed leads to answer for this person", "recorded that leads cannot answer for this person")
	}
}

func (r *reader) addListing(id core.ID, name string) {
	var rent core.Pence
	for _, e := range ask(r, r.shown.ShownEntries, id) {
		switch f := e.Fact.(type) {
		case *core.RoomListed:
			r.add(e, "added the room", name)
			rent = f.Week
		case *core.RoomPriced:
			r.add(e, changed("weekly rent", pounds(rent), pounds(f.Week)), name)
			rent = f.Week
		case *core.RoomChanged:
			r.add(e, "edited the listing", name)
		case *core.RoomMoved:
			if f.To != core.RoomSuspended { // that can be about safety
				r.add(e, "changed the status to “"+f.To.Label()+"”", name)
			}
		}
	}
}

// OfRoom stands in for [OfMember] if a room's host is not a member.
func OfRoom(ctx context.Context, src Source, room core.ID) ([]Line, error) {
	return read(ctx, src, func(r *reader) { r.addHosting(room) })
}

func (r *reader) addHosting(hostOrRoom core.ID) {
	for _, room := range ask(r, r.shown.ShownRooms, hostOrRoom) {
		r.addListing(room.Room, room.Title)
	}
	r.addBookings(hostOrRoom, func(d *bookings.BookingDetail) string { return "Booking for " + d.AllGuests() })
}
