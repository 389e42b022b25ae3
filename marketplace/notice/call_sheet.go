package notice

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

// CallSheet returns one notice for each agreement that needs a call or an answer: calls first, starting with
// those that the user can make, rooms without a host last, and otherwise by deadline.
func CallSheet(all []Notice) (sheet []Notice) {
	rank := func(n Notice) int {
		switch {
		case n.Call != "" && n.MayAnswer:
			return -1
		case n.Call != "":
			return 0
		case n.OfTrust:
			return 2
		}
		return 1
	}
	rows := map[core.ID]int{}
	for _, n := range all {
		needsLead := n.Call != "" || n.NeedsAnswer()
		if !needsLead || !n.Current || n.Stopped || n.Key.Reminder {
			continue
		}
		if i, listed := rows[n.ID]; listed { // the later notice says more, and one call covers both
			if n.Key.Kind == kindIntroduction { // any notice of the agreement has the details to pass on
				continue
			}
			n.Call = cmp.Or(n.Call, sheet[i].Call)
			n.earlier = new(sheet[i])
			n.withConfirmation = sheet[i].confirms()
			sheet[i] = n
		} else {
			rows[n.ID], sheet = len(sheet), append(sheet, n)
		}
	}
	for _, n := range all { // recording a call records these too, so it has to give them
		if i, listed := rows[n.ID]; listed && sheet[i].Call != "" && n.isAwaitingEmail() {
			n.earlier = sheet[i].earlier
			sheet[i].earlier = &n
		}
	}
	slices.SortStableFunc(sheet, func(x, y Notice) int {
		return cmp.Or(rank(x)-rank(y), cmp.Compare(x.urgency(), y.urgency()), cmp.Compare(x.Name, y.Name), cmp.Compare(x.Reference, y.Reference))
	})
	return sheet
}

func (n *Notice) isAwaitingEmail() bool {
	return n.Current && n.State == Waiting && n.Call == "" && !n.NeedsAnswer()
}

// CountCalls returns how many rows of a call sheet need a call.
func CountCalls(sheet []Notice) (n int) {
	for n < len(sheet) && sheet[n].Call != "" {
		n++
	}
	return n
}

// Tally counts unanswered requests by whether anybody has been told of them.
type Tally struct{ ToPhone, Emailed, Phoned, Waiting, InSettle int }

// TallyOf counts the requests of one kind.
func TallyOf(all []Notice, kind core.TaskKind) (t Tally) {
	for _, n := range CallSheet(all) {
		switch {
		case n.Key.Kind != kind:
		case n.Call != "":
			t.ToPhone++
		case n.State == Mailed:
			t.Emailed++
		case n.State == Telephoned:
			t.Phoned++
		case n.State == Waiting:
			t.Waiting++
		default:
			t.InSettle++
		}
	}
	return t
}

// String returns "Unanswered requests: 3 waiting for a phone call, 31 emailed."
func (t Tally) String() string {
	var parts []string
	add := func(n int, what string) {
		if n > 0 {
			parts = append(parts, fmt.Sprint(n, " ", what))
		}
	}
	add(t.ToPhone, "waiting for a phone call")
	add(t.Emailed, "emailed")
	add(t.Phoned, "phoned")
	add(t.Waiting, "waiting to be emailed")
	add(t.InSettle, "waiting for a lead to answer")
	return "Unanswered requests: " + cmp.Or(strings.Join(parts, ", "), "none") + "."
}

// Told returns the command that records a call about an agreement. It is empty if there is nothing to tell.
// Someone who cannot read the guests' details has not given them, so that call stays open.
func (a *Agreement) Told(now core.Instant) (c bookings.RecordNotices) {
	record := func(key core.NoticeKey) {
		c = append(c, core.NoticeGiven{Key: key, Outcome: core.NoticePhoned, Terms: a.termsText()})
	}
	for _, n := range a.currentNotices(now) {
		if a.Introduction.Unreadable && (n.Key.Kind == kindIntroduction || n.Call == "") {
			continue
		}
		isDone := n.State == Telephoned && n.Call == ""
		if !isDone && !n.Key.Reminder && !a.OfTrust {
			record(n.Key)
		}
		introduces := n.Key.Kind == kindIntroduction
		if introduces && !a.NumberAt.IsZero() && !a.isNewDetail(a.NumberAt) {
			n.Key.Kind, n.Key.Cause = kindNumber, int64(a.NumberAt)
			record(n.Key)
		}
		if introduces && !a.NameAt.IsZero() && !a.isNewDetail(a.NameAt) {
			n.Key.Kind, n.Key.Cause = kindName, int64(a.NameAt)
			record(n.Key)
		}
	}
	return c
}

