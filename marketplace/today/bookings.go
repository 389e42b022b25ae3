package today

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// booking is a booking with the sides that the reader acts for.
type booking struct {
	*Booking
	forHost, forGuest bool
}

func (r *reader) findBookingTasks() {
	together := task{kind: bookings.TaskConfirmCalls}
	accepted := 0
	for i := range r.rows.Bookings {
		b := booking{Booking: &r.rows.Bookings[i]}
		b.forHost, b.forGuest = r.sidesOf(b.Host, b.HostOrg, b.GuestOrg)
		if !b.LeftOn.IsZero() && slices.Contains(r.rows.Untold, b.ID) { // any task would show that the stay has ended
			continue
		}
		r.findPendingDates(b)
		r.findUnreleased(b)
		if !b.forHost && !b.forGuest {
			continue
		}
		if b.Disputed && b.forGuest {
			r.addDispute(b)
		}
		r.findNextAnswer(b)
		r.findChanges(b)
		r.findStayTasks(b)
		r.findRightToRent(b)
		if i < latestNews || r.every {
			r.findBookingNews(b)
		} else if r.isNews(b.NewsAt) {
			r.olderNews = true
		}
		if b.forGuest && b.InCall && b.State == core.StateAccepted && b.Deadline >= r.now && !r.isDisplaced(b.ID) {
			accepted, together.due = accepted+1, min(cmp.Or(together.due, b.Deadline), b.Deadline)
		}
	}
	if accepted > fewAcceptances {
		r.addWorded(together, text{
			title:  fmt.Sprintf("Hosts have accepted %d room requests for your cohort", accepted),
			detail: "You can confirm these bookings all at once. Rooms that are not confirmed in time may be released.",
		})
	}
}

// latestNews limits the bookings that a summary searches for news, because each takes the whole history of its room.
const latestNews = 50

// fewAcceptances is the most bookings of a cohort that a lead is left to confirm one by one.
const fewAcceptances = 3

// bookingText words a task from the booking's row, whose RoomTitle is in quotation marks.
type bookingText func(bookings.BookingRow) text

func (r *reader) addForBooking(b booking, kind core.TaskKind, due core.Instant, words bookingText) {
	own := kind == command.TaskAnswerRequest && b.Host == r.me.Person
	r.add(task{kind: kind, about: b.ID, arrival: b.Arrival, due: due, own: own, booking: b.Booking}, func() text {
		row := r.BookingRow(b.ID)
		row.RoomTitle = quoted(row.RoomTitle)
		return words(row)
	})
}

// findNextAnswer finds the answer that a booking needs before it is agreed.
func (r *reader) findNextAnswer(b booking) {
	switch inTime := b.Deadline >= r.now; {
	case slices.ContainsFunc(r.rows.Twins, func(t Twin) bool { return t.SameBed && t.Booking == b.ID }): // see findTwins
	case b.Overtaken && inTime:
		r.addOvertaken(b)
	case b.State == core.StateRequested && inTime && b.forHost && !slices.Contains(r.rows.Stopped, b.ID):
		r.addForBooking(b, command.TaskAnswerRequest, b.Deadline, func(row bookings.BookingRow) text {
			return r.requestText(b, row)
		})
	case b.State == core.StateAccepted && inTime && b.forGuest && !b.Suspended && !b.HostLeft && !r.isDisplaced(b.ID):
		r.addConfirm(b)
	case b.State == core.StateAccepted && !inTime && b.forHost && b.Held && !r.rows.Delivery.IsCatchingUp:
		r.addForBooking(b, command.TaskReleaseNights, b.Deadline, func(row bookings.BookingRow) text {
			return text{
				title:  fmt.Sprintf("The booking for %s was not confirmed in time", row.Guest),
				detail: fmt.Sprintf("%s is still being held from %s. Release the nights or contact the guest’s recruitment lead.", row.RoomTitle, row.Dates),
			}
		})
	case b.State == core.StateConflict:
		r.addForBooking(b, command.TaskConflict, startOf(b.Dates.From), func(row bookings.BookingRow) text {
			if !b.ArrivedOn.IsZero() { // perhaps only as planned, while the host was releasing the nights
				return text{
					title:  fmt.Sprintf("%s is no longer held, so %s may need another room", row.RoomTitle, row.Guest),
					detail: "Check where they are staying. Then cancel this booking, and request any nights that they still need.",
				}
			}
			return text{
				title: fmt.Sprintf("%s is double-booked, so %s needs another room", row.RoomTitle, row.Guest),
				detail: fmt.Sprintf("This booking was confirmed in time, but someone else had already booked the room for "+
					"some or all of the nights (%s). Find another room now.", row.Dates),
			}
		})
	}
}

const taskOvertaken core.TaskKind = "request_overtaken"

