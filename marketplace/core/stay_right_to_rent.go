package core

import (
	"cmp"
	"slices"

	"settle.example/settle/internal/plural"
)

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

// RightToRentChecked records the check of one adult by the host or their agent, or how many adults move in, or both. How
// long the adult may stay is sealed. It is attached to its room.
type RightToRentChecked struct {
	Room    ID   `cbor:"1,keyasint"`
	Booking ID   `cbor:"2,keyasint"`
	Adults  int  `cbor:"3,keyasint,omitzero"` // who move in, the party included; zero keeps the number
	Adult   int  `cbor:"4,keyasint,omitzero"` // from 1, the party first; zero where no check is recorded
	On      Date `cbor:"5,keyasint,omitzero"`
	Agent   bool `cbor:"6,keyasint,omitzero"` // who took it on in writing
	Arrival ID   `cbor:"7,keyasint,omitzero"` // the adult, or whom they come with: the seal is erased with them
}

// Record implements [Attached].
func (f *RightToRentChecked) Record() ID { return f.Room }

// Kind implements [Fact].
func (RightToRentChecked) Kind() string { return "booking.right_to_rent_checked" }

// Version implements [Fact].
func (RightToRentChecked) Version() uint { return 1 }

// RentCheck is a right to rent check that covers the host. Of an adult's checks the one recorded last counts.
type RentCheck struct {
	Ref        Ref
	Adult      int
	On         Date
	By         ID // the host, or who recorded it for an agent or for a room without a host
	Agent      bool
	Permission string // see FieldPermission; empty in a fold, filled by WithChecksOpened

	MovedIn Date // if the check was made for an earlier booking that this one continues
}

// Adults returns how many adults move in.
func (b *Booking) Adults() int { return max(1, len(b.Facts.People), b.AdultsSaid) }

// checkRightToRent folds a check.
func (f *roomFold) checkRightToRent(e *Entry, b *Booking, a Actor, fact *RightToRentChecked) string {
	switch {
	case fact.Adults < 0, fact.Adults > MaxPeople, fact.Adult < 0, fact.Adult > MaxPeople, fact.Adult > 0 && (!fact.On.Valid() || fact.On > e.Date()):
		return "invalid"
	case b.State == StateDraft:
		return "not_accepted"
	case len(b.Checks) >= MaxRTRSeen*MaxPeople:
		return "full"
	}
	if fact.Adults > 0 {
		b.AdultsSaid = fact.Adults
		b.step(e, a.Person, "noted "+plural.Of(b.Adults(), "adult")+" as moving in")
	}
	if fact.Adult == 0 {
		return ""
	}
	check := RentCheck{Ref: e.Ref, Adult: fact.Adult, On: fact.On, By: f.room.Facts.Host, Agent: fact.Agent}
	if check.Agent || check.By.IsZero() {
		check.By = a.Person
	}
	for _, old := range f.room.Bookings {
		continued := old.MovedTo == b.ID || old.LeftOn == b.Dates.From ||
			(old.State == StateConfirmed || old.State == StateArrived) && old.Dates.To == b.Dates.From
		if !continued || fact.Adult > len(b.Facts.People) {
			continue
		}
		for _, was := range old.Checks {
			if was.On == check.On && was.Adult == slices.Index(old.Facts.People, fact.Arrival)+1 {
				check.MovedIn = cmp.Or(was.MovedIn, old.ArrivedOn, old.Dates.From)
			}
		}
	}
	b.Checks = append(b.Checks, check)
	what := "recorded a right to rent check made by " + check.Maker()
	if !check.Agent && a.Person == f.room.Facts.Host {
		what = "saw the right to rent check"
	}
	b.step(e, a.Person, what+" on "+fact.On.Long())
	return ""
}

// Maker returns "the host" or "the host’s agent", for use in a sentence.
func (c RentCheck) Maker() string {
	if c.Agent {
		return "the host’s agent"
	}
	return "the host"
}

// seeRightToRent records that somebody saw a check. If they are the landlord, it counts for the first adult. Directly
// after a RightToRentChecked it only repeats that for older versions.
func (f *roomFold) seeRightToRent(e *Entry, b *Booking, a Actor, fact *RightToRentSeen) string {
	switch {
	case fact.By.IsZero() || fact.By != a.Person && fact.By != f.room.Facts.Host, !fact.On.Valid() || fact.On > e.Clock.Instant().Date():
		return "invalid"
	case b.State == StateDraft:
		return "not_accepted"
	case len(b.RightToRent) >= MaxRTRSeen:
		return "full"
	}
	b.RightToRent = append(b.RightToRent, *fact)
	before := Ref{Device: e.Ref.Device, Seq: e.Ref.Seq - 1}
	if slices.ContainsFunc(b.Checks, func(c RentCheck) bool { return c.Ref == before && c.On == fact.On }) {
		return ""
	}
	if f.room.IsLandlord(f.sys, fact.By, a, e.Date()) {
		b.Checks = append(b.Checks, RentCheck{Ref: e.Ref, Adult: 1, On: fact.On, By: fact.By})
	}
	b.step(e, fact.By, "saw the right to rent check on "+fact.On.Long())
	return ""
}

// IsLandlord reports whether by, who is the actor or the host, lets the room.
func (r *Room) IsLandlord(sys *System, by ID, a Actor, on Date) bool {
	return by == r.Facts.Host || r.Facts.Supply != SupplyHome && r.MayAnswer(sys, a, on)
}