// Answer returns the command that records the answer to a question.
func (n *Notice) Answer(accept bool) command.Command {
	switch {
	case n.joined != nil:
		var all command.Batch
		for _, part := range n.joined {
			all.Commands = append(all.Commands, part.Answer(accept))
		}
		return all
	case n.Key.Kind == command.TaskAnswerChange:
		return bookings.AnswerChange{Booking: n.ID, Change: n.change.ID, Agree: accept, ForHost: !accept}
	case n.Room.IsZero() && accept:
		return volunteers.AcceptPairing{Pairing: n.ID}
	case n.Room.IsZero():
		return volunteers.AnswerPairing{Pairing: n.ID}
	case !accept:
		return bookings.DeclineBooking{Booking: n.ID}
	case n.OfTrust:
		return bookings.AcceptBooking{Booking: n.ID}
	}
	return bookings.AcceptBooking{Booking: n.ID, Via: core.ViaPhone}
}

// Status is what a lead reads: "Emailed at 10:02" or "Please phone". It never says that an email was read.
func (n *Notice) Status(now core.Instant) string {
	switch {
	case n.Call != "" && n.ForCoordinator:
		return "Ask a coordinator"
	case n.LeftToOthers:
		return "Their trust will phone"
	case n.Call != "":
		return "Please phone"
	case n.OfTrust:
		return "A lead needs to answer"
	case n.State == Waiting:
		return "Email waiting to be sent"
	case n.isReceived():
		return "Received in Settle"
	}
	return cmp.Or(n.whenTold(now), "Not emailed")
}

// Explanation goes with Status. It may be empty.
func (n *Notice) Explanation(now core.Instant) string {
	if n.Call != "" && n.ForCoordinator {
		return "They need to know that this has ended. " + command.AskBeforeContact
	}
	progress := strings.TrimSpace(n.progress(now) + " " + n.Tries.Words(now.Date()))
	if advice := n.RefundAdvice(); advice != "" {
		progress = advice + " " + progress // first, because the words for the host come next
	}
	if n.Call != "" && n.HasLeft {
		return "They have left the scheme, so check why before you contact them. " + progress
	}
	if n.Key.Kind == command.TaskAnswerRequest && n.Stage == Asked && n.Tenancy != "" && !n.OfTrust {
		return strings.TrimSpace(progress + " The guest will probably be a tenant, so ask the host to get advice first.")
	}
	return progress
}

func (n *Notice) progress(now core.Instant) string {
	if told := n.whenTold(now); told != "" && n.Call != "" {
		return told + ". " + n.Call
	}
	if n.OfTrust {
		return "This room is managed by the trust, so there is no host to contact."
	}
	if until := n.leftUntil(); n.Current && now < until && n.obstacle() != "" {
		return "If they have not answered in Settle by " + until.String() + ", you will be asked to phone them."
	}
	if n.isReceived() {
		return strings.TrimSpace("Their computer has this, but Settle cannot tell whether they have read it. " + n.Call)
	}
	if n.delivery().IsMissing(n.arose, n.Due, now) {
		return cmp.Or(n.Call, notReceived)
	}
	return cmp.Or(n.Call, n.obstacle())
}

func (n *Notice) whenTold(now core.Instant) string {
	layout := " at 15:04"
	if n.At.Date() != now.Date() {
		layout = " on 2 January at 15:04"
	}
	if how := map[State]string{Mailed: "Emailed", Telephoned: "Phoned"}[n.State]; how != "" {
		return how + n.At.Time().In(core.London).Format(layout)
	}
	return ""
}

var labels = map[core.TaskKind]string{
	command.TaskAnswerRequest: "Request", command.TaskAnswerPairing: "Request", command.TaskAnswerChange: "Proposed change",
	kindConfirmed: "Confirmation", kindCancelled: "Cancellation", kindWithdrawn: "Withdrawn request", kindMoved: "Flight change",
	command.TaskRightToRent: "Right to rent reminder", kindGuests: "Change of guests", kindLead: "New contact",
	kindCorrected: "Corrected stay", kindChangeMade: "Change agreed", kindChangeOff: "Change not going ahead",
	kindPayer: "Change of who pays", kindIntroduction: "Guest’s details", kindNumber: "Guest’s new phone number",
	kindName: "Guest’s corrected name", kindLeadNumber: "Lead’s new phone number", kindLeft: "Early departure",
	kindTerms: "Changed details",
}

// Label names the kind of notice.
func (n *Notice) Label() string {
	if n.withConfirmation {
		return "Confirmation and " + strings.ToLower(n.ownLabel())
	}
	return n.ownLabel()
}

