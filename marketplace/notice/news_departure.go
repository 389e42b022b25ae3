package notice

import (
	"settle.example/settle/marketplace/core"
)

// CheckSafeToTell is what a lead reads before giving any news that shows an early departure.
const CheckSafeToTell = "The host will learn that a guest left early. Check that it is safe to tell them."

// DepartureDays is how long a lead is asked to tell the host, after the booked dates or any later record of the departure.
// It outlasts the sending of that month's rent.
const DepartureDays = 42

// kindLeft is the news of a [bookings.EarlyDeparture]. Until a lead records giving it, no news of its booking reaches the host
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
	return n.Key.Kind == kindCorrected || n.saysStayHasEnded()
}

// saysStayHasEnded reports whether the host is hearing that her last guest has gone.
func (n *Notice) saysStayHasEnded() bool {
	return n.Departure.EndsStay() && (n.LeftEarly || n.Key.Kind == kindLeft)
}
