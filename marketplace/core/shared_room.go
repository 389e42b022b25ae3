package core

import (
	"cmp"
	"slices"
)

// GuestLeft takes one guest off a shared booking, which continues for the others. It is attached to its room and changes
// neither the calendar nor the rent, so older versions agree about both. A guest's newest entry counts.
type GuestLeft struct {
	Room    ID   `cbor:"1,keyasint"`
	Booking ID   `cbor:"2,keyasint"`
	Arrival ID   `cbor:"3,keyasint"`
	On      Date `cbor:"4,keyasint,omitzero"` // the morning of leaving; zero if they never stayed
	OwnHome bool `cbor:"5,keyasint,omitzero"` // they need no other bed
	Undone  bool `cbor:"6,keyasint,omitzero"` // they are on the booking after all
}

// Record implements [Attached].
func (f *GuestLeft) Record() ID { return f.Room }

// Kind implements [Fact].
func (GuestLeft) Kind() string { return "booking.guest_left" }

// Version implements [Fact].
func (GuestLeft) Version() uint { return 1 }

// Guests returns the people who are still on the booking. Facts.People has everyone it was requested for.
func (b *Booking) Guests() []ID {
	if len(b.GuestsLeft) == 0 {
		return b.Facts.People
	}
	return slices.DeleteFunc(slices.Clone(b.Facts.People), func(id ID) bool { return b.Left(id) != nil })
}

// Left returns how a guest was taken off the booking, or nil.
func (b *Booking) Left(arrival ID) *GuestLeft {
	for i := range b.GuestsLeft {
		if b.GuestsLeft[i].Arrival == arrival {
			return &b.GuestsLeft[i]
		}
	}
	return nil
}

// guestLeft never empties a booking: if 2 computers each take off one of 2 guests, the later entry is void.
func (f *roomFold) guestLeft(e *Entry, b *Booking, a Actor, fact *GuestLeft) string {
	_, guestSide := f.room.Sides(f.sys, b, a, e.Date())
	off := b.Left(fact.Arrival) != nil
	switch {
	case !slices.Contains(b.Facts.People, fact.Arrival), !fact.On.IsZero() && (!fact.On.Valid() || fact.On > e.Date()):
		return "invalid"
	case b.State == StateDraft:
		return "not_accepted"
	case !guestSide && !b.HasBegun(e.Date()):
		return "not_allowed"
	case fact.Undone && !off:
		return "same"
	case !off && len(b.Guests()) == 1:
		return "last_guest"
	}
	b.GuestsLeft = slices.DeleteFunc(b.GuestsLeft, func(was GuestLeft) bool { return was.Arrival == fact.Arrival })
	what := "put a guest back on the booking"
	if !fact.Undone {
		b.GuestsLeft = append(b.GuestsLeft, *fact)
		if what = "recorded that one guest is not coming"; !fact.On.IsZero() {
			what = "recorded that one guest left on " + fact.On.Long()
		}
	}
	b.step(e, a.Person, what)
	b.GuestsChanged = b.Trail[len(b.Trail)-1]
	return ""
}

// HasBegun is true from the first booked day, or as soon as an arrival is recorded.
func (b *Booking) HasBegun(today Date) bool { return today >= b.Dates.From || !b.ArrivedOn.IsZero() }

// RoomFit is the part of a listing that a guest's needs are compared with.
type RoomFit struct {
	guests    int
	Features  Features
	bathroom  Bathroom
	Adults    int // who live there
	Outcode   string
	Household Ref
	Commutes  []Commute
	Claims    roomClaims
}

// roomClaims is what a guest may have been told about a room.
type roomClaims struct {
	Features    Features
	OwnBathroom bool
	Bed         Bed
	Shared      Shared
	Premises    Premises
}

// Fit returns the parts of the listing that decide whether it suits a guest.
func (r *Room) Fit() RoomFit {
	f := &r.Facts
	said := roomClaims{f.Features, f.Bathroom == BathroomPrivate, f.Bed, f.Shared, r.Declared().Premises}
	return RoomFit{f.Guests, f.Features, f.Bathroom, f.Household.Adults, f.Outcode, r.HouseholdEdit, r.Commutes, said}
}

// noteClaims adds what a listing has gained to its bookings so far, because a pack can be sent at any time.
func (f *roomFold) noteClaims() {
	now := f.room.Fit().Claims
	add := func(to *roomClaims) {
		to.Features |= now.Features
		to.OwnBathroom = to.OwnBathroom || now.OwnBathroom
		to.Bed, to.Shared = cmp.Or(to.Bed, now.Bed), cmp.Or(to.Shared, now.Shared)
	}
	for _, b := range f.bookings {
		add(&b.Fit.Claims)
	}
	for briefing, fit := range f.fits {
		add(&fit.Claims)
		f.fits[briefing] = fit
	}
}

// noteFit remembers the listing as it is at a briefing, because bookings are folded after all changes to the listing.
func (f *roomFold) noteFit(e *Entry) {
	if f.fits == nil {
		f.fits = map[Ref]RoomFit{}
	}
	f.fits[e.Ref] = f.room.Fit()
}
