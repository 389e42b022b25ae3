package core

import "slices"

// RightToRentMisfiled withdraws a right to rent check that was recorded by mistake. It is attached to its room, so older
// versions still show the check.
type RightToRentMisfiled struct {
	Room    ID   `cbor:"1,keyasint"`
	Booking ID   `cbor:"2,keyasint"`
	Check   Ref  `cbor:"3,keyasint,omitzero"` // so that 2 people who notice one mistake withdraw one check
	Seen    Date `cbor:"4,keyasint,omitzero"` // instead: the day of a [RightToRentSeen] that did not cover the host
}

// Record implements [Attached].
func (f *RightToRentMisfiled) Record() ID { return f.Room }

// Kind implements [Fact].
func (RightToRentMisfiled) Kind() string { return "booking.right_to_rent_misfiled" }

// Version implements [Fact].
func (RightToRentMisfiled) Version() uint { return 1 }

// withdrawCheck removes a check, and what repeated it for older versions.
func (b *Booking) withdrawCheck(e *Entry, a Actor, fact *RightToRentMisfiled) string {
	i := slices.IndexFunc(b.Checks, func(c RentCheck) bool { return c.Ref == fact.Check })
	on, isWrong := fact.Seen, func(seen RightToRentSeen) bool { return seen.On == fact.Seen }
	if i >= 0 {
		wrong, before := b.Checks[i], b.Checks
		b.Checks = slices.Concat(before[:i], before[i+1:])
		stillChecked := slices.ContainsFunc(b.Checks, func(c RentCheck) bool { return c.Adult == wrong.Adult })
		on, isWrong = wrong.On, func(seen RightToRentSeen) bool {
			repeats := func(c RentCheck) bool { return c.On == seen.On }
			// One record says that every adult has been checked, so it may have the date of another adult's check.
			return slices.ContainsFunc(before, repeats) && !(stillChecked && slices.ContainsFunc(b.Checks, repeats))
		}
	} else if !slices.ContainsFunc(b.RightToRent, isWrong) {
		return "over"
	}
	b.RightToRent = slices.DeleteFunc(slices.Clone(b.RightToRent), isWrong)
	b.step(e, a.Person, "marked the right to rent check of "+on.Long()+" as a mistake")
	return ""
}
