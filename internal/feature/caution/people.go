package caution

import (
	"errors"
	"slices"
	"strings"

	"settle.example/settle/internal/feature/diary"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/safety"
)

// Subject is whom a page or a command is about.
type Subject struct {
	record        marketplace.ID   // see [safety.WarningsAbout]
	people, rooms []marketplace.ID // a room stands for its host
	notes         bool             // they only matter while someone is being chosen, and a person's own page has them all
}

// InList is a room or member among many.
func InList(id marketplace.ID) Subject { return Subject{people: []marketplace.ID{id}} }

// OfRoom is a room that a lead may request.
func OfRoom(room marketplace.ID) Subject { return Subject{rooms: []marketplace.ID{room}, notes: true} }

// OfVolunteer is someone whom a lead may ask.
func OfVolunteer(person marketplace.ID) Subject {
	return Subject{people: []marketplace.ID{person}, notes: true}
}

// OfChoice is some people and rooms that a lead may bring together.
func OfChoice(people []marketplace.ID, rooms ...marketplace.ID) Subject {
	return Subject{people: people, rooms: rooms, notes: true}
}

// OfMember is the record of a host or volunteer.
func OfMember(person marketplace.ID, rooms ...marketplace.ID) Subject {
	return Subject{record: person, people: []marketplace.ID{person}, rooms: rooms}
}

// OfBooking is a booking and, until it ends, its host and guests.
func OfBooking(b *marketplace.BookingDetail) Subject {
	if !b.State.Open() {
		return Subject{record: b.Booking}
	}
	return Subject{record: b.Booking, people: b.Fold.Guests(), rooms: []marketplace.ID{b.Room}, notes: b.State < marketplace.StateConfirmed}
}

// OfRequest is a booking with its room, or a match with its volunteer.
func OfRequest(id, guest, room, volunteer marketplace.ID, undecided bool) Subject {
	people := slices.DeleteFunc([]marketplace.ID{guest, volunteer}, marketplace.ID.IsZero)
	return Subject{record: id, people: people, rooms: []marketplace.ID{room}, notes: undecided}
}

// OfGuest is a guest, with the hosts and volunteers whom they rely on or are waiting for.
func OfGuest(a *marketplace.ArrivalDetail) Subject {
	s := Subject{record: a.Arrival}
	for _, b := range a.Bookings {
		if b.State.Open() {
			s.rooms = append(s.rooms, b.Room)
		}
	}
	for _, p := range a.Pairings {
		if p.State == marketplace.PairingAsked || p.State == marketplace.PairingAccepted {
			s.people = append(s.people, p.VolunteerID)
		}
	}
	return s
}

// Warnings is what the user may know about some people, beyond their [marketplace.Clearance].
type Warnings struct {
	Open  []safety.Warning
	Notes []string
}

// About returns the warnings that every page, list and command gives about a subject.
func About(v marketplace.View, s Subject) (w Warnings, err error) {
	w.Open, err = safety.WarningsAbout(v, s.record, slices.Concat(s.people, s.rooms)...)
	if err != nil || !s.notes {
		return w, err
	}
	hosts, hostsErr := diary.HostsToCheck(v, s.rooms)
	w.Notes, err = openNotes(v, slices.Concat(s.people, hosts))
	return w, errors.Join(hostsErr, err)
}

// Sentences gives each warning in the words of [Before].
func (w Warnings) Sentences() (all []string) {
	for _, x := range w.Open {
		all = append(all, x.Title+". "+x.Detail)
	}
	return append(all, w.Notes...)
}

// List gives the same sentences, with the notes marked.
func (w Warnings) List() (all List) {
	for i, text := range w.Sentences() {
		all = append(all, Caution{Text: text, Note: i >= len(w.Open)})
	}
	return all
}

// Titles is short enough for a row of a list.
func (w Warnings) Titles() string {
	var all []string
	for _, x := range w.Open {
		all = append(all, x.Title+".")
	}
	return strings.Join(slices.Compact(all), " ")
}

// WouldNotHostAgain reports whether a lead should talk to the host before Settle proposes their room.
func (w Warnings) WouldNotHostAgain() bool {
	return slices.ContainsFunc(w.Open, func(x safety.Warning) bool {
		return x.Answers.From == marketplace.SideHost && x.Answers.Again == marketplace.WishNo
	})
}

// warnAbout adds the warnings about the people and rooms that a command brings together.
func (c *checker) warnAbout(people []marketplace.ID, rooms ...marketplace.ID) error {
	w, err := About(c, OfChoice(people, rooms...))
	c.add(Acknowledge, Warnings{Open: w.Open}.Sentences()...)
	c.found = append(c.found, Warnings{Notes: w.Notes}.List()...)
	hosts, hostsErr := safety.CheckLookalikes(c, people, rooms)
	c.add(CheckFirst, hosts.Alike...)
	c.add(Read, hosts.Unchecked)
	return errors.Join(err, hostsErr)
}