func (r *reader) addOvertaken(b booking) {
	r.addForBooking(b, taskOvertaken, b.Deadline, func(row bookings.BookingRow) text {
		t := text{
			title:  fmt.Sprintf("The room request for %s cannot be accepted", row.Guest),
			detail: fmt.Sprintf("Someone else has booked or reserved %s for some or all of the nights from %s.", row.RoomTitle, row.Dates),
		}
		if !b.forGuest {
			decline := bookings.DeclineBooking{Booking: b.ID, Reason: core.ReasonDatesNoLongerFree}
			t.ways = []command.Way{{Label: "Decline", Do: decline}}
			return t
		}
		_, _, find := r.expiredBooking(ExpiredRequest{ID: b.ID})
		t.ways = []command.Way{find, {Label: "Withdraw request", Do: bookings.WithdrawBooking{Booking: b.ID}}}
		return t
	})
}

func (r *reader) requestText(b booking, row bookings.BookingRow) text {
	room, which, standIn := row.RoomTitle, "", ""
	if b.Host == r.me.Person {
		room, which = "your room", fmt.Sprintf("The request is for %s.", row.RoomTitle)
		which = sentences(which, r.leadsNote(row))
	} else if row.HostName != "" {
		standIn = r.askTheHost(row)
	}
	// The deadline of a call's request is far off, so the host is told when their turn ends.
	by := "Other hosts may also have been asked. You can still accept if the guest has not found a bed."
	if row.TurnEnds.IsZero() {
		by = fmt.Sprintf("Accept or decline by %s, or the request will expire.", deadlineWords(b.Deadline))
	} else if row.TurnEnds > r.now {
		by = fmt.Sprintf("Accept or decline by %s. After that, another host may also be asked.", deadlineWords(row.TurnEnds))
	}
	rival := r.rivalNote(b.ID)
	t := text{
		title:  fmt.Sprintf("%s would like to stay in %s from %s", row.Guest, room, row.WholeStay()),
		detail: sentences(which, r.whoPays(b.ID), by, standIn, rival),
	}
	if b.Host != r.me.Person {
		t.short.Title = fmt.Sprintf("Can %s stay in %s?", row.Guest, room)
		if standIn != "" {
			t.short.Title = fmt.Sprintf("Ask %s whether %s can stay", row.HostName, row.Guest)
		}
		t.short.Detail = sentences(row.WholeStay().String()+".", answerBy(row.AnswerBy(r.now)), rival)
	}
	return t
}

func answerBy(deadline core.Instant) string {
	return "Answer by " + deadline.Date().Long() + "."
}

// rivalNote says if accepting a request would rule out another.
func (r *reader) rivalNote(request core.ID) string {
	room, b := r.Booking(request)
	if b == nil {
		return ""
	}
	placement := bookings.Placement{Room: room, Party: bookings.Party{Arrivals: b.Guests()}, Nights: b.Dates, Now: r.now}
	if placement.Check(rooms.AskedByOthers) == 0 {
		return ""
	}
	return "The dates clash with another request for this room."
}

// leadsNote is empty for a call's request, whose note Settle writes.
func (r *reader) leadsNote(row bookings.BookingRow) string {
	room, b := r.Booking(row.Booking)
	if room == nil || !row.TurnEnds.IsZero() {
		return ""
	}
	sent, err := r.View().Opened(b.NamesIn())
	if err != nil || sent[core.FieldNote] == "" {
		return ""
	}
	return "Note from the recruitment lead: " + quoted(sent[core.FieldNote])
}

func (r *reader) addConfirm(b booking) {
	due := b.Deadline
	if due.Date() > b.Dates.To { // only then is it worth folding the room
		if _, whole := r.Booking(b.ID); whole != nil {
			due = bookings.ConfirmDue(whole)
		}
	}
	r.addForBooking(b, command.TaskConfirmBooking, due, func(row bookings.BookingRow) text { return r.confirmText(b, row, due) })
}

func (r *reader) confirmText(b booking, row bookings.BookingRow, due core.Instant) text {
	detail := fmt.Sprintf("Confirm the booking by %s to keep %s.", deadlineWords(due), row.RoomTitle)
	cautions, _ := r.beforeConfirming(b.ID, caution.Read)
	detail = sentences(detail, cautions)
	host := cmp.Or(row.HostName, "The host")
	t := text{title: fmt.Sprintf("%s has accepted the request for %s to stay from %s", host, row.Guest, row.Dates), detail: detail}
	t.short.Title = fmt.Sprintf("%s has accepted the request for %s", host, row.Guest)
	t.short.Detail = sentences("Confirm the booking by "+deadlineWords(due)+".", cautions)
	return t
}

