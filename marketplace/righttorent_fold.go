package marketplace

import "slices"

// FieldPermission is how long an adult may stay: a date, or permissionUnlimited. Otherwise permission is taken to end
// some day.
const FieldPermission Field = 60

// These are as long as a date, so that the length of a seal says nothing.
const (
	permissionUnlimited = "indefinite"
	permissionUnsaid    = "not stated"
)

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
	Permission string // see FieldPermission; empty in a fold, filled by OpenChecks
}

// Adults is how many adults move in.
func (b *Booking) Adults() int { return max(1, len(b.Facts.People), b.AdultsSaid) }

// OpenChecks adds to the booking's checks what is sealed of them, where it may be opened here.
func (b *Booking) OpenChecks(open func(Ref) (map[Field]string, error)) error {
	b.Checks = slices.Clone(b.Checks)
	for i := range b.Checks {
		fields, err := open(b.Checks[i].Ref)
		if err != nil {
			return err
		}
		b.Checks[i].Permission = fields[FieldPermission]
	}
	return nil
}

// OldestCheck is the earliest day among the checks that count; zero while an adult has none.
func (b *Booking) OldestCheck() Date {
	oldest := MaxDate
	for i := range b.Adults() {
		oldest = min(oldest, b.checkOf(i+1).On)
	}
	return oldest
}

func (b *Booking) checkOf(adult int) RentCheck {
	for _, c := range slices.Backward(b.Checks) {
		if c.Adult == adult {
			return c
		}
	}
	return RentCheck{Adult: adult}
}

// checkRightToRent folds a check.
func (f *roomFold) checkRightToRent(e *Entry, b *Booking, a Actor, fact *RightToRentChecked) string {
	switch {
	case fact.Adults < 0, fact.Adults > maxPeople, fact.Adult < 0, fact.Adult > maxPeople, fact.Adult > 0 && (!fact.On.Valid() || fact.On > e.date()):
		return "invalid"
	case b.State == StateDraft:
		return "not_accepted"
	case len(b.Checks) >= maxRTRSeen*maxPeople:
		return "full"
	}
	if fact.Adults > 0 {
		b.AdultsSaid = fact.Adults
		b.step(e, a.Person, "noted "+count(b.Adults(), "adult")+" as moving in")
	}
	if fact.Adult == 0 {
		return ""
	}
	check := RentCheck{Ref: e.Ref, Adult: fact.Adult, On: fact.On, By: f.room.Facts.Host, Agent: fact.Agent}
	if check.Agent || check.By.IsZero() {
		check.By = a.Person
	}
	b.Checks = append(b.Checks, check)
	what := "recorded a right to rent check made by " + check.maker()
	if !check.Agent && a.Person == f.room.Facts.Host {
		what = "saw the right to rent check"
	}
	b.step(e, a.Person, what+" on "+fact.On.Long())
	return ""
}

func (c RentCheck) maker() string {
	if c.Agent {
		return "the host’s agent"
	}
	return "the host"
}

// seeRightToRent folds that somebody saw a check. It counts for the first adult where they are the landlord. Straight
// after a RightToRentChecked it only repeats that for older versions.
func (f *roomFold) seeRightToRent(e *Entry, b *Booking, a Actor, fact *RightToRentSeen) string {
	switch {
	case fact.By.IsZero() || fact.By != a.Person && fact.By != f.room.Facts.Host, !fact.On.Valid() || fact.On > e.Clock.Instant().Date():
		return "invalid"
	case b.State == StateDraft:
		return "not_accepted"
	case len(b.RightToRent) >= maxRTRSeen:
		return "full"
	}
	b.RightToRent = append(b.RightToRent, *fact)
	before := Ref{Device: e.Ref.Device, Seq: e.Ref.Seq - 1}
	if slices.ContainsFunc(b.Checks, func(c RentCheck) bool { return c.Ref == before && c.On == fact.On }) {
		return ""
	}
	if f.room.isLandlord(f.sys, fact.By, a, e.date()) {
		b.Checks = append(b.Checks, RentCheck{Ref: e.Ref, Adult: 1, On: fact.On, By: fact.By})
	}
	b.step(e, fact.By, "saw the right to rent check on "+fact.On.Long())
	return ""
}

// isLandlord tells whether by, who is the actor or the host, lets the room.
func (r *Room) isLandlord(sys *System, by ID, a Actor, on Date) bool {
	return by == r.Facts.Host || r.Facts.Supply != SupplyHome && r.mayAnswer(sys, a, on)
}
