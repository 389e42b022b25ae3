package today

import (
	"cmp"
	"fmt"
	"slices"

	"settle.example/settle/assets"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

// gapText describes the first gap and how to close it, and mentions the others.
func (r *reader) gapText(arrival core.ID, gaps []command.Gap) text {
	a, g := r.ArrivalRow(arrival), gaps[0]
	var b bookings.BookingRow
	if !g.About.IsZero() && g.Kind != core.GapPickup {
		b = r.BookingRow(g.About)
	}
	b.RoomTitle = quoted(cmp.Or(b.RoomTitle, "Room"))
	t := text{ways: arrivals.GapWays(r.View(), &g, arrival)}
	switch g.Kind {
	case core.GapPickup:
		t.title, t.detail = r.describePickupGap(&t, &a, g)
	case core.GapMisfit:
		t.title, t.detail = r.describeMisfit(&a, g)
	case core.GapDouble:
		t.title = fmt.Sprintf("%s has 2 rooms booked from %s", a.Name, g.Nights)
		t.detail = fmt.Sprintf("Cancel either the booking for %s or the other booking.", b.RoomTitle)
		if g.Cause == command.CauseArranged {
			t.title = fmt.Sprintf("%s has a bed outside Settle, but %s is still booked for them", a.Name, b.RoomTitle)
			t.detail = "Cancel the booking if they no longer need the room."
		}
		if g.Cause == command.CauseArranged && g.Nights.To < b.Dates.To {
			t.detail = fmt.Sprintf("The host expects them on %s, but they have the other bed until %s. Tell the host when they will come.",
				b.Dates.From.Long(), g.Nights.To.Long())
		}
	case core.GapTwoDrivers:
		t.title = fmt.Sprintf("A second driver is expecting %s at the airport", a.Name)
		t.detail = "Another driver is already meeting them. Tell " + r.driverOf(g.About) + " that the pickup is no longer needed."
		if g.Cause == command.CauseArranged {
			t.title = fmt.Sprintf("%s has other transport, but a volunteer is still expecting to collect them", a.Name)
			t.detail = "Their travel from the airport has been arranged outside Settle. Tell the volunteer not to collect them."
		}
		if g.Cause == command.CauseReplaced {
			t.title = fmt.Sprintf("A volunteer is now collecting %s, so cancel the earlier pickup", a.Name)
			t.detail = "Phone " + whoCollects(&a) + " to say that they are no longer needed. Then select “Keep the driver”."
		}
		if g.Cause == command.CauseReplaced && a.Personal.MakesOwnWay() {
			t.detail = "They were going to make their own way. Tell them about the volunteer. Then select “Keep the driver”."
		}
	case core.GapCountedTwice:
		t.title = fmt.Sprintf("%s is recorded as staying in 2 rooms from %s", a.Name, g.Nights)
		t.detail = fmt.Sprintf("Record when they left %s, or correct the dates of the other stay. "+
			"Otherwise, the same nights will be counted twice.", b.RoomTitle)
	case core.GapClosed:
		t.title = fmt.Sprintf("%s is not coming, but %s is still held for them from %s", a.Name, b.RoomTitle, b.WholeStay())
		t.detail = "Cancel the booking so that someone else can have the room."
		if b.State == core.StateRequested {
			t.title = fmt.Sprintf("%s is not coming, but the request for %s is still open", a.Name, b.RoomTitle)
			t.detail = "Withdraw the request so that the host does not hold the room."
		}
		if b.Booking.IsZero() {
			t.title, t.detail = a.Name+" is not coming, but a volunteer is still expecting them", "Tell the volunteer that they are no longer needed."
		}
		if !a.JoinedTo.IsZero() {
			t.title = a.Name + " has a duplicate record with a booking or volunteer request on it"
			t.detail = "The duplicate has been merged with the main record for " + r.ArrivalName(a.JoinedTo) +
				". Cancel that booking or request, then send a new request from the main record."
		}
	default:
		if call := r.openCallFor(&a, g.Nights); call != nil {
			t = r.callText(&a, call, g.Nights)
		} else {
			t.title, t.detail = r.describeBedGap(&t, &a, g, &b)
		}
	}
	r.describeShared(&t, &a, g, &b)
	r.sites[arrival] = a.Site
	if a.Traceable && g.Kind == core.GapBed {
		t.why = whyByPhone
		if len(t.ways) > 0 && asksForRoom(t.ways[0]) {
			t.detail = arrangeByPhone
		}
		t.ways = slices.DeleteFunc(t.ways, asksForRoom)
	}
	if from, to := bookings.PlannedMove(r.View(), &g, arrival); to != nil {
		t.title, t.detail = r.describeMove(&a, from, to, t.ways)
	} else if len(t.ways) == 0 {
		t.detail += " You cannot do this yourself. The recruitment leads who made the arrangement have also been asked to " +
			"deal with it."
	}
	if g.Kind == core.GapBed {
		t.detail = sentences(t.detail, r.endedByStoppedLead(arrival, g.Nights))
	}
	for _, other := range gaps[1:] {
		r.mentionGap(&t, &a, other)
	}
	return t
}

func (r *reader) describeMove(a *guests.ArrivalRow, from, to *core.Booking, ways []command.Way) (title, detail string) {
	old, next := quoted(r.BookingRow(from.ID).RoomTitle), quoted(r.BookingRow(to.ID).RoomTitle)
	title = fmt.Sprintf("%s is moving from %s to %s on %s", a.Name, old, next, to.Dates.From.Long())
	switch held := fmt.Sprintf("%s is still booked until %s. ", old, from.Dates.To.Long()); {
	case !r.mayActFor(from.Facts.GuestOrg):
		return title, held + r.askToEnd(from)
	case firstWayIs[bookings.CancelBooking](ways):
		return title, held + "They do not arrive until " + a.At.Date().Long() + ", so cancel that booking."
	case to.Dates.From <= max(from.Dates.From, r.today):
		return title, held + "Record the move so that the room is no longer held for them."
	default:
		return title, held + "Agree the leaving date with its host, or record the move on the day."
	}
}

// askToEnd is for the lead of a guest whose booking was made by her previous trust.
func (r *reader) askToEnd(b *core.Booking) string {
	return fmt.Sprintf("%s made that booking, so ask a lead there or a coordinator to end it.", r.OrgName(b.Facts.GuestOrg))
}

func (r *reader) mentionGap(t *text, a *guests.ArrivalRow, g command.Gap) {
	switch noPickup := "They also need a pickup from " + airportName(a.Airport) + "."; {
	case g.Kind == core.GapBed:
		t.also = sentences(t.also, fmt.Sprintf("They also need a bed from %s.", g.Ahead(r.today)))
	case g.Kind == core.GapMisfit:
		title, _ := r.describeMisfit(a, g)
		t.detail = sentences(t.detail, title+".")
	case g.Kind == core.GapAstray:
		if b := r.BookingRow(g.About); !b.ArrivedOn.IsZero() && b.People < 2 {
			t.also = sentences(t.also, "Their stay is recorded from "+b.ArrivedOn.Long()+", so rent is being counted.")
			t.ways = append(t.ways, bookings.CorrectionWay(g.About))
		}
	case g.Kind != core.GapPickup:
	case g.Cause == command.CauseNone:
		t.also = sentences(t.also, noPickup)
	case g.Cause == command.CauseMoved && g.About.IsZero():
		t.detail = sentences(t.detail, phoneTheTaxi(a))
	case g.Cause == command.CauseMoved:
		t.detail += " The driver collecting them has out-of-date arrival details."
	default:
		t.detail = sentences(t.detail, noPickup)
	}
	if g.Kind == core.GapTwoDrivers || g.Kind == core.GapMisfit || g.Kind == core.GapPickup && g.Cause != command.CauseNone {
		if ways := arrivals.GapWays(r.View(), &g, a.Arrival); len(ways) > 0 {
			t.ways = append(t.ways, ways[0])
		}
	}
}

func (r *reader) driverOf(pairing core.ID) (name string) {
	for _, p := range r.rows.Pairings {
		if p.ID == pairing {
			name = r.PersonName(p.Volunteer)
		}
	}
	return cmp.Or(name, "the second driver")
}

// firstWayIs reports whether the first way is a command of type C that needs no more input.
func firstWayIs[C command.Command](ways []command.Way) bool {
	if len(ways) == 0 || ways[0].Open {
		return false
	}
	_, ok := ways[0].Do.(C)
	return ok
}

func airportName(code string) string {
	if ref, err := assets.Builtin(); err == nil {
		if airport, known := ref.Airport(code); known {
			return airport.Name
		}
	}
	return cmp.Or(code, "the airport")
}

// atTime returns " at 17:20". It is empty if the time is not known.
func atTime(at core.Instant) string {
	if core.MayLackTime(at) {
		return ""
	}
	return at.Time().In(core.London).Format(" at 15:04")
}

// whoArrivesWhen returns "Ada Obi arrives today at 17:20".
func (r *reader) whoArrivesWhen(a *guests.ArrivalRow) string {
	switch on := a.At.Date(); {
	case on < r.today:
		return a.Name + " was due to arrive on " + on.Long()
	case on == r.today:
		return a.Name + " arrives today" + atTime(a.At)
	case guests.NightOf(a.At) == r.today:
		return a.Name + " arrives tonight" + atTime(a.At)
	case on == r.today+1:
		return a.Name + " arrives tomorrow"
	default:
		return a.Name + " arrives on " + on.Long()
	}
}

// sayWhen is whoArrivesWhen for the title of t, so that the detail will not repeat it.
func (r *reader) sayWhen(t *text, a *guests.ArrivalRow) string {
	t.saysWhen = true
	return r.whoArrivesWhen(a)
}

// describeBedGap describes nights without a bed. b is the booking that should have covered them.
func (r *reader) describeBedGap(t *text, a *guests.ArrivalRow, g command.Gap, b *bookings.BookingRow) (title, detail string) {
	nights, room := g.Ahead(r.today), b.RoomTitle
	title = fmt.Sprintf("%s needs another bed from %s", a.Name, nights)
	next := "Find a room."
	if r.isReopening(b) {
		return fmt.Sprintf("%s’s nights from %s are not held yet", a.Name, nights),
			fmt.Sprintf("Their booking for %s is waiting to reopen. Check with the host before you look for another room.", room)
	}
	switch g.Cause {
	case command.CauseCancelled:
		detail = fmt.Sprintf("The host of %s has cancelled.", room)
	case command.CauseSuspended:
		detail = fmt.Sprintf("They are booked into %s, which is suspended.", room)
	case command.CauseGone:
		detail = fmt.Sprintf("The host of %s is no longer a member.", room)
	case command.CauseLapsed:
		detail = fmt.Sprintf("The booking for %s was not confirmed in time. If the host’s answer reached you late, ask them again.", room)
	case command.CauseStaying:
		if _, whole := r.Booking(g.About); whole != nil && bookings.DisputeOf(whole) != nil {
			return a.Name + " may have no bed", fmt.Sprintf("Their booking for %s has ended. Check where they are staying.", room)
		}
		if b.State == core.StateRequested {
			return fmt.Sprintf("%s is staying in %s, but the remaining nights are not booked yet", a.Name, room),
				"The host has a request for them. Confirm the booking when it has been accepted."
		}
		return fmt.Sprintf("%s is staying in %s, but the booking has ended", a.Name, room),
			"Send the host a new request for the remaining nights."
	case command.CauseLeft:
		title = fmt.Sprintf("%s has no bed from %s", a.Name, nights)
		detail = fmt.Sprintf("They left %s early, on %s.", room, r.leftOn(b, a.Arrival).Long())
	case command.CauseNotCome:
		return fmt.Sprintf("%s did not arrive on %s", a.Name, b.Dates.From.Long()),
			"Check that they are safe. Then enter their new arrival date, or record that they are not coming."
	case command.CauseMoved:
		title = fmt.Sprintf("%s, but their bed is booked from %s", r.sayWhen(t, a), b.WholeStay())
		if a.At.Date() == b.Dates.From && g.Nights.From < b.Dates.From {
			title = fmt.Sprintf("%s lands%s on %s, so they need a bed for the night before", a.Name, atTime(a.At), a.At.Date().Long())
		}
		switch listing, whole := r.Booking(b.Booking); {
		case g.Kind == core.GapAstray && !b.ArrivedOn.IsZero():
			title = fmt.Sprintf("%s, but their stay is recorded from %s", r.sayWhen(t, a), b.ArrivedOn.Long())
			return title, fmt.Sprintf("Rent is being counted for %s. If they had not moved in by then, correct the booking.", room)
		case whole != nil && whole.AwaitsCalendar():
			return title, "New dates have been agreed, but the nights are not held yet. " + r.reachKeeper(t, listing)
		case whole != nil && whole.OutdatedChange(a.At, r.now) != nil:
			return title, fmt.Sprintf("The dates proposed for %s do not fit either. Withdraw that change on the booking, then propose new dates.", room)
		case b.HasChange:
			return title, fmt.Sprintf("New dates have been proposed for %s. If the new dates are declined, find another room.", room)
		case firstWayIs[bookings.ProposeChange](t.ways) && t.ways[0].Do.(bookings.ProposeChange).OwnRoom:
			return title, fmt.Sprintf("Change the dates for %s, or find another room.", room)
		case firstWayIs[bookings.ProposeChange](t.ways):
			return title, fmt.Sprintf("Propose the new dates to the host of %s, or find another room.", room)
		case g.Kind == core.GapAstray && whole != nil && len(whole.Changes) > 0 && whole.Changes[len(whole.Changes)-1].State == core.ChangeRefused:
			return title, fmt.Sprintf("The new dates for %s were not agreed. Keep these dates if the host should be paid for the empty nights.", room)
		case g.Kind == core.GapAstray:
			return title, fmt.Sprintf("Check the dates. If they are wrong, cancel the booking for %s.", room)
		}
		detail = room + " is not available for the new dates."
		if b.People > 1 {
			detail = "They share " + room + ", so changing its dates would affect the other guests."
		}
	default:
		title = fmt.Sprintf("%s has no bed from %s", a.Name, nights)
		if g.All {
			title = r.sayWhen(t, a) + " and has no bed"
		}
		if g.Cause == command.CauseDeclined {
			detail = fmt.Sprintf("The host of %s has declined.", room)
			if _, whole := r.Booking(g.About); whole != nil && whole.Clashed() {
				detail = fmt.Sprintf("The request for %s was accepted, but the nights had already been taken on another computer.", room)
			}
		}
		if g.Cause == command.CauseHomeLost {
			detail = "They are looking for a home again."
		}
		if g.All && a.Nights > 1 {
			next = fmt.Sprintf("Find a room for %s.", plural.Of(nights.Nights(), "night"))
		}
	}
	overtaken := slices.ContainsFunc(r.rows.Bookings, func(x Booking) bool { return x.ID == a.Booking && x.Overtaken })
	if a.BedState == core.StateRequested && !a.Booking.IsZero() && !overtaken {
		next = r.describeWait(t, a, nights)
	}
	return title, sentences(detail, next)
}

// describeWait says what an open request is waiting for, and what would still be wrong if the host accepted it.
func (r *reader) describeWait(t *text, a *guests.ArrivalRow, needed core.Range) string {
	words := fmt.Sprintf("The host of %s has not answered yet.", quoted(a.BedTitle))
	room, b := r.Booking(a.Booking)
	if room == nil {
		return words
	}
	if !b.Consent.IsZero() || !b.Claim.IsZero() {
		words = fmt.Sprintf("The host of %s has agreed, but the nights are not held yet. %s", quoted(a.BedTitle), r.reachKeeper(t, room))
	}
	if first := max(b.Dates.From, r.today); first != needed.From && first != guests.NightOf(a.At) {
		words += fmt.Sprintf(" The request is for different dates (%s).", b.Dates)
	}
	if c, err := command.RoomClearance(r.View(), room); err == nil && c.Barred() && !c.Stopped {
		words = sentences(words, c.Unapproved+" You cannot confirm the booking until the checks are recorded.")
	}
	return words
}

// reachKeeper says how to get a host's answer to the computer that manages the room's calendar.
func (r *reader) reachKeeper(t *text, room *core.Room) string {
	cover := rooms.CoverWay(r.View(), room)
	if cover.Do != nil {
		t.ways = slices.Insert(t.ways, 0, cover)
	}
	if cover.Say != "" {
		return cover.Say
	}
	keeper := r.Keeper(room)
	if keeper.Revoked {
		return "Ask your Settle registrar (who manages access) to take over the room’s calendar."
	}
	owner := cmp.Or(keeper.Person, "whoever manages its calendar")
	return r.advice("Ask "+owner+" to open Settle.", "Send "+owner+" a transfer file, and import one back.")
}

func (r *reader) isReopening(row *bookings.BookingRow) bool {
	if !row.State.In(core.StateEndedEarly, core.StateNoShow) {
		return false
	}
	room, b := r.Booking(row.Booking)
	if room == nil {
		return false
	}
	_, until := b.Reopening()
	return r.now <= until
}

func (r *reader) describePickupGap(t *text, a *guests.ArrivalRow, g command.Gap) (title, detail string) {
	lands := fmt.Sprintf("They land at %s on %s. ", airportName(a.Airport), a.At.Date().Long()+atTime(a.At))
	switch g.Cause {
	case command.CauseMoved:
		if name, _ := a.Personal.Collector(); name != "" && !g.Expected.IsZero() {
			return fmt.Sprintf("Tell %s that the flight for %s has changed", name, a.Name),
				"The pickup was arranged for " + g.Expected.Long() + ". " + lands + phoneTheTaxi(a)
		}
		if g.About.IsZero() {
			return "The pickup for " + a.Name + " was arranged for a different flight", lands + phoneTheTaxi(a)
		}
		title = fmt.Sprintf("The driver collecting %s has out-of-date arrival details", a.Name)
		if firstWayIs[volunteers.AskVolunteer](t.ways) {
			return title, lands + "Check that the driver can still come, or ask another volunteer."
		}
	case command.CauseGone, command.CauseCancelled:
		if g.About.IsZero() {
			return fmt.Sprintf("%s was to meet %s, but is no longer available", a.Personal.MetBy, a.Name),
				lands + "Record who will meet them instead, or remove the arrangement and ask a volunteer."
		}
		title = fmt.Sprintf("The driver for %s can no longer come", a.Name)
	default:
		return r.sayWhen(t, a) + " and has no pickup", lands + "Ask a volunteer to meet them, or arrange a taxi."
	}
	return title, lands + "Ask another volunteer."
}

func phoneTheTaxi(a *guests.ArrivalRow) string {
	if a.Personal.MakesOwnWay() {
		return "Check that they can still make their own way. Then record the pickup again."
	}
	return "Phone " + whoCollects(a) + " with the new flight. Then record the pickup again."
}

// whoCollects names the taxi firm or colleague, with their number.
func whoCollects(a *guests.ArrivalRow) string {
	name, number := a.Personal.Collector()
	firm := cmp.Or(name, "the taxi firm, or whoever is collecting them,")
	if number != "" {
		firm += " on " + number
	}
	return firm
}

// landingText describes someone who lands today and has no urgent task.
func (r *reader) landingText(arrival core.ID) text {
	a := r.ArrivalRow(arrival)
	t := text{title: r.whoArrivesWhen(&a), saysWhen: true}
	switch {
	case a.BedGap.Cause == command.CauseUnavailable:
		t.detail = "Their room is not available."
	case a.BedState.In(core.StateConfirmed, core.StateArrived):
		t.detail = fmt.Sprintf("They are booked into %s.", quoted(a.BedTitle))
	case a.BedState == core.StateAccepted:
		t.detail = fmt.Sprintf("The booking for %s has not been confirmed yet.", quoted(a.BedTitle))
	case a.OwnHome:
		t.detail = "They have their own home."
	case a.BedArranged:
		t.detail = "Their bed was arranged outside Settle."
	}
	if a.PickupGap.Kind == core.GapPickup {
		t.detail = sentences(t.detail, "No pickup has been arranged.")
	}
	return t
}

// BrokenPlan tells the person who has just caused a gap what it means and who will deal with it.
func BrokenPlan(src Source, arrival core.ID, g command.Gap) command.BrokenPlan {
	r := newReader(src, nil)
	name, from, org := r.GuestName(g.About, arrival), r.BookingRow(g.About).WholeStay().From, r.ArrivalRow(arrival).Org
	var what string
	switch {
	case g.Cause == command.CauseArranged && g.OfPickup():
		what = fmt.Sprintf("A volunteer is still expecting to collect %s.", name)
	case g.Cause == command.CauseArranged:
		what = fmt.Sprintf("A room is still booked for %s on these nights.", name)
	case g.Kind == core.GapPickup:
		what = fmt.Sprintf("The pickup for %s needs to be rearranged.", name)
	case g.Cause == command.CauseStaying && r.BookingRow(g.About).State == core.StateRequested:
		what = fmt.Sprintf("The remaining nights for %s are not booked until the request has been accepted.", name)
	case g.Cause == command.CauseStaying:
		what = fmt.Sprintf("The booking for %s had already ended, so they need a new booking for the remaining nights.", name)
	case g.Cause == command.CauseNotCome:
		what = name + " did not arrive."
	case g.Cause == command.CauseHomeLost:
		what = fmt.Sprintf("%s now needs a bed from %s.", name, g.Ahead(r.today))
	case g.Cause == command.CauseMoved:
		what = fmt.Sprintf("The booking for %s starts on %s, which does not match their arrival date.", name, from.Long())
	default:
		what = name + " now needs another bed."
	}
	who := fmt.Sprintf("The leads at %s will see a reminder.", r.OrgName(org))
	if r.responsibleFor(org) {
		who = "You will see a reminder on Home."
	}
	return command.BrokenPlan{Arrival: arrival, Gap: g, Sentence: sentences(what, who)}
}