// confirms reports whether the call is the first that they hear of the confirmation.
func (n *Notice) confirms() bool {
	introduces := n.Key.Kind == kindIntroduction && n.introductions() == 0 && !n.knowsItIsConfirmed()
	return n.Key.Kind == kindConfirmed || n.withConfirmation || introduces
}

func (n *Notice) ownLabel() string {
	if n.Key.Reminder {
		return "Reminder"
	}
	if n.Key.Kind == kindMoved && !n.flies() {
		return "New arrival time"
	}
	if n.Key.Kind == kindWithdrawn && n.Cause == CauseExpired {
		return "Expired request"
	}
	if n.Ended && n.Key.Kind == kindCancelled {
		return "End of match"
	}
	if n.losesPassenger() && !n.history {
		return "One person fewer"
	}
	if n.Replaced && !n.history {
		return "Replaced by a new request"
	}
	return cmp.Or(labels[n.Key.Kind], "Notice")
}

// Summary says what a call is about: the room or help, and its dates. An earlier call may have given other dates.
func (n *Notice) Summary() string {
	what := n.Label() + ": " + n.Help.Label()
	if !n.Room.IsZero() {
		what = n.Label() + ": " + strings.TrimSpace(n.Reference+" “"+rooms.RoomName(n.RoomTitle, n.Name)) + "”"
	}
	switch {
	case n.history:
		return what + "."
	case n.Key.Kind == kindCorrected:
		return what + ". " + n.corrected()
	case n.withholdsTerms():
	case !n.Room.IsZero():
		stay := bookings.BookingRow{Dates: cmp.Or(n.change.Dates, n.Dates), ArrivedOn: n.arrived}
		if n.isAboutRentDue() {
			stay.Dates = n.counted
		}
		what += ", " + stay.WholeStay().String() + ", " + core.RentFromNight(cmp.Or(n.change.Week, n.Week), n.change.RentFrom)
	case n.Meeting.IsZero():
		what = n.undatedHelp()
	case n.flightChanged():
		what += ". The guest now lands on " + n.newFlight() + ". The pickup was requested for " + n.oldPickup()
	case n.Meeting == n.Lands:
		what += ", " + n.landing()
	default:
		what += ", " + n.Help.When(n.Meeting)
	}
	switch {
	case n.Clashed:
		return what + ". " + nightsTaken
	case n.Lands.IsZero() || n.Stage == Cancelled || n.Stage == Withdrawn || n.flightChanged():
	case !n.Moved.IsZero() && !n.flies():
		what += ". The arrival is now on " + n.landing()
	case !n.Moved.IsZero() && len(n.landings()) > 1:
		what += ". The guests now land on " + n.landing()
	case !n.Moved.IsZero() && n.People > 1:
		what += ". One guest now lands on " + n.landing()
	case !n.Moved.IsZero():
		what += ". The guest now lands on " + n.landing()
	case n.Room.IsZero() && n.Meeting != n.Lands:
		what += ". The guest lands on " + n.landing()
	}
	if n.hasLeadNews() {
		what += ". Their contact is now " + n.newContact()
	}
	return strings.TrimSpace(what + ". " + n.stillOn())
}

// undatedHelp describes help such as a buddy, which has no date to read out.
func (n *Notice) undatedHelp() string {
	task := volunteers.TaskWords(n.Help)
	switch {
	case n.Replaced:
		return "The request to " + task + " has been replaced by a new one"
	case n.Stage == Asked:
		return "They have been asked to " + task
	case n.Stage == Withdrawn && n.Cause == CauseExpired:
		return "The request to " + task + " has expired"
	case n.Stage == Withdrawn:
		return "The request to " + task + " has been withdrawn"
	case n.Stage == Cancelled:
		return "They are no longer expected to " + task
	}
	return "They have agreed to " + task
}

// CountPeople counts the hosts and volunteers who have a notice that passes a test. A trust's own rooms count as one host.
func CountPeople(sheet []Notice, passes func(*Notice) bool) int {
	type contact struct {
		id  core.ID
		org string
	}
	people := map[contact]bool{}
	for i := range sheet {
		switch n := &sheet[i]; {
		case !passes(n):
		case n.OfTrust:
			people[contact{org: n.Org}] = true
		default:
			people[contact{id: cmp.Or(n.Person, n.Room, n.ID)}] = true
		}
	}
	return len(people)
}

// NeedsCall reports whether a lead has to phone.
func (n *Notice) NeedsCall() bool { return n.Call != "" && !n.LeftToOthers }
