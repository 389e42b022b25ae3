package today

import (
	"cmp"
	"fmt"
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// findStayTasks finds what an agreed stay needs around its first and last nights.
func (r *reader) findStayTasks(b booking) {
	r.findOwnAnswer(b)
	r.findStayToEnd(b)
	confirmed, from := b.State == core.StateConfirmed, b.Dates.From
	if confirmed && from < r.today && !r.stillToCome(b.ID) {
		r.addArrival(b)
	}
	if !b.ArrivedOn.IsZero() && b.LeftOn.IsZero() && b.Dates.To <= r.today && b.State != core.StateConflict && !r.staysOn(b) {
		r.addForBooking(b, command.TaskMarkLeft, startOf(b.Dates.To), func(row bookings.BookingRow) text {
			return text{
				title:  fmt.Sprintf("Did %s leave on %s?", row.AllGuests(), row.Dates.To.Long()),
				detail: fmt.Sprintf("Record when they left %s, so that their nights are counted correctly.", row.RoomTitle),
				also:   sentences(r.doubtAbout(b.Booking), r.mayHaveStayedOn(b.ID), r.depositBack(b.ID)),
			}
		})
	}
	if confirmed && b.forGuest && b.HasHome && from >= r.today-1 && from <= r.today+guests.BedAhead && !r.AddressKnown(b.ID) {
		r.addForBooking(b, command.TaskAwaitAddress, startOf(from), func(row bookings.BookingRow) text {
			return text{
				title: fmt.Sprintf("%s needs the address of %s by %s", row.Guest, row.RoomTitle, from.Long()),
				detail: cmp.Or(r.unreadableAddress(b.ID),
					cmp.Or(row.HostName, "The host")+" has been asked for the address. Phone the host if you do not get it soon."),
			}
		})
	}
	if b.Suspended && b.Host == r.me.Person && r.isBookedAhead(b) {
		r.addForBooking(b, command.TaskSeeBooking, 0, func(row bookings.BookingRow) text {
			detail := "The guest’s recruitment lead will look for another bed. Your coordinator can lift the suspension."
			if room, _ := r.Booking(b.ID); room != nil {
				detail = fmt.Sprintf("Reason: %s. %s", room.Reason.Label(), detail)
			}
			title := fmt.Sprintf("%s is suspended, but %s is booked there from %s", row.RoomTitle, row.Guest, row.WholeStay())
			return text{title: title, detail: detail}
		})
	}
}

func daysOf(b *Booking) bookings.StayDays {
	return bookings.StayDaysOfRow(&bookings.BookingRow{State: b.State, Dates: b.Dates, ArrivedOn: b.ArrivedOn, LeftOn: b.LeftOn}, b.Dues)
}

// addArrival asks about the day on which the guests probably came, once it has come. Its age counts from their first paid night.
func (r *reader) addArrival(b booking) {
	days := daysOf(b.Booking)
	if days.MovesIn > r.today {
		return
	}
	r.addForBooking(b, command.TaskMarkArrived, startOf(days.Paid.From), func(row bookings.BookingRow) text {
		guests, stay := row.AllGuests(), r.stayOf(b.Booking)
		if len(b.Dues) > 1 {
			guests = cmp.Or(r.firstToCome(b.ID), guests)
		}
		title := fmt.Sprintf("Did %s arrive on %s?", guests, days.MovesIn.Long())
		if days.MovesIn > b.Dates.To {
			title = fmt.Sprintf("Did %s stay at %s?", guests, row.RoomTitle)
		}
		return text{
			title:  title,
			detail: fmt.Sprintf("Record whether they arrived at %s. Their nights will not be counted until you do.", row.RoomTitle),
			also:   sentences(stay.First().AsAgreed(), r.doubtAbout(b.Booking)),
		}
	})
}

// firstToCome leaves out a sharer who lands later.
func (r *reader) firstToCome(booking core.ID) string {
	_, b := r.CheckedBooking(booking)
	if b == nil {
		return ""
	}
	names, _ := r.Party(b)
	return plural.And(bookings.FirstToCome(b, names))
}

const taskAgreeLeaving core.TaskKind = "agree_leaving"

// findStayToEnd rechecks the stay of a guest whose record is closed. A room that is unavailable has a gap instead.
func (r *reader) findStayToEnd(b booking) {
	if !b.forGuest || !b.GuestClosed || b.Dates.To <= r.today || b.HostLeft || b.Suspended {
		return
	}
	room, whole := r.Booking(b.ID)
	if whole == nil {
		return
	}
	objections, _ := bookings.Objections(r.View(), room, whole) // one unreadable record must not hide every task
	if !slices.ContainsFunc(objections, func(o command.Objection) bool { return o.Cause == command.CauseLeaving }) {
		return
	}
	r.addForBooking(b, taskAgreeLeaving, 0, func(row bookings.BookingRow) text {
		return text{
			title: fmt.Sprintf("Agree when %s will leave %s, and who pays", row.Guest, row.RoomTitle),
			detail: sentences(wordsOf(objections), "The stay continues until "+b.Dates.To.Long()+", with any rent that the trust has agreed to pay.",
				"Record any changes on the booking, then mark this as agreed."),
			ways: []command.Way{{Label: "Mark as agreed", Do: bookings.KeepRoom{Booking: b.ID}}},
		}
	})
}

const taskDisputed core.TaskKind = "stay_records_differ"

func (r *reader) addDispute(b booking) {
	r.addForBooking(b, taskDisputed, 0, func(row bookings.BookingRow) text {
		t := text{title: fmt.Sprintf("Check when %s stayed at %s", row.AllGuests(), row.RoomTitle)}
		if _, whole := r.Booking(b.ID); whole != nil && bookings.DisputeOf(whole) != nil {
			d := bookings.DisputeOf(whole)
			t.detail = d.Words(r.nameOf(d.By)) + " Find out what happened, then record it."
			t.ways = d.Ways
		}
		return t
	})
	r.tasks[len(r.tasks)-1].urgent = b.LeftOn.IsZero() // the guest may have no bed tonight
}

func (r *reader) mayHaveStayedOn(booking core.ID) string {
	_, b := r.Booking(booking)
	if b == nil || b.UnansweredExtension().IsZero() {
		return ""
	}
	return "Staying until " + b.UnansweredExtension().Long() + " was proposed, and no answer has reached this computer. Check first."
}

func (r *reader) isBookedAhead(b booking) bool {
	return b.State.In(core.StateConfirmed, core.StateArrived) && b.Dates.To > r.today
}

// findRightToRent finds a check that the host must make now. If every adult has one, the row only shows whether a
// check may be too early or too old, and the sealed details decide.
func (r *reader) findRightToRent(b booking) {
	if !b.forHost || !b.NeedsCheck || !b.State.In(core.StateConfirmed, core.StateArrived) {
		return
	}
	if r.inherited.checks[b.ID] { // it may have been made before Settle
		return
	}
	// Until a departure is recorded, the guest may still live there. A booking that continues the stay has its own task.
	if b.Dates.To <= r.today && r.staysOn(b) {
		return
	}
	window, due := bookings.RightToRentWindow(r.today), daysOf(b.Booking).MovesIn
	hasOwnDays := len(b.Dues) > 1 // sharers who may land apart
	if max(b.Dates.From, due) > r.today+window {
		return
	}
	if !b.OldestCheck.IsZero() || hasOwnDays {
		lasts := core.Date(28 * command.RuleOn("right_to_rent_follow_up", r.today).Number) // days, at least
		if !hasOwnDays && b.OldestCheck >= max(due-window, r.today+window-lasts) {
			return
		}
		room, whole := r.CheckedBooking(b.ID)
		if room == nil {
			return
		}
		check := bookings.RightToRentOf(room, whole, r.now)
		if due = check.DueBy; !check.Due {
			return
		}
	}
	r.addForBooking(b, command.TaskRightToRent, startOf(due), r.rightToRentText)
	// Many hosts can only make the check when the guest reaches their door.
	r.tasks[len(r.tasks)-1].allDay = b.ArrivedOn.IsZero() || due > b.ArrivedOn
}

// rightToRentHeadline says how many of the checks are past their day.
func (r *reader) rightToRentHeadline(tasks []task, checks int) string {
	late, midnight := 0, startOf(r.today)
	for i := range tasks {
		if t := &tasks[i]; t.kind == command.TaskRightToRent && t.due < midnight {
			late++
		}
	}
	if late == 0 {
		return kinds[command.TaskRightToRent].Headline(checks)
	}
	title := plural.Count(late, "right to rent check is overdue", "right to rent checks are overdue")
	if late < checks {
		title += ", and " + plural.Count(checks-late, "more is due", "more are due")
	}
	return title
}

func (r *reader) rightToRentText(row bookings.BookingRow) text {
	room, b := r.CheckedBooking(row.Booking)
	if room == nil {
		return text{title: fmt.Sprintf("Check %s’s right to rent", row.Guest)}
	}
	names, _ := r.Party(b)
	if len(names) == 0 && room.HostPerson() == r.me.Person { // the name has not reached this computer
		row.Guest = "your guest"
	}
	again := ""
	if !b.OldestCheck().IsZero() {
		again = " again"
	}
	check, adults := bookings.RightToRentOf(room, b, r.now), bookings.AdultChecks(b, r.today)
	next := slices.IndexFunc(adults, func(c bookings.AdultCheck) bool { return c.DueBy == check.DueBy })
	if next >= 0 && len(b.Dues) > 1 && len(names) == len(b.Facts.People) { // sharers can have different days
		row.Guest = b.AdultName(adults[next].Adult, names)
	}
	title := fmt.Sprintf("Check %s’s right to rent%s before %s", row.Guest, again, check.DueBy.Long())
	if b.ArrivedOn.IsZero() && check.DueBy == r.today {
		title = fmt.Sprintf("Check %s’s right to rent%s today, before they move in", row.Guest, again)
	}
	if check.Due && check.DueBy < r.today {
		title = fmt.Sprintf("Check %s’s right to rent%s now (it was due before %s)", row.Guest, again, check.DueBy.Long())
	}
	if slices.Contains(r.rows.Stopped, row.Booking) && room.HostPerson() != r.me.Person {
		return text{title: title, detail: "The host must make this check. " + command.AskBeforeContact}
	}
	if len(b.Checks) == 0 && b.Adults() == 1 {
		kept := command.RuleOn("right_to_rent_keep_record", r.today).String()
		if room.HostPerson() == r.me.Person {
			return text{title: title, detail: "You must check each adult’s right to rent. " +
				"Keep a dated copy of the evidence until " + kept + " after the stay ends."}
		}
		return text{title: title, detail: "The host must check each adult’s right to rent. " +
			"They must keep a dated copy of the evidence until " + kept + " after the stay ends."}
	}
	return text{title: title, detail: sentences(bookings.AdultNotes(b, names, r.today)...)}
}

// findBookingNews finds a booking that the other side ended or recorded nights for. A lead sees a host's cancellation
// as a gap instead, and most of a host's own news comes from findHostsNews.
func (r *reader) findBookingNews(b booking) {
	if !r.isNews(b.NewsAt) || b.Disputed && b.forGuest || slices.Contains(r.rows.Untold, b.ID) {
		return
	}
	room, whole := r.Booking(b.ID)
	if room == nil {
		return
	}
	if other, night := room.AlsoNoted(whole); other != nil {
		r.addForBooking(b, command.TaskSeeBooking, 0, func(row bookings.BookingRow) text {
			name := r.GuestName(other.ID, other.Facts.People[0])
			return text{
				title: fmt.Sprintf("%s and %s are both recorded as staying in %s on %s", row.Guest, name, row.RoomTitle, night.Long()),
				detail: fmt.Sprintf("This night is only being counted for %s. Check the dates of both stays and correct "+
					"any that are wrong.", name),
			}
		})
		return
	}
	if why := whole.NotReopened(r.now); why != "" {
		r.addForBooking(b, command.TaskSeeBooking, 0, func(row bookings.BookingRow) text {
			return text{title: fmt.Sprintf("%s’s booking for %s has not been reopened", row.Guest, row.RoomTitle), detail: why}
		})
		return
	}
	if late := whole.LateWithdrawal(); b.forGuest && r.isNews(late.At) {
		r.addLateWithdrawal(b, late)
	}
	step, noted := whole.LastSurprise()
	if room.HostPerson() == r.me.Person && r.isHostsNews(whole, step, noted) {
		return
	}
	asGuest := room.SideOf(r.sys, whole, r.me, r.today) == core.SideGuest
	if !r.isNews(step.At) || step.By == r.me.Person || asGuest && (!noted || step.By != b.Host) {
		return
	}
	r.addForBooking(b, command.TaskSeeBooking, 0, func(row bookings.BookingRow) text {
		if step == whole.GuestsChanged {
			return r.guestsChangedText(row, whole)
		}
		return text{
			title:  fmt.Sprintf("%s: %s %s", row.Guest, r.nameOf(step.By), core.StepWords(step.What)),
			detail: fmt.Sprintf("If this is wrong, open the booking for %s.", row.RoomTitle),
		}
	})
}

// addLateWithdrawal tells the guest's side, including whoever withdrew.
func (r *reader) addLateWithdrawal(b booking, step core.Step) {
	r.addForBooking(b, command.TaskSeeBooking, 0, func(row bookings.BookingRow) text {
		return text{
			title: fmt.Sprintf("%s’s booking for %s is still confirmed", row.Guest, row.RoomTitle),
			detail: fmt.Sprintf("%s tried to withdraw the request, but it had already been confirmed on another computer. "+
				"Cancel the booking if it is not needed.", cmp.Or(r.PersonName(step.By), "Someone")),
		}
	})
}

// staysOn only folds the room if the guest has a booking that starts when this one ends.
func (r *reader) staysOn(b booking) bool {
	for i := range r.rows.Bookings {
		if next := &r.rows.Bookings[i]; next.Dates.From == b.Dates.To && next.Arrival == b.Arrival {
			room, whole := r.CheckedBooking(b.ID)
			return room != nil && room.StaysOn(whole)
		}
	}
	return false
}
