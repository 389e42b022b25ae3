package core

import (
	"slices"
	"strconv"
)

// AdultName returns what an adult is called, given the names of the party.
func (b *Booking) AdultName(adult int, names []string) string {
	if len(names) == len(b.Facts.People) && adult <= len(names) {
		return names[adult-1]
	}
	return "Adult " + strconv.Itoa(adult)
}

// WithChecksOpened returns a copy of the booking whose checks have their readable sealed fields.
func (b *Booking) WithChecksOpened(open Opener) (*Booking, error) {
	checks := slices.Clone(b.Checks)
	for i := range checks {
		fields, err := open(checks[i].Ref)
		if err != nil {
			return nil, err
		}
		checks[i].Permission = fields[FieldPermission]
	}
	opened := *b
	opened.Checks = checks
	return &opened, nil
}

// OldestCheck returns the earliest day among the checks that count; zero while an adult has none.
func (b *Booking) OldestCheck() Date {
	oldest := MaxDate
	for i := range b.Adults() {
		if b.HasAdult(i + 1) {
			oldest = min(oldest, b.CheckOf(i+1).On)
		}
	}
	return oldest
}

// CheckOf returns the last check recorded for an adult, counted from 1. If there is none, only Adult is set.
func (b *Booking) CheckOf(adult int) RentCheck {
	for _, c := range slices.Backward(b.Checks) {
		if c.Adult == adult {
			return c
		}
	}
	return RentCheck{Adult: adult}
}

// HasAdult reports whether an adult, counted from 1, is still on the booking.
func (b *Booking) HasAdult(adult int) bool {
	return adult > len(b.Facts.People) || b.Left(b.Facts.People[adult-1]) == nil
}

// NeedsRightToRent returns false for a student hall, and for a room that an employer provides to its own staff. A
// university's room is taken for a hall until it says otherwise.
func (r *Room) NeedsRightToRent(b *Booking) bool {
	if p := r.Declared().Premises; r.Facts.Supply == SupplyUniversity && (p == StudentHall || p == PremisesUnknown) {
		return false
	}
	return r.Facts.Supply == SupplyHome || r.Facts.HostOrg != b.Facts.GuestOrg
}
