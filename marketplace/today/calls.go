package today

import (
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// maxCallsFirst is how many calls go ahead of other deadlines. The rest go by date, so that next week's landings stay
// in sight.
const maxCallsFirst = 10

// findCallTasks finds the calls that lost a room or ran out of hosts, however far ahead the landing is. Coordinators
// see those of every trust that ran out. It runs after findGapTasks, so as not to list anyone twice.
func (r *reader) findCallTasks() {
	if len(r.affairs.Orgs) == 0 {
		return
	}
	before := len(r.tasks)
	for id, open := range r.OpenCalls() {
		i := slices.IndexFunc(open, needsLead)
		if i < 0 || slices.ContainsFunc(r.tasks, func(t task) bool { return t.about == id && t.kind == command.TaskPlaceArrival }) {
			continue
		}
		if s, a := open[i], r.ArrivalRow(id); r.responsibleFor(a.Org) || s.State == bookings.CallRanOut && r.mayActFor(a.Org) {
			t := task{kind: bookings.TaskSeeCall, about: id, arrival: id, due: startOf(s.Nights.From)}
			t.bedless = s.Nights.From <= max(r.today, a.At.Date())
			r.add(t, func() text {
				return r.gapText(id, []command.Gap{{Kind: core.GapBed, Nights: s.Nights}})
			})
		}
	}
	slices.SortFunc(r.tasks[before:], compareTasks)
	for i := before + maxCallsFirst; i < len(r.tasks); i++ {
		r.tasks[i].kind = command.TaskPlaceArrival
	}
}

func needsLead(s bookings.CallStatus) bool {
	return s.State == bookings.CallRanOut || slices.ContainsFunc(s.Requests, lostRoom)
}

// lostRoom reports whether a request failed because the nights went to someone else.
func lostRoom(x bookings.CallRequest) bool {
	b := x.Booking
	failed := x.Event == core.TurnTaken || b.State == core.StateConflict
	if b.State == core.StateDeclined {
		failed = b.Reason == core.ReasonDatesNoLongerFree
	}
	return failed && slices.ContainsFunc(x.Room.Bookings, func(o *core.Booking) bool {
		return o.Facts.People[0] != b.Facts.People[0] && o.Held.Overlaps(b.Dates)
	})
}

// openCallFor returns the open call for some nights, preferring one that needs the lead. It is nil if there is none.
func (r *reader) openCallFor(a *guests.ArrivalRow, nights core.Range) (call *bookings.CallStatus) {
	for _, c := range r.OpenCalls()[a.Arrival] {
		if r.mayActFor(a.Org) && c.Nights.Overlaps(nights) && (call == nil || needsLead(c) && !needsLead(*call)) {
			call = &c
		}
	}
	return call
}

const askNextBest = "Request next best room"

func (r *reader) callText(a *guests.ArrivalRow, s *bookings.CallStatus, nights core.Range) text {
	row := r.callRow(a, s)
	t := text{title: fmt.Sprintf("%s still needs a bed from %s", a.Name, s.Nights), detail: row.Words}
	if slices.ContainsFunc(s.Requests, lostRoom) {
		t.title = fmt.Sprintf("The room requested for %s has been taken by someone else", a.Name)
	}
	if a.At.Date() >= r.today && a.At.Date() <= r.today+1 && s.Nights.From <= a.At.Date() {
		t.title, t.saysWhen = r.whoArrivesWhen(a)+" and still needs a bed", true
	}
	if row.NextBest != nil {
		t.ways = []command.Way{{Label: askNextBest, Do: row.NextBest}}
	}
	// A gap without a cause, because the other room of a split stay is not a bed to move.
	t.ways = append(t.ways, arrivals.GapWays(r.View(), (&command.Gap{Kind: core.GapBed, Nights: nights}), a.Arrival)...)
	return t
}

// CallRows describes the calls of some arrivals, leaving out stopped calls that a later one replaced.
func CallRows(src Source, arrivals []guests.ArrivalRow) (all []bookings.CallRow) {
	r := newReader(src, nil)
	for _, a := range arrivals {
		calls := r.Calls(a.Arrival)
		for i, c := range calls {
			replaced := slices.ContainsFunc(calls[i+1:], func(o bookings.CallStatus) bool { return o.Nights.Overlaps(c.Nights) })
			if c.State != bookings.CallStopped || !replaced {
				all = append(all, r.callRow(&a, &c))
			}
		}
	}
	return all
}

func (r *reader) callRow(a *guests.ArrivalRow, s *bookings.CallStatus) bookings.CallRow {
	row := bookings.CallRow{Arrival: a.Arrival, With: s.Facts.With, Name: a.Name, Nights: s.Nights, State: s.State}
	for _, id := range row.With {
		row.Name += " and " + r.ArrivalName(id)
	}
	var furthest core.BookingState
	var silent []string
	for _, x := range s.Requests {
		title := r.referencedTitle(x.Room)
		if r.isUnanswered(s, x) {
			silent = append(silent, quoted(title))
		} else {
			row.Words = sentences(row.Words, r.describeRequest(s, x, quoted(title)))
		}
		state := x.Booking.StateAt(r.now)
		passedOver := x.Clearance.Stopped && s.State != bookings.CallAccepted && state < core.StateConfirmed
		if passedOver || state > core.StateCompleted || state < furthest || state == core.StateRequested && x.Event != core.TurnAsked {
			continue
		}
		furthest, row.Booking, row.Room, row.RoomTitle = state, x.Booking.ID, x.Room.ID, title
		row.Lacks, row.Clearance, row.Tenancy = x.Room.Facts.Lacks(), x.Clearance, x.Room.ProbablyTenancy()
		if state == core.StateAccepted {
			needs, _ := guests.PartyNeedsNow(r.View(), x.Booking) // Check says if they cannot be read
			row.Question = guests.NeedsQuestion(needs, &x.Room.Facts)
		}
	}
	if furthest == core.StateAccepted {
		row.Check, row.Warnings = r.beforeConfirming(row.Booking, caution.CheckFirst)
	}
	next, best := r.describeNextTurn(s)
	row.Words, row.NextBest = sentences(row.Words, describeSilence(silent), next, row.Check), best
	return row
}

// referencedTitle adds a room's reference if this computer can read it, because many imported rooms have the same title.
func (r *reader) referencedTitle(room *core.Room) string {
	title := r.RoomTitle(room.ID)
	if reference := r.referenceOf(room); reference != "" {
		return title + " (" + reference + ")"
	}
	return title
}

func (r *reader) referenceOf(room *core.Room) string {
	fields, _ := room.Opened(r.View().Opened) // a task is still true without it
	return fields[core.FieldReference]
}

// beforeConfirming gives any reason why a booking cannot be confirmed, then its cautions of at least a level. It also
// returns those of every level.
func (r *reader) beforeConfirming(booking core.ID, least caution.Level) (words string, all []string) {
	cautions, refusal := caution.Before(r.View(), bookings.ConfirmBooking{Booking: booking})
	words = sentences(cautions.Sentences(least)...)
	if refusal != nil {
		words = sentences(core.Sentence(refusal), words)
	}
	return words, cautions.Sentences(caution.Read)
}

func (r *reader) describeRequest(s *bookings.CallStatus, x bookings.CallRequest, room string) string {
	b, host := x.Booking, "The host of "+room
	switch state := b.StateAt(r.now); {
	case x.Clearance.Stopped && state.Open():
		return room + " is not available."
	case state == core.StateAccepted:
		return fmt.Sprintf("%s has accepted. Confirm the booking by %s.", host, b.ConfirmBy)
	case state >= core.StateConfirmed && state <= core.StateCompleted:
		return room + " is booked."
	case lostRoom(x):
		return room + " has been taken by someone else."
	case x.Event == core.TurnTaken, b.Clashed():
		return room + " is no longer available."
	case x.Event != core.TurnAsked:
		return ""
	case state == core.StateDeclined:
		return host + " declined."
	case state == core.StateExpired && !b.AcceptedAt.IsZero():
		return host + " accepted, but the booking was not confirmed in time."
	case state == core.StateExpired:
		return host + " did not answer."
	case state != core.StateRequested:
		return fmt.Sprintf("The status of the booking for %s is “%s”.", room, state.Label())
	case b.Lapses().IsZero():
		return host + " has accepted. Settle will check that the nights are still available when the computer that manages " +
			"the room next connects."
	case s.TurnEnd(b.RequestedAt) <= b.RequestedAt: // the bed is needed too soon to wait
		return host + " has not answered yet."
	}
	return fmt.Sprintf("%s has until %s to answer.", host, deadlineWords(s.TurnEnd(b.RequestedAt)))
}

// isUnanswered reports whether a request is still open after its host's turn.
func (r *reader) isUnanswered(s *bookings.CallStatus, x bookings.CallRequest) bool {
	b := x.Booking
	return x.Event == core.TurnAsked && b.StateAt(r.now) == core.StateRequested && !x.Clearance.Stopped &&
		!b.Lapses().IsZero() && s.TurnEnd(b.RequestedAt) <= r.now
}

func describeSilence(rooms []string) string {
	switch len(rooms) {
	case 0:
		return ""
	case 1:
		return fmt.Sprintf("The host of %s has not answered yet.", rooms[0])
	}
	return fmt.Sprintf("%d hosts have not answered yet (%s).", len(rooms), strings.Join(rooms, ", "))
}

// describeNextTurn also returns the command that asks for the best remaining room, once a call has run out.
func (r *reader) describeNextTurn(s *bookings.CallStatus) (string, command.Command) {
	const noneLeft = "There are no more reserve rooms to request."
	switch {
	case s.Next != nil:
		return fmt.Sprintf("Settle will request %s next.", quoted(r.RoomTitle(s.Next.ID))), nil
	case s.State == bookings.CallAsking:
		return noneLeft, nil
	case s.State == bookings.CallStopped:
		return "No more hosts will be asked.", nil
	case s.State != bookings.CallRanOut:
		return "", nil
	}
	market := r.Market()
	if market == nil {
		return noneLeft, nil
	}
	best, call, why := market.NextBest(s)
	if why != "" {
		return sentences(noneLeft, why), nil
	}
	return fmt.Sprintf("%s The next best room is %s.", noneLeft, best), call
}

// Placing is what can be done for all the people who have no bed.
type Placing struct {
	Asked  bool      // some are in a cohort whose hosts have been asked
	Before core.Date // those who are not waiting for a host land before this day; zero if there are none
	Title  string    // "7 people need a bed in the next 3 weeks and 11 people are waiting for a host"
}

func (r *reader) placing() (p Placing) {
	people, period := map[arrivals.Provision]int{}, " in the next "+plural.Of(guests.BedAhead/7, "week")
	for _, t := range r.tasks {
		if t.kind != command.TaskPlaceArrival {
			continue
		}
		p.Asked = p.Asked || len(r.OpenCalls()[t.arrival]) > 0
		if people[t.bed]++; t.bed == arrivals.ProvisionAsked {
			continue
		}
		p.Before = max(p.Before, t.due.Date()+1)
		if t.bed == arrivals.ProvisionMissing && guests.NightOf(t.due) > r.today+guests.BedAhead {
			period = "" // a plan that has broken is shown at once
		}
	}
	var parts []string
	if n := people[arrivals.ProvisionMissing]; n > 0 || len(people) == 0 {
		parts = append(parts, kinds[command.TaskPlaceArrival].Headline(n)+period)
	}
	if n := people[arrivals.ProvisionAsked]; n > 0 {
		parts = append(parts, plural.Count(n, "person is", "people are")+" waiting for a host")
	}
	if n := people[arrivals.ProvisionToCheck]; n > 0 {
		parts = append(parts, plural.Count(n, "person has", "people have")+" dates to check")
	}
	p.Title = plural.And(parts)
	return p
}
