package notice

import (
	"slices"

	"settle.example/settle/marketplace/core"
)

// CheckSafeToTell is what a lead reads before giving any news that shows an early departure.
const CheckSafeToTell = "The host will learn that a guest left early. Check that it is safe to tell them."

// DepartureDays is how long a lead is asked to tell the host, after the booked dates or any later record of the departure.
// It outlasts the sending of that month's rent.
const DepartureDays = 42

// Departure is a guest leaving before the booked day. It may be for their safety, so only a lead may announce it.
type Departure struct {
	On     core.Date
	Sharer bool         // the booking continues for other guests
	At     core.Instant // when that day was recorded
	// Upgraded is when this computer stopped using a version that asked nobody to tell the host.
	Upgraded core.Instant
}

// EndsStay reports whether everyone has left.
func (d Departure) EndsStay() bool { return !d.On.IsZero() && !d.Sharer }

// Others returns the sharers who were taken off the booking at another time.
func (d Departure) Others(left []core.GuestLeft) []core.GuestLeft {
	return slices.DeleteFunc(slices.Clone(left), func(g core.GuestLeft) bool { return d.Sharer && g.On == d.On })
}

// IsSinceUpgrade reports whether a lead was asked to tell the host.
func (d Departure) IsSinceUpgrade() bool { return d.At >= d.Upgraded }

// Records returns the latest unbroken run of a room's entries that give the departure's day. Undoing it, or giving
// another day, breaks a run.
func (d Departure) Records(booking core.ID, entries []*core.Entry) (run []*core.Entry) {
	broken := false
	for _, e := range entries {
		about, day := d.dayIn(e.Fact)
		switch {
		case about != booking:
		case day != d.On:
			broken = true
		case broken, d.Sharer: // each sharer is separate news
			run, broken = []*core.Entry{e}, false
		default:
			run = append(run, e)
		}
	}
	return run
}

// dayIn returns a zero booking for a fact that is not about leaving, and a zero day for an undoing.
func (d Departure) dayIn(fact core.Fact) (booking core.ID, day core.Date) {
	switch f := fact.(type) {
	case *core.BookingLeftOn:
		return f.Booking, f.On
	case *core.BookingMovedTo:
		return f.Booking, f.On
	case *core.StayUndone:
		return f.Booking, 0
	case *core.StayNoted:
		if !f.Left.IsZero() {
			return f.Booking, f.Left
		}
	case *core.GuestLeft:
		if d.Sharer {
			return f.Booking, f.On
		}
	}
	return core.ID{}, 0
}

// kindLeft is the news of a [Departure]. Until a lead records giving it, no news of its booking reaches the host
// in any other way.
const kindLeft = "left_early"

const mayRepay = "If you have already been paid more than this, you may need to repay the difference, or it may be deducted from later rent."

// RefundAdvice is for whoever tells the host of an early departure. It is empty unless the guest may be owed money.
func (n *Notice) RefundAdvice() string {
	if n.Call == "" || !n.LeftEarly || !n.stay().MayRefund(n.Departure.On) {
		return ""
	}
	return "Tell the guest too, because they may have paid too much in advance."
}

// departure returns the notice of an early departure, with the state that the log gives it.
func (a *Agreement) departure() Notice {
	cause := fingerprint(int64(a.Departure.At), int64(a.Departure.On))
	key := core.NoticeKey{Person: a.Person, Kind: kindLeft, About: a.ID, Cause: cause}
	n := Notice{Agreement: a, Key: key, arose: a.Departure.At}
	n.applyGiven()
	return n
}

// HasUntoldDeparture works out [Agreement.LeftEarly] from the departure and the notices that were given.
func (a *Agreement) HasUntoldDeparture() bool {
	if a.Departure.On.IsZero() {
		return false
	}
	n := a.departure()
	return !n.isTold()
}

// NeedsAnotherLead reports whether a lead who is also the host cannot record this for themselves.
func (g Given) NeedsAnotherLead() bool { return g.Key.Kind == kindLeft }

// reasonAfterDeparture is reasonToCall while the host's Home and emails give no news. Upgrading adds no calls.
func (n *Notice) reasonAfterDeparture(now core.Instant) string {
	needed := !n.isTold() && !n.NeedsAnswer() && n.arose >= n.Departure.Upgraded
	if n.Key.Kind == kindLeft {
		needed = needed && now.Date() < max(n.arose.Date(), n.Dates.To)+DepartureDays
	} else {
		needed = needed || n.reasonToCall(now) != ""
	}
	if !needed {
		return ""
	}
	return CheckSafeToTell
}

// departureWords never say why or where the guest went.
func (a *Agreement) departureWords() wording {
	day := a.Departure.On.Long()
	if a.Departure.Sharer {
		return wording{"One of your guests has left", "One of your guests left on " + day + "."}
	}
	total := "Its total rent is " + a.total.String() + "."
	if a.counted.Nights() <= 0 {
		total = "We have recorded no nights, so no rent is due."
	}
	return wording{"A stay has ended early", "This stay ended on " + day + ", earlier than booked. " + total}
}

// mayLowerRent reports whether the host is hearing of a total that could be less than they were paid.
func (n *Notice) mayLowerRent() bool {
	if n.Key.Kind == kindTerms { // a guest may pay in advance, but a trust pays after the month
		mayBePaid := n.Heard.Shares.Guest > 0 || n.arose.Date().Time().Month() != n.Heard.Nights.From.Time().Month()
		return n.GuestCame && mayBePaid && n.Terms().Total < n.Heard.Total
	}
	return n.Key.Kind == kindCorrected || n.Departure.EndsStay() && (n.LeftEarly || n.Key.Kind == kindLeft)
}
