package marketplace

import (
	"cmp"
	"slices"
)

// StayDays has a stay's 3 first days: the night that is booked, the night from which rent counts and the day of moving in.
// Every page, email and document takes them from here.
type StayDays struct {
	Booked  Range
	Paid    Range // as the exports will count it, if nobody decides anything else
	MovesIn Date  // after Paid.From if the room is paid for while it is empty

	Recorded  bool // someone has recorded the arrival
	Undecided bool // they land late, so rent starts when they come
	OnlyRent  bool // the landing is not known, so the recorded night may be one that was kept empty
}

// DaysOf returns the days of a booking whose guests are due at some times. Without those, it is as recorded or booked.
func DaysOf(b *BookingRow, guests []Due) StayDays {
	paid := Range{cmp.Or(b.ArrivedOn, b.Dates.From), cmp.Or(b.LeftOn, b.Dates.To)}
	d := StayDays{Booked: b.Dates, Paid: paid, MovesIn: paid.From, Recorded: !b.ArrivedOn.IsZero()}
	if len(guests) == 0 {
		d.OnlyRent = d.Recorded && b.ArrivedOn == b.Dates.From
		return d
	}
	switch first := firstNightOf(b.Dates, guests); {
	case !d.Recorded && b.State.In(StateRequested, StateAccepted, StateConfirmed):
		d.Paid.From, d.MovesIn, d.Undecided = first.On, first.AtDoor, first.Undecided
		if first.Undecided { // even if that is after the last night
			d.MovesIn = firstToLand(guests).Date()
		}
	case b.ArrivedOn == first.On && first.AtDoor <= paid.To: // any other recorded night wins
		d.MovesIn = first.AtDoor
	}
	return d
}

// EmptyUntil returns the first night that a late guest can sleep in a room, if its rent starts earlier. Otherwise it is zero.
// Unlike MovesIn, it is the night before for someone who lands after midnight. arrived is zero if it has not been recorded.
func EmptyUntil(booked Range, arrived Date, guests []Due) Date {
	first, night := firstNightOf(booked, guests), NightOf(firstToLand(guests))
	recordWins := !arrived.IsZero() && (arrived != first.On || first.AtDoor == first.On)
	if recordWins || first.BeforeWork || night <= cmp.Or(arrived, booked.From) {
		return 0
	}
	return night
}

// Arrival returns the recorded day of moving in, or zero. It replaces a label such as "Arrived" if that may be untrue.
func (d StayDays) Arrival(label string) (string, Date) {
	switch {
	case !d.Recorded:
		return label, 0
	case d.OnlyRent:
		return "Rent counted from", d.Paid.From
	}
	return label, d.MovesIn
}

// WithDues returns a copy that knows when its guests come. A fold must never hold that, because a new flight changes no room.
func (b *Booking) WithDues(guests []Due) *Booking {
	known := *b
	known.Dues = guests
	return &known
}

// Landed is [Booking.WithDues] for a command. It adds nothing if a guest's record cannot be read.
func (b *Booking) Landed(v View) *Booking { return b.WithDues(b.readDues(v)) }

// Days follows the landing in each booking that the store shows, and in one from [Booking.Landed].
func (b *Booking) Days() StayDays {
	return DaysOf(&BookingRow{State: b.State, Dates: b.Dates, ArrivedOn: b.ArrivedOn, LeftOn: b.LeftOn}, b.Dues)
}

// DaysFor returns one guest's days. A sharer who lands later moves in then, but the room's rent does not wait for her.
func (b *Booking) DaysFor(guest ID) StayDays {
	d := b.Days()
	i := slices.IndexFunc(b.Dues, func(due Due) bool { return due.Guest == guest })
	if i >= 0 && len(b.Dues) > 1 && !b.Dues[i].ForWork {
		d.MovesIn = max(d.MovesIn, b.Dues[i].At.Date())
	}
	return d
}

// FirstToCome names those who move in on the first day, given the names of all whom the room was requested for.
func (b *Booking) FirstToCome(names []string) (first []string) {
	if len(names) != len(b.Facts.People) {
		return nil
	}
	for i, guest := range b.Facts.People {
		if slices.Contains(b.Guests(), guest) && b.DaysFor(guest).MovesIn == b.Days().MovesIn {
			first = append(first, names[i])
		}
	}
	return first
}

// Expected returns the nights from the one on which rent starts until the guests left or are due to, and their rent.
func (b *Booking) Expected() (Range, Pence) {
	nights := b.Days().Paid
	return nights, b.TotalIf(nights, b.Week, 0)
}

// DueOn returns the day on which the first guest of a confirmed booking moves in.
func (b BookingRow) DueOn() Date { return max(b.Dates.From, b.MovesIn) }
