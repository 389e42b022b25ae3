package arrivals

import (
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/volunteers"
)

// GapWays returns the commands with which the user can close a gap, the best first. It omits those that would be refused.
func GapWays(v command.View, g *command.Gap, arrival core.ID) []command.Way {
	a, err := v.Arrival(arrival)
	if err != nil {
		return nil
	}
	return slices.DeleteFunc(possibleWays(v, g, a), func(w command.Way) bool { return !w.Passes(v) })
}

func possibleWays(v command.View, g *command.Gap, a *core.Arrival) []command.Way {
	if from, to := bookings.PlannedMove(v, g, a.ID); to != nil {
		return bookings.WaysToMove(v, from, to)
	}
	if g.Cause == command.CauseArranged {
		if ways := startLater(v, g, a); ways != nil {
			return ways
		}
	}
	if ways := sharedWays(v, g, a); ways != nil {
		return ways
	}
	giveBack := func(why core.Reason) []command.Way {
		if _, b, err := bookings.BookingOf(v, g.About); err == nil && b.State == core.StateRequested {
			return []command.Way{{Label: "Withdraw request", Do: bookings.WithdrawBooking{Booking: b.ID}}}
		}
		return []command.Way{
			{Label: "Cancel booking", Do: bookings.CancelBooking{Booking: g.About, Side: core.SideGuest, Reason: why}},
			{Label: "Tell the volunteer", Do: volunteers.TakeBackPairing{Pairing: g.About, Reason: why}},
		}
	}
	arranged := command.Way{Label: "Mark as arranged", Do: Arrange{Arrival: a.ID, Gap: g.Kind, Nights: g.Nights}}
	switch g.Kind {
	case core.GapClosed:
		return giveBack(core.ReasonArrivalCancelled)
	case core.GapDouble, core.GapTwoDrivers:
		if g.Cause == command.CauseReplaced {
			return append(keepBooking(g, a), command.Way{Label: "Cancel the driver", Do: volunteers.TakeBackPairing{Pairing: g.About, Reason: core.ReasonAlreadyPlaced}})
		}
		return append(giveBack(core.ReasonAlreadyPlaced), keepBooking(g, a)...)
	case core.GapMisfit:
		return misfitWays(v, g, a)
	case core.GapCountedTwice:
		return []command.Way{{Label: "Mark as left on " + g.Nights.From.Long(), Do: bookings.MarkLeft{Booking: g.About, On: g.Nights.From}}}
	case core.GapAstray:
		arranged.Label = "Keep these dates"
		if _, b, err := bookings.BookingOf(v, g.About); err == nil && b.State == core.StateArrived {
			return []command.Way{bookings.CorrectionWay(b.ID), arranged}
		}
		return append(append(proposalWays(v, g, a), giveBack(core.ReasonPlansChanged)...), arranged)
	case core.GapPickup:
		ways := []command.Way{{Label: "Ask a volunteer", Do: volunteers.AskVolunteer{Arrival: a.ID, Wanted: core.OfferPickup}, Open: true}, arranged}
		if (g.Cause == command.CauseMoved || g.Cause == command.CauseGone) && g.About.IsZero() { // a taxi or a colleague
			arranged.Label = "Update pickup"
			return []command.Way{arranged, {Label: "Remove arrangement", Do: Unarrange{Arrival: a.ID, Gap: core.GapPickup}}}
		}
		if g.Cause == command.CauseMoved {
			ways = slices.Insert(ways, 0, command.Way{Label: "Ask the driver again", Do: volunteers.AskVolunteer{Arrival: a.ID, Instead: g.About}})
			ways = append(ways, command.Way{Label: "Driver can still go", Do: volunteers.StillGo{Pairing: g.About, Lands: a.Facts.At, Airport: a.Facts.Airport}})
		}
		return ways
	}
	sought := command.Gap{Nights: g.ToBook(&a.Facts)}
	ways := []command.Way{bookings.FindRoomWay("Find a room", []core.ID{a.ID}, sought.Ahead(core.DateOf(v.Now()))), arranged}
	switch g.Cause {
	case command.CauseNotCome:
		return []command.Way{
			{Label: "View arrival", Do: ChangeArrival{Arrival: a.ID}, Open: true},
			{Label: "Mark as not coming", Do: CloseArrival{Arrival: a.ID, Reason: core.ReasonArrivalCancelled}},
			arranged,
		}
	case command.CauseStaying:
		if r, b, err := bookings.BookingOf(v, g.About); err == nil && bookings.DisputeOf(b) == nil {
			on := bookings.RequestBooking{Room: r.ID, Arrivals: b.Guests(), Dates: core.Range{From: core.DateOf(v.Now()), To: b.Dates.To}}
			return append([]command.Way{{Label: "Request longer stay", Do: on}}, ways...)
		}
	case command.CauseMoved:
		return append(proposalWays(v, g, a), ways...)
	}
	return ways
}

