package notice

import (
	"slices"

	"settle.example/settle/assets"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/volunteers"
)

// flightChanged reports whether an open pickup was requested for another landing than the current one.
func (a *Agreement) flightChanged() bool {
	switch {
	case !a.isOpenPickup():
		return false
	case a.WasLanding.IsZero():
		return !a.Moved.IsZero() && a.Meeting != a.Lands
	}
	return a.knowsOldFlight() || guests.MissesLanding(a.Meeting, a.Lands) // the lead may not have known of the change
}

// knowsOldFlight reports whether the log shows another landing at the time of the request.
func (a *Agreement) knowsOldFlight() bool {
	return !a.WasLanding.IsZero() && (a.WasLanding != a.Lands || a.WasAirport != a.Airport)
}

func (a *Agreement) isOpenPickup() bool {
	return a.Help == core.OfferPickup && a.expectsGuest() && !a.Lands.IsZero()
}

// endsMovedPickup reports whether a driver who is stood down may have another day in their diary than the one requested.
func (n *Notice) endsMovedPickup() bool {
	return n.Help == core.OfferPickup && n.isCalledOff() && !n.Replaced &&
		slices.ContainsFunc(n.Given, func(g Given) bool { return g.Key.Kind == kindMoved })
}

// pickupDay follows the flight, if that has changed.
func (a *Agreement) pickupDay() core.Date {
	if a.flightChanged() || a.Meeting.IsZero() {
		return a.Lands.Date()
	}
	return a.Meeting.Date()
}

// StillGo returns the command that records that a driver can meet a changed landing. It is nil for other notices.
func (n *Notice) StillGo() command.Command {
	if !n.Current || n.Key.Kind != kindMoved || !n.isOpenPickup() {
		return nil
	}
	return volunteers.StillGo{Pairing: n.ID, Lands: n.Lands, Airport: n.Airport}
}

const checkFlightNumber = " Check the flight number with the recruitment lead, because it may be different too."

// flightWording says what has changed since the driver was asked. That may be nothing, if the flight changed back.
func (a *Agreement) flightWording() wording {
	when := ""
	switch {
	case !a.flightChanged() || !a.knowsOldFlight() || a.WasLanding == a.Lands:
	case a.WasLanding.Date() != a.Lands.Date() && a.Lands < a.WasLanding:
		when = "on an earlier day"
	case a.WasLanding.Date() != a.Lands.Date():
		when = "on a later day"
	case core.MayLackTime(a.WasLanding) || core.MayLackTime(a.Lands):
		when = "at the time shown below"
	case a.Lands < a.WasLanding:
		when = "earlier"
	default:
		when = "later"
	}
	const who = "The person you are picking up is now landing "
	ask := " Please use the new details, and reply to tell us whether you can still meet them."
	if len(a.Introduction.Guests) == 0 {
		ask += checkFlightNumber
	}
	elsewhere := a.flightChanged() && a.WasAirport != a.Airport && a.WasAirport != "" && a.Airport != ""
	switch {
	case elsewhere && when != "":
		return wording{"The time and airport for your pickup have changed", who + when + ", and at a different airport." + ask}
	case elsewhere:
		return wording{"The airport for your pickup has changed", who + "at a different airport, at the same time." + ask}
	case when != "":
		return wording{"The flight time for your airport pickup has changed", who + when + "." + ask}
	}
	return wording{"The flight for your airport pickup has changed", "The flight details have changed. Check the time and the airport." + ask}
}

// newFlight and oldPickup name the airport in full, because a driver could misread its code.
func (a *Agreement) newFlight() string { return a.eachLanding(atAirport) }

func (a *Agreement) oldPickup() string {
	if !a.knowsOldFlight() {
		return atAirport(a.Meeting, "")
	}
	return atAirport(a.Meeting, a.WasAirport)
}

func atAirport(at core.Instant, code string) string {
	when := core.LandingInFull(at)
	if code == "" {
		return when
	}
	if ref, err := assets.Builtin(); err == nil {
		if airport, known := ref.Airport(code); known {
			return when + " at " + airport.Name + " (" + CleanText(code) + ")"
		}
	}
	return when + " at " + CleanText(code)
}
