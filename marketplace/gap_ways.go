package marketplace

import "slices"

// Ways returns the commands with which the user can close a gap, the best first. It omits those that would be refused.
func (g *Gap) Ways(v View, arrival ID) []Way {
	a, err := v.Arrival(arrival)
	if err != nil {
		return nil
	}
	return slices.DeleteFunc(g.candidates(v, a), func(w Way) bool { return !w.passes(v) })
}

// Ahead returns the gap's remaining nights, or tonight if all have passed.
func (g *Gap) Ahead(today Date) Range {
	return Range{max(g.Nights.From, today), max(g.Nights.To, today+1)}
}

// ToBook returns the nights for which a room is sought. For somebody with no number of nights, only the first is known
// to be missing, and a room is sought for the usual stay.
func (g *Gap) ToBook(f *ArrivalFacts) Range {
	if g.All && g.Nights == f.Wanted() {
		return f.Stay()
	}
	return g.Nights
}

func (g *Gap) candidates(v View, a *Arrival) []Way {
	if from, to := g.PlannedMove(v, a.ID); to != nil {
		return from.waysToMove(v, to)
	}
	if g.Cause == CauseArranged {
		if ways := g.startLater(v, a); ways != nil {
			return ways
		}
	}
	if ways := g.sharedWays(v, a); ways != nil {
		return ways
	}
	giveBack := func(why Reason) []Way {
		if _, b, err := bookingOf(v, g.About); err == nil && b.State == StateRequested {
			return []Way{{Label: "Withdraw request", Do: WithdrawBooking{Booking: b.ID}}}
		}
		return []Way{
			{Label: "Cancel booking", Do: CancelBooking{Booking: g.About, Side: SideGuest, Reason: why}},
			{Label: "Tell the volunteer", Do: TakeBackPairing{Pairing: g.About, Reason: why}},
		}
	}
	arranged := Way{Label: "Mark as arranged", Do: Arrange{Arrival: a.ID, Gap: g.Kind, Nights: g.Nights}}
	switch g.Kind {
	case GapClosed:
		return giveBack(ReasonArrivalCancelled)
	case GapDouble, GapTwoDrivers:
		if g.Cause == CauseReplaced {
			return append(g.keepBooking(a), Way{Label: "Cancel the driver", Do: TakeBackPairing{Pairing: g.About, Reason: ReasonAlreadyPlaced}})
		}
		return append(giveBack(ReasonAlreadyPlaced), g.keepBooking(a)...)
	case GapMisfit:
		return g.misfitWays(v, a)
	case GapCountedTwice:
		return []Way{{Label: "Mark as left on " + g.Nights.From.Long(), Do: MarkLeft{Booking: g.About, On: g.Nights.From}}}
	case GapAstray:
		arranged.Label = "Keep these dates"
		if _, b, err := bookingOf(v, g.About); err == nil && b.State == StateArrived {
			return []Way{CorrectionWay(b.ID), arranged}
		}
		return append(append(g.proposal(v, a), giveBack(ReasonPlansChanged)...), arranged)
	case GapPickup:
		ways := []Way{{Label: "Ask a volunteer", Do: AskVolunteer{Arrival: a.ID, Wanted: OfferPickup}, Open: true}, arranged}
		if (g.Cause == CauseMoved || g.Cause == CauseGone) && g.About.IsZero() { // a taxi or a colleague
			arranged.Label = "Update pickup"
			return []Way{arranged, {Label: "Remove arrangement", Do: Unarrange{Arrival: a.ID, Gap: GapPickup}}}
		}
		if g.Cause == CauseMoved {
			ways = slices.Insert(ways, 0, Way{Label: "Ask the driver again", Do: AskVolunteer{Arrival: a.ID, Instead: g.About}})
			ways = append(ways, Way{Label: "Driver can still go", Do: StillGo{Pairing: g.About, Lands: a.Facts.At, Airport: a.Facts.Airport}})
		}
		return ways
	}
	sought := Gap{Nights: g.ToBook(&a.Facts)}
	ways := []Way{findRoom("Find a room", []ID{a.ID}, sought.Ahead(DateOf(v.Now()))), arranged}
	switch g.Cause {
	case CauseNotCome:
		return []Way{
			{Label: "View arrival", Do: ChangeArrival{Arrival: a.ID}, Open: true},
			{Label: "Mark as not coming", Do: CloseArrival{Arrival: a.ID, Reason: ReasonArrivalCancelled}},
			arranged,
		}
	case CauseStaying:
		if r, b, err := bookingOf(v, g.About); err == nil && b.Dispute() == nil {
			on := RequestBooking{Room: r.ID, Arrivals: b.Guests(), Dates: Range{DateOf(v.Now()), b.Dates.To}}
			return append([]Way{{Label: "Request longer stay", Do: on}}, ways...)
		}
	case CauseMoved:
		return append(g.proposal(v, a), ways...)
	}
	return ways
}

func findRoom(label string, people []ID, dates Range) Way {
	return Way{Label: label, Do: RequestBooking{Arrivals: people, Dates: dates}, Open: true}
}

// proposal suggests moving the gap's booking to the landing: the whole stay or, if that fails, only its start.
func (g *Gap) proposal(v View, a *Arrival) []Way {
	r, b, err := bookingOf(v, g.About)
	if err != nil || b.AwaitsCalendar() || !b.landTogether(v, a) {
		return nil
	}
	from := max(a.Facts.Wanted().From, DateOf(v.Now()))
	ends := []Date{from + Date(b.Dates.Nights()), b.Dates.To}
	if g.Kind == GapAstray { // no night is missing
		ends = []Date{min(b.Dates.To, ends[0])}
		if b.Dates.From > from {
			return nil
		}
	}
	for _, to := range ends {
		if slices.ContainsFunc(b.Changes, func(c BookingChange) bool { return c.State == ChangeRefused && c.Facts.Dates.From == from }) {
			break
		}
		change, label := ProposeChange{Booking: b.ID, Side: SideGuest, Dates: Range{from, to}}, "Propose new dates"
		if r.Facts.BelongsTo(b.Facts.GuestOrg) {
			change.OwnRoom, label = true, "Change the dates"
		}
		if w := (Way{Label: label, Do: change, Replaces: b.Dates}); w.passes(v) {
			return []Way{w}
		}
	}
	return nil
}