// proposalWays suggests moving the gap's booking to the landing: the whole stay or, if that fails, only its start.
func proposalWays(v command.View, g *command.Gap, a *core.Arrival) []command.Way {
	r, b, err := bookings.BookingOf(v, g.About)
	if err != nil || b.AwaitsCalendar() || !bookings.LandTogether(v, b, a) {
		return nil
	}
	from := max(a.Facts.Wanted().From, core.DateOf(v.Now()))
	ends := []core.Date{from + core.Date(b.Dates.Nights()), b.Dates.To}
	if g.Kind == core.GapAstray { // no night is missing
		ends = []core.Date{min(b.Dates.To, ends[0])}
		if b.Dates.From > from {
			return nil
		}
	}
	for _, to := range ends {
		if slices.ContainsFunc(b.Changes, func(c core.BookingChange) bool { return c.State == core.ChangeRefused && c.Facts.Dates.From == from }) {
			break
		}
		change, label := bookings.ProposeChange{Booking: b.ID, Side: core.SideGuest, Dates: core.Range{From: from, To: to}}, "Propose new dates"
		if r.Facts.BelongsTo(b.Facts.GuestOrg) {
			change.OwnRoom, label = true, "Change the dates"
		}
		if w := (command.Way{Label: label, Do: change, Replaces: b.Dates}); w.Passes(v) {
			return []command.Way{w}
		}
	}
	return nil
}

// startLater returns the ways for a guest who has another bed for only the first nights of a booking, or else nil.
func startLater(v command.View, g *command.Gap, a *core.Arrival) (ways []command.Way) {
	_, b, err := bookings.BookingOf(v, g.About)
	if err != nil || g.Nights == b.Dates {
		return nil
	}
	if !bookings.IsSharedBy(b, a.ID) {
		later := bookings.ProposeChange{Booking: b.ID, Side: core.SideGuest, Dates: core.Range{From: g.Nights.To, To: b.Dates.To}}
		ways = []command.Way{{Label: "Propose new dates", Do: later, Replaces: b.Dates}}
	}
	ways = append(ways, command.Way{Label: "Keep these dates", Do: Arrange{Arrival: a.ID, Gap: core.GapAstray}})
	for _, w := range keepBooking(g, a) {
		w.Label = "Remove the other bed"
		ways = append(ways, w)
	}
	return ways
}

// keepBooking returns the way to drop what was arranged outside Settle instead of the booking or pickup.
func keepBooking(g *command.Gap, a *core.Arrival) []command.Way {
	if g.Cause != command.CauseArranged && g.Cause != command.CauseReplaced {
		return nil
	}
	if g.OfPickup() {
		return []command.Way{{Label: "Keep the driver", Do: Unarrange{Arrival: a.ID, Gap: core.GapPickup}}}
	}
	for _, x := range a.Arranged {
		if guests.ReplacesBed(x, g.Nights) {
			return []command.Way{{Label: "Keep the booking", Do: Unarrange{Arrival: a.ID, Gap: core.GapBed, Said: x.Said}}}
		}
	}
	if a.HomeDuring(g.Nights) == g.Nights {
		return []command.Way{{Label: "Change the moving date", Do: PlanNextHome{Arrival: a.ID, Home: a.NextHome()}, Open: true}}
	}
	return nil
}