// findChanges finds the earliest open proposal from the other side.
func (r *reader) findChanges(b booking) {
	if len(b.Changes) == 0 {
		return
	}
	isOpen := b.State.In(core.StateAccepted, core.StateConfirmed, core.StateArrived)
	toAnswer := map[core.Side]bool{core.SideGuest: b.forHost, core.SideHost: b.forGuest}
	for _, c := range b.Changes {
		if toAnswer[c.By] && !c.RentFrom.IsZero() {
			toAnswer[c.By] = false
			r.addCorrectedRent(b, c)
		}
		if !isOpen || !toAnswer[c.By] || c.Dates == b.Dates && c.Week == r.BookingRow(b.ID).Week { // or the same change has been made
			continue
		}
		toAnswer[c.By] = false
		r.addForBooking(b, command.TaskAnswerChange, c.Deadline, func(row bookings.BookingRow) text {
			var proposed []string
			var also string
			if c.Dates != row.Dates {
				proposed = append(proposed, c.Dates.String())
			}
			if c.Week != row.Week {
				proposed = append(proposed, c.Week.Week())
				also = newRentAdvice(b)
			}
			if awaited, ok := r.awaitedChangeText(b, c, row, strings.Join(proposed, " at ")); ok {
				return awaited
			}
			return text{
				title: fmt.Sprintf("Can the booking for %s be changed to %s?", row.Guest, strings.Join(proposed, " at ")),
				detail: sentences(fmt.Sprintf("%s is currently booked from %s at %s.", row.RoomTitle, row.Dates, row.Week.Week()),
					r.termsAfter(b.ID, c), fmt.Sprintf("Accept or decline the change by %s.", deadlineWords(c.Deadline))),
				short: r.shortChange(b, c, row, strings.Join(proposed, " at ")),
				also:  also, forHost: c.By == core.SideGuest && b.Host != r.me.Person,
			}
		})
	}
}

func newRentAdvice(b booking) string {
	advice := "The new rent applies to every night from the day that it is agreed."
	if b.forGuest {
		advice += " If the guest pays any of it, ask them first."
	}
	return advice
}

// findTwins finds what a double import leaves to a person: two guests in a room, or two beds for a guest.
func (r *reader) findTwins() {
	listed := map[core.ID]bool{}
	for _, twin := range r.rows.Twins {
		b, other := r.BookingRow(twin.Booking), r.BookingRow(twin.Other)
		same, t := b.RoomTitle == other.RoomTitle, text{
			title: fmt.Sprintf("%s and another guest are both booked into %s", b.Guest, quoted(b.RoomTitle)),
			detail: "The same room was imported on 2 computers, so it is listed twice. " +
				"Agree with the other lead which guest will move.",
		}
		if twin.SameBed {
			listed := "also listed as " + quoted(other.RoomTitle)
			if same {
				listed = "listed twice"
			}
			same, t.detail = true, "This bed is "+listed+". Agree with the other lead which guest will move."
		}
		if twin.SameGuest {
			same, t = b.Guest == other.Guest, text{
				title: fmt.Sprintf("%s has 2 arrival records and is booked into both %s and another room", b.Guest, quoted(b.RoomTitle)),
				detail: "This person’s details were imported on 2 computers. " +
					"Cancel one booking, then close the arrival record for that booking.",
			}
		}
		if same && !listed[b.Booking] {
			listed[b.Booking] = true
			t.ways = arrivals.GapWays(r.View(), (&command.Gap{Kind: core.GapDouble, About: b.Booking}), b.Arrival)
			r.addWorded(task{kind: command.TaskImportedTwice, about: b.Booking, arrival: b.Arrival, due: startOf(b.Dates.From)}, t)
		}
	}
}

const taskMaybeSameBed core.TaskKind = "maybe_same_bed"

// findDoubtfulBeds finds guests who are booked for the same night in two listings that may be one bed.
func (r *reader) findDoubtfulBeds() {
	listed := map[core.ID]bool{}
	for _, twin := range r.rows.Twins {
		listed[twin.Booking] = listed[twin.Booking] || twin.SameBed
	}
	for _, twin := range r.rows.MaybeTwins {
		if listed[twin.Booking] {
			continue
		}
		listed[twin.Booking] = true
		b, other := r.BookingRow(twin.Booking), r.BookingRow(twin.Other)
		from := max(b.Dates.From, other.Dates.From)
		r.addWorded(task{kind: taskMaybeSameBed, about: b.Booking, arrival: b.Arrival, due: startOf(from)}, text{
			title: fmt.Sprintf("%s and another guest may be booked into the same bed from %s", b.Guest, from.Long()),
			detail: fmt.Sprintf("Ask the host whether %s and %s are separate beds. If they are not, move one guest. "+
				"If they are, this task will end when both guests have arrived.", quoted(b.RoomTitle), quoted(other.RoomTitle)),
		})
	}
}
