package caution

import (
	"errors"
	"slices"
	"strings"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/safety"
)

// Subject is whom a page or a command is about.
type Subject struct {
	record        core.ID   // see [safety.WarningsAbout]
	people, rooms []core.ID // a room stands for its host
	notes         bool      // they only matter while someone is being chosen, and a person's own page has them all
}

// InList is a room or member among many.
func InList(id core.ID) Subject { return Subject{people: []core.ID{id}} }

// OfRoom is a room that a lead may request.
func OfRoom(room core.ID) Subject { return Subject{rooms: []core.ID{room}, notes: true} }

// OfVolunteer is someone whom a lead may ask.
func OfVolunteer(person core.ID) Subject {
	return Subject{people: []core.ID{person}, notes: true}
}

// OfChoice is some people and rooms that a lead may bring together.
func OfChoice(people []core.ID, rooms ...core.ID) Subject {
	return Subject{people: people, rooms: rooms, notes: true}
}

// OfMember is the record of a host or volunteer.
func OfMember(person core.ID, rooms ...core.ID) Subject {
	return Subject{record: person, people: []core.ID{person}, rooms: rooms}
}

// OfBooking is a booking and, until it ends, its host and guests.
func OfBooking(b *bookings.BookingDetail) Subject {
	if !b.State.Open() {
		return Subject{record: b.Booking}
	}
	return Subject{record: b.Booking, people: b.Fold.Guests(), rooms: []core.ID{b.Room}, notes: b.State < core.StateConfirmed}
}

// OfRequest is a booking with its room, or a match with its volunteer.
func OfRequest(id, guest, room, volunteer core.ID, undecided bool) Subject {
	people := slices.DeleteFunc([]core.ID{guest, volunteer}, core.ID.IsZero)
	return Subject{record: id, people: people, rooms: []core.ID{room}, notes: undecided}
}

// OfGuest is a guest, with the hosts and volunteers whom they rely on or are waiting for.
func OfGuest(a *arrivals.ArrivalDetail) Subject {
	s := Subject{record: a.Arrival}
	for _, b := range a.Bookings {
		if b.State.Open() {
			s.rooms = append(s.rooms, b.Room)
		}
	}
	for _, p := range a.Pairings {
		if p.State == core.PairingAsked || p.State == core.PairingAccepted {
			s.people = append(s.people, p.VolunteerID)
		}
	}
	return s
}

// Warnings is what the user may know about some people, beyond their [command.Clearance].
type Warnings struct {
	Open  []safety.Warning
	Notes []string
}

// About returns the warnings that every page, list and command gives about a subject.
func About(v command.View, s Subject) (w Warnings, err error) {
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
		return x.Answers.From == core.SideHost && x.Answers.Again == core.WishNo
	})
}

// warnAbout adds the warnings about the people and rooms that a command brings together.
func (c *checker) warnAbout(people []core.ID, rooms ...core.ID) error {
	w, err := About(c, OfChoice(people, rooms...))
	c.add(Acknowledge, Warnings{Open: w.Open}.Sentences()...)
	c.found = append(c.found, Warnings{Notes: w.Notes}.List()...)
	hosts, hostsErr := safety.CheckLookalikes(c, people, rooms)
	c.add(CheckFirst, hosts.Alike...)
	c.add(Read, hosts.Unchecked)
	return errors.Join(err, hostsErr)
}
