package notice

import (
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice/coming"
	"settle.example/settle/marketplace/payment"
)

// A host hears of an early departure only from a lead, who first checks that it is safe. Until then, her own pages show
// the stay as it was booked.

// departure returns the day on which a booking ended early, or else the last on which a sharer left it early.
func (b *BookingRow) departure() bookings.EarlyDeparture {
	if b.endedEarly() {
		return bookings.EarlyDeparture{On: b.LeftOn}
	}
	return bookings.EarlyDeparture{On: b.SharerLeftOn, Sharer: true}
}

// endedEarly is false for a stay that was entered, or removed as a mistake, when it was already over.
func (b *BookingRow) endedEarly() bool {
	if b.LeftOn.IsZero() || b.LeftOn >= b.Dates.To || b.State == core.StateDeclined {
		return false
	}
	wasEnteredLate := b.NewsAt <= b.AskedAt && b.LeftOn < dayInUTC(b.AskedAt)
	wasRemoved := b.State == core.StateCancelled && b.LeftOn == b.ArrivedOn
	wasRemovedLate := wasRemoved && b.Dates.To <= dayInUTC(b.NewsAt)
	return !wasEnteredLate && !wasRemovedLate
}

func dayInUTC(at core.Instant) core.Date { return core.Date(at / day) }

func (d *Desk) hasRecentDeparture(b *BookingRow) bool {
	isRecent := max(dayInUTC(b.NewsAt), b.Dates.To) >= d.Today-DepartureDays
	return !b.NewsAt.IsZero() && isRecent && !b.departure().On.IsZero()
}

// departureToTell returns a booking's early departure with when it was recorded, or zero if it is no news to the host.
// lastStep is that time if no entry gives it.
func (d *Desk) departureToTell(b *BookingRow, lastStep core.Instant) bookings.EarlyDeparture {
	departure := b.departure()
	if departure.On.IsZero() || b.isOfTrust() {
		return bookings.EarlyDeparture{}
	}

	records := departure.Records(b.ID, d.store.AppliedSince(b.Room, core.StartOf(departure.On)))
	isByHost := func(e *core.Entry) bool { return !b.Host.IsZero() && d.authorOf(e) == b.Host }
	facts := Circumstances{
		ByThem:     slices.ContainsFunc(records, isByHost),
		AskedAgain: !departure.Sharer && d.staysOnWithHost(b),
	}
	if VerdictOf(core.StateEndedEarly, facts).Kind != NewsEarlyEnd {
		return bookings.EarlyDeparture{}
	}

	departure.At = lastStep
	if len(records) > 0 {
		departure.At = records[0].Clock.Instant()
	}
	departure.Upgraded = d.upgraded().Departures
	return departure
}

// staysOnWithHost reports whether another booking with the same host covers the night on which the guest left this one.
func (d *Desk) staysOnWithHost(b *BookingRow) bool {
	return slices.ContainsFunc(d.withSameHost(b), func(n GuestsBooking) bool {
		coversNight := n.Dates.From <= b.LeftOn && n.Dates.To > b.LeftOn
		isHeld := n.State == core.StateAccepted && n.Deadline >= d.Now
		hasNotLeft := n.LeftOn.IsZero() || n.LeftOn > b.LeftOn
		sleptThere := !n.ArrivedOn.IsZero() && hasNotLeft
		stands := n.State == core.StateConfirmed || isHeld || sleptThere
		return coversNight && stands
	})
}

// UntoldDeparture is zero unless the user may see a booking, a guest has left it early and no lead has told the host. It
// leaves out a departure from before an upgrade, which has already been shown.
func (d *Desk) UntoldDeparture(booking core.ID) bookings.EarlyDeparture {
	found := d.Agreements(d.store.Affairs().Orgs, booking)
	if len(found) == 0 || !found[0].LeftEarly || !found[0].Departure.IsSinceUpgrade() {
		return bookings.EarlyDeparture{}
	}
	return found[0].Departure
}

// UntoldNights returns the nights that such a departure has freed, whoever is asking. It reads less than
// UntoldDeparture, because searches for a bed ask it, and notices depend on those.
func (d *Desk) UntoldNights(b *core.Booking) (_ core.Range, found bool) {
	nobodyLeft := b.LeftOn.IsZero() && len(b.GuestsLeft) == 0
	if nobodyLeft || b.Dates.To <= d.Today {
		return core.Range{}, false
	}
	if _, until := b.Reopening(); d.Now <= until { // the guest is still there
		return core.Range{}, false
	}
	row, isHere := d.bookingRow(b.ID)
	if !isHere {
		return core.Range{}, false
	}

	g := Agreement{ID: b.ID, Person: row.Host, Departure: d.departureToTell(&row, row.lastStep())}
	g.Given = d.given(b.ID)
	isUntold := g.HasUntoldDeparture() && g.Departure.IsSinceUpgrade()
	return core.Range{From: g.Departure.On, To: b.Dates.To}, isUntold
}

func (d *Desk) bookingRow(booking core.ID) (_ BookingRow, found bool) {
	rows := d.store.BookingRows(&Scope{About: booking})
	if booking.IsZero() || len(rows) == 0 {
		return BookingRow{}, false
	}
	return rows[0], true
}

// asBooked returns what the host's Home keeps showing. It is nil unless there is an untold departure.
func (d *Desk) asBooked(booking core.ID) *coming.AsBooked {
	departure := d.UntoldDeparture(booking)
	if departure.On.IsZero() {
		return nil
	}
	_, b := d.store.Booking(booking)
	if b == nil {
		return nil
	}

	terms := d.store.Rent().WhoPaysBefore(booking, departure).Rows(payment.ToHost)
	was := &coming.AsBooked{Payers: terms.Payers(), Terms: terms}
	names, knownToHaveLeft := d.guestNames(b), departure.Others(b.GuestsLeft)
	for i, guest := range b.Facts.People {
		hasLeft := slices.ContainsFunc(knownToHaveLeft, func(left core.GuestLeft) bool { return left.Arrival == guest })
		if i < len(names) && !hasLeft {
			was.Names = append(was.Names, names[i])
		}
	}
	return was
}

func (d *Desk) guestNames(b *core.Booking) []string {
	names, err := d.View.Index().GuestNames(b)
	d.store.Keep(err)
	return names
}