// sharedWays returns the ways to close a gap that leave a shared booking in place for the other guests. It returns nil
// if the gap is not about a shared booking, or its usual ways affect nobody else.
func sharedWays(v command.View, g *command.Gap, a *core.Arrival) []command.Way {
	if g.About.IsZero() {
		return nil
	}
	_, b, err := bookings.BookingOf(v, g.About)
	if err != nil || !bookings.IsSharedBy(b, a.ID) {
		return nil
	}
	remove := command.Way{Label: "Remove from booking", Do: bookings.RemoveGuest{Booking: b.ID, Arrival: a.ID}}
	leftOn := func(day core.Date) command.Way {
		return command.Way{Label: "Mark as left on " + day.Long(), Do: bookings.RemoveGuest{Booking: b.ID, Arrival: a.ID, On: day}}
	}
	switch {
	case g.Kind == core.GapCountedTwice:
		return []command.Way{leftOn(g.Nights.From)}
	case g.Kind == core.GapClosed && !b.ArrivedOn.IsZero():
		remove.Label = "Mark as never stayed"
		return []command.Way{leftOn(core.DateOf(v.Now())), remove}
	case g.Kind == core.GapClosed, g.Kind == core.GapDouble:
		return append([]command.Way{remove}, keepBooking(g, a)...)
	case g.Kind == core.GapAstray && !bookings.LandTogether(v, b, a):
		return []command.Way{{Label: "Keep these dates", Do: Arrange{Arrival: a.ID, Gap: core.GapAstray}}, remove}
	}
	return nil
}

func misfitWays(v command.View, g *command.Gap, a *core.Arrival) []command.Way {
	if _, b, err := bookings.BookingOf(v, g.About); err == nil {
		another := bookings.RequestBooking{Arrivals: b.Guests(), Dates: g.Ahead(core.DateOf(v.Now())), Instead: b.ID}
		ways := []command.Way{{Label: "Find another room", Do: another, Open: true}, {Label: "Keep this room", Do: bookings.KeepRoom{Booking: b.ID}}}
		switch {
		case b.State == core.StateRequested:
			return []command.Way{{Label: "Withdraw request", Do: bookings.WithdrawBooking{Booking: b.ID}}}
		case g.Cause == command.CauseLeaving:
			dates := core.Range{From: b.Dates.From, To: max(a.ElsewhereFrom(), core.DateOf(v.Now()))}
			shorten := bookings.ProposeChange{Booking: b.ID, Side: core.SideGuest, Dates: dates}
			ways[0] = command.Way{Label: "Propose the leaving date", Do: shorten, Replaces: b.Dates}
		case g.Cause == command.CauseChanged && bookings.OverwrittenChange(b) != nil:
			again := bookings.ProposeChange{Booking: b.ID, Side: core.SideGuest, Dates: bookings.OverwrittenChange(b).Facts.Dates}
			ways = slices.Insert(ways, 0, command.Way{Label: "Propose new dates", Do: again, Replaces: b.Dates})
		case g.Cause.RulesOut() && b.ArrivedOn.IsZero():
			cancel := bookings.CancelBooking{Booking: b.ID, Side: core.SideGuest, Reason: core.ReasonPlansChanged}
			return []command.Way{bookings.FindRoomWay("Find another room", b.Guests(), another.Dates), ways[1], {Label: "Cancel booking", Do: cancel}}
		}
		return ways
	}
	o, _, err := volunteers.PairingOf(v, g.About)
	if err != nil {
		return nil
	}
	another := command.Way{Label: "Find another volunteer", Do: volunteers.AskVolunteer{Arrival: a.ID, Wanted: o.Facts.Kind}, Open: true}
	cancel := command.Way{Label: "Cancel this help", Do: volunteers.TakeBackPairing{Pairing: g.About, Reason: core.ReasonPlansChanged}}
	keep := command.Way{Label: "Keep this volunteer", Do: volunteers.KeepVolunteer{Pairing: g.About}}
	switch {
	case g.Cause == command.CauseRedirected:
		return []command.Way{{Label: "Mark as told", Do: volunteers.KeepVolunteer{Pairing: g.About, Told: true}}}
	case g.Cause == command.CauseDeclined:
		return []command.Way{another}
	case g.Cause == command.CauseTooSmall:
		return []command.Way{{Label: "Ask the driver again", Do: volunteers.AskVolunteer{Arrival: a.ID, Instead: g.About}}, cancel}
	case g.Cause == command.CauseAway && v.System().ActsFor(v.Actor(), o.Facts.Org, core.DateOf(v.Now())):
		return []command.Way{{Label: "Ask someone else", Do: volunteers.StopHelping{Pairing: g.About}}, keep}
	}
	return []command.Way{cancel, another, keep}
}
