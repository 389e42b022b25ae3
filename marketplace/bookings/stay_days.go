package bookings

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// StayDays has a stay's 3 first days: the night that is booked, the night from which rent counts and the day of moving in.
// Every page, email and document takes them from here.
type StayDays struct {
	Booked  core.Range
	Paid    core.Range // as the exports will count it, if nobody decides anything else
	MovesIn core.Date  // after Paid.From if the room is paid for while it is empty

	Recorded  bool // someone has recorded the arrival
	Undecided bool // they land late, so rent starts when they come
	OnlyRent  bool // the landing is not known, so the recorded night may be one that was kept empty
}

// StayDaysOfRow returns the days of a booking whose guests are due at some times. Without those, it is as recorded or booked.
func StayDaysOfRow(b *BookingRow, dues []core.Due) StayDays {
	paid := core.Range{From: cmp.Or(b.ArrivedOn, b.Dates.From), To: cmp.Or(b.LeftOn, b.Dates.To)}
	d := StayDays{Booked: b.Dates, Paid: paid, MovesIn: paid.From, Recorded: !b.ArrivedOn.IsZero()}
	if len(dues) == 0 {
		d.OnlyRent = d.Recorded && b.ArrivedOn == b.Dates.From
		return d
	}
	switch first := FirstNightFromDues(b.Dates, dues); {
	case !d.Recorded && b.State.In(core.StateRequested, core.StateAccepted, core.StateConfirmed):
		d.Paid.From, d.MovesIn, d.Undecided = first.On, first.AtDoor, first.Undecided
		if first.Undecided { // even if that is after the last night
			d.MovesIn = FirstToLand(dues).Date()
		}
	case b.ArrivedOn == first.On && first.AtDoor <= paid.To: // any other recorded night wins
		d.MovesIn = first.AtDoor
	}
	return d
}

// EmptyUntil returns the first night that a late guest can sleep in a room, if its rent starts earlier. Otherwise it is zero.
// Unlike MovesIn, it is the night before for someone who lands after midnight. arrived is zero if it has not been recorded.
func EmptyUntil(booked core.Range, arrived core.Date, dues []core.Due) core.Date {
	first, night := FirstNightFromDues(booked, dues), guests.NightOf(FirstToLand(dues))
	recordWins := !arrived.IsZero() && (arrived != first.On || first.AtDoor == first.On)
	if recordWins || first.BeforeWork || night <= cmp.Or(arrived, booked.From) {
		return 0
	}
	return night
}

// Arrival returns the recorded day of moving in, or zero. It replaces a label such as "Arrived" if that may be untrue.
func (d StayDays) Arrival(label string) (string, core.Date) {
	switch {
	case !d.Recorded:
		return label, 0
	case d.OnlyRent:
		return "Rent counted from", d.Paid.From
	}
	return label, d.MovesIn
}

// WithLandings is [core.Booking.WithDues] for a command. It adds nothing if a guest's record cannot be read.
func WithLandings(v command.View, b *core.Booking) *core.Booking { return b.WithDues(readDues(v, b)) }

// StayDaysOf follows the landing in each booking that the store shows, and in one from [WithLandings].
func StayDaysOf(b *core.Booking) StayDays {
	return StayDaysOfRow(&BookingRow{State: b.State, Dates: b.Dates, ArrivedOn: b.ArrivedOn, LeftOn: b.LeftOn}, b.Dues)
}

// StayDaysFor returns one guest's days. A sharer who lands later moves in then, but the room's rent does not wait for her.
func StayDaysFor(b *core.Booking, guest core.ID) StayDays {
	d := StayDaysOf(b)
	i := slices.IndexFunc(b.Dues, func(due core.Due) bool { return due.Guest == guest })
	if i >= 0 && len(b.Dues) > 1 && !b.Dues[i].ForWork {
		d.MovesIn = max(d.MovesIn, b.Dues[i].At.Date())
	}
	return d
}

// FirstToCome names those who move in on the first day, given the names of all whom the room was requested for.
func FirstToCome(b *core.Booking, names []string) (first []string) {
	if len(names) != len(b.Facts.People) {
		return nil
	}
	for i, guest := range b.Facts.People {
		if slices.Contains(b.Guests(), guest) && StayDaysFor(b, guest).MovesIn == StayDaysOf(b).MovesIn {
			first = append(first, names[i])
		}
	}
	return first
}

// DueOn returns the day on which the first guest of a confirmed booking moves in.
func (b BookingRow) DueOn() core.Date { return max(b.Dates.From, b.MovesIn) }

// VariedAt returns the time of a booking's last step, if its nights or rent may not be those that were first agreed.
func VariedAt(b *core.Booking) core.Instant {
	isAsBooked := cmp.Or(b.ArrivedOn, b.Dates.From) == b.Dates.From && cmp.Or(b.LeftOn, b.Dates.To) == b.Dates.To
	wasRecordedAgain := b.Noted != nil || b.ArrivalWasUndone() || b.ArrivalWasReplaced() || b.EndWasUndone()
	isAsFirstAgreed := isAsBooked && len(b.Changes) == 0 && b.GuestsChanged.At.IsZero() && !wasRecordedAgain
	if isAsFirstAgreed || b.ConfirmedAt.IsZero() {
		return 0
	}
	return b.Trail[len(b.Trail)-1].At
}
