package ui

import (
	"fmt"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/probable"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/privacy/giveaway"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
	"settle.example/settle/marketplace/volunteers/waiting"
)

// WayButtons returns a button for each way, best first. A button runs its command, after confirmation if there is no
// undo, or opens the page that completes it.
func WayButtons(desk Desk, ways []command.Way) (all []fyne.CanvasObject) {
	kind := xwidget.Secondary
	for _, w := range ways {
		b := CompactButton(kind, w.Label, func() { follow(desk, w) })
		all, kind = append(all, b), xwidget.Quiet
	}
	return all
}

// WayButton returns a full-size button for one way.
func WayButton(desk Desk, w command.Way) *xwidget.Button {
	return xwidget.NewButton(xwidget.Secondary, w.Label, func() { follow(desk, w) })
}

// TaskWhy returns a task's explanation behind a link. It is hidden if there is none.
func TaskWhy(t command.Task) fyne.CanvasObject {
	if t.Why == "" {
		return &fyne.Container{Hidden: true}
	}
	return xwidget.NewDetails("Why this matters", xwidget.NewText(xwidget.Muted, t.Why))
}

func follow(desk Desk, w command.Way) {
	if c, ok := w.Do.(arrivals.TickStep); ok && w.Open && c.Step == core.StepPack {
		desk.Go(ToID(PagePack, c.Arrival))
		return
	}
	if c, ok := w.Do.(safety.TakeIncident); ok {
		desk.Act(c, "You now own this incident.", func(command.Receipt) { desk.Go(ToID(PageIncident, c.Incident)) })
		return
	}
	if c, ok := w.Do.(bookings.MarkLeft); ok && (w.Open || c.On.IsZero()) {
		departureForm(desk, c).Show(desk)
		return
	}
	if c, ok := w.Do.(arrivals.CloseArrival); ok && w.Open { // its page also ends their bookings
		desk.Go(ToID(PageArrival, c.Arrival).Set("do", c.Reason.String()))
		return
	}
	if c, ok := w.Do.(volunteers.LogContact); ok && w.Open {
		meetingForm(desk, c).Show(desk)
		return
	}
	if c, ok := w.Do.(bookings.RequestBooking); ok && w.Open && !c.Room.IsZero() && len(c.Arrivals) > 0 {
		openRequest(desk, w.Label, c)
		return
	}
	if to, ok := completionRoute(w.Do); ok {
		desk.Go(to)
		return
	}
	if c, ok := w.Do.(bookings.ProposeChange); ok && c.Dates.Valid() {
		CallAboutDates(desk, c.Booking, func() { desk.Go(ChangeDates(c.Booking, c.Dates)) })
		return
	}
	if form, ok := formFor(desk, w); ok {
		form.Show(desk)
		return
	}
	act := func() { desk.Act(w.Do, wayToast(w.Do, desk.Me()), nil) }
	if q, ok := question(w); ok {
		if _, removes := w.Do.(members.RevokeDevice); removes && desk.Sharing().Route == computer.ByFolder {
			q.Body += " " + computer.RemoveFolderAccess
		}
		desk.Ask(q, act)
		return
	}
	act()
}

// completionRoute returns the page on which the user completes a command.
func completionRoute(c command.Command) (Route, bool) {
	switch c := c.(type) {
	case bookings.RequestBooking:
		if c.Room.IsZero() && !c.Instead.IsZero() {
			return ToID(PageBooking, c.Instead).Set("do", "rehouse"), true
		}
		if c.Room.IsZero() && c.Booking.IsZero() && len(c.Arrivals) > 0 {
			return To(PageFind).Set("arrival", c.Arrivals[0].String()).Set("arrive", c.Dates.From.String()).Set("leave", c.Dates.To.String()), true
		}
	case volunteers.AskVolunteer:
		if c.Offer.IsZero() && c.Instead.IsZero() {
			return FindVolunteer(match.Need{Arrival: c.Arrival, Kind: c.Wanted}), true
		}
	case waiting.Replace:
		return FindVolunteer(match.Need{Arrival: c.Next.Arrival, Kind: c.Next.Wanted}).Set("replace", c.Pairing.String()), !c.Next.Arrival.IsZero()
	case match.AskInTurn:
		if len(c.Requests) == 1 {
			return FindVolunteer(c.Requests[0].Need), true
		}
	case arrivals.ChangeArrival:
		return ToID(PageArrival, c.Arrival), true
	case arrivals.TickStep:
		return ToID(PageArrival, c.Arrival), c.Step == ""
	case arrivals.Arrange:
		return ToID(PageArrival, c.Arrival).Set("do", "pickup"), c.Gap == core.GapPickup
	case arrivals.NameTeam:
		return ToID(PageArrival, c.Arrival).Set("do", c.Role.String()), true
	case arrivals.RecordAnswers:
		return ToID(PageArrival, c.Arrival).Set("do", "answers"), true
	case arrivals.PlanNextHome:
		return ToID(PageArrival, c.Arrival).Set("do", "home"), true
	case bookings.ConfirmBooking: // its dialog says what the room lacks
		return ToID(PageBooking, c.Booking).Set("do", "confirm"), true
	case safety.Answers:
		return ToID(PageBooking, c.Booking).Set("do", "answers").Set("guest", c.Guest.String()), true
	case bookings.CorrectBooking:
		return ToID(PageBooking, c.Booking).Set("do", "correct"), true
	case bookings.MoveBooking:
		return ToID(PageBooking, c.Booking).Set("do", "rehouse"), true
	case payment.ViewBooking:
		return ToID(PageBooking, c.Booking), true
	case payment.CheckAndExport:
		return To(PagePayments).Set("org", c.Org).Set("month", c.Month.Time().Format("2006-01")).Set("do", "export"), true
	case rooms.ChangeRoom:
		return ToID(PageListRoom, c.Room).Set("step", "safety"), true
	case members.InvitePerson:
		if !c.Person.IsZero() {
			return To(PagePeople).Set("text", c.Name), true
		}
		return To(PagePeople).Set("add", c.Roles.String()).Set("name", c.Name).Set("org", c.Org), true
	}
	return Route{}, false
}

// KeepRoomAdvice is what a lead reads before keeping a room.
const KeepRoomAdvice = "Check that the room is still safe and suitable. " +
	"If the guest’s family or needs have changed, ask the host first. The host will then see those needs."

// question returns the confirmation for a command that affects others.
func question(w command.Way) (Question, bool) {
	q := Question{Title: w.Label + "?", Verb: w.Label, Keep: "Go back", Destructive: true}
	switch c := w.Do.(type) {
	case bookings.RecordNotices:
		q.Body, q.Destructive = "Only continue if each of these guests has been told. Settle does not contact them.", false
		return q, len(c) > 1 && strings.HasPrefix(string(c[0].Key.Kind), waiting.OutingNoticePrefix)
	case bookings.CancelBooking:
		q.Body = "The booking will be cancelled and the host will be told."
	case probable.Never:
		q.Title, q.Verb = "Record that the guest did not stay?", "They did not stay"
		q.Body, q.Destructive = "These nights will not count, and no rent will be owed for them.", c.Cancel
		if c.Cancel {
			q.Body += " The booking will be cancelled, and the host will see this."
		}
	case bookings.AddGuest:
		q.Body, q.Destructive = "Check that the guests agree to share a bedroom first. The host will then be asked.", false
	case bookings.RemoveGuest:
		q.Body = "The booking will continue for the other guests, and the host will be told."
	case bookings.KeepRoom:
		q.Body, q.Destructive = KeepRoomAdvice, false
	case volunteers.KeepVolunteer:
		q.Body, q.Destructive = "Check that it is safe for this help to go ahead. Settle will not ask you about this change again.", false
		return q, !c.Told
	case arrivals.FollowUpMessage:
		q.Title, q.Destructive = "Is their flight up to date in Settle?", false
		q.Body = "Marking this email as followed up does not change their flight. If you have not entered the new details, " +
			"go back and do that first. Otherwise their driver and host will expect them at the old time."
		return q, c.Topic() == arrivals.MessageFlight && !c.Reopen
	case safety.Approve:
		q.Body, q.Destructive = w.Say, false
		return q, w.Say != ""
	case match.NoteHelper:
		q.Body = "Settle will remove their name and number from this guest’s record. It will not tell them."
	case diary.Erase:
		q.Body = "The note will be erased from every computer. You cannot undo this."
	case amend.SamePerson:
		q.Body = "Settle will keep one record, with the details from both. You cannot undo this."
	case volunteers.StopHelping:
		q.Body = "This volunteer will no longer help this person. Settle will look for another volunteer."
	case bookings.WithdrawBooking:
		q.Body = "The host will see that the request has been withdrawn, but they will not see why."
	case rooms.SetListingState:
		q.Verb = "Suspend room"
		q.Body = fmt.Sprintf("The host will see that the room has been suspended, with the reason “%s”. "+
			"If a guest is staying there, make sure that they are safe first.", c.Reason.Label())
		return q, c.To == core.RoomSuspended
	case waiting.Withdraw:
		q.Title, q.Verb = "Remove this wish?", "Remove wish"
		q.Body = "“" + c.Kind.Label() + "” will be removed from the help that they asked for."
	case volunteers.TakeBackPairing, waiting.Replace:
		q.Body = "The volunteer will be told that they are no longer needed for this person."
	case bookings.RequestBooking:
		q.Body, q.Destructive = "The host will be asked to continue this booking with your trust, at the same rent. Once they agree, "+
			"your trust will manage the remaining nights and its rules on who pays will apply.", false
		return q, !c.Instead.IsZero()
	case members.WithdrawInvitation:
		q.Body = "Nobody will be able to join with this invitation. Any bookings in its file can still be read."
	case safety.ConfirmComputers:
		q.Body = "The computer will be able to read incidents, stops and guests’ details. You cannot undo this."
	case imports.AddAwaitedVolunteer:
		q.Body = "Settle will erase the offer. It will not tell the person who sent it."
		return q, c.Discard
	case match.StopSearch:
		q.Body = "Unanswered requests will be withdrawn and nobody else will be asked."
	case volunteers.TakeOffer:
		q.Body, q.Destructive = takeOverAdvice(w, "Settle will decline it"), w.Say == ""
	case rooms.TakeKeeper:
		q.Body, q.Destructive = takeOverAdvice(w, "the host and the lead will see a double booking and a list of other rooms"), w.Say == ""
	case arrivals.CloseArrival:
		q.Body = fmt.Sprintf("This arrival’s record will be closed with the reason “%s”. You can reopen it later.", c.Reason.Label())
	case members.RevokeDevice:
		q.Body = "The computer will no longer be able to connect. Settle will keep any work that the computer shared before " +
			"it was first removed."
		if c.Since.IsZero() {
			q.Body = "The computer will no longer receive changes, but keeps what it has. Any work that it has not shared will not count."
		}
	default:
		return q, false
	}
	return q, true
}

// takeOverAdvice explains taking over a calendar or offer. Only covering for a colleague comes with its own sentence.
func takeOverAdvice(w command.Way, afterClash string) string {
	when := "Only do this if the computer that manages it now is lost or will never be used again."
	if w.Say != "" {
		when = w.Say + " Your colleague can take over again in the same way."
	}
	return when + "\n\nExisting arrangements will not change. The other computer may have accepted a request that it has not " +
		"shared yet. If that request clashes with a new one, " + afterClash + "."
}

// MoveCancelled is the toast for cancelling a move to another trust.
const MoveCancelled = "The move has been cancelled, unless a coordinator’s computer has already finished it."

// wayToast is doneToast for a task. A coordinator's task finishes a move, and a lead's cancels it.
func wayToast(c command.Command, me command.Me) string {
	if _, isMove := c.(arrivals.MoveArrival); !isMove {
		return doneToast(c)
	}
	if me.Roles.Has(core.RoleCoordinator) {
		return "The move has finished."
	}
	return MoveCancelled
}

// CalendarMovedHere is the toast after "Manage on this computer".
const CalendarMovedHere = "This computer now manages the room’s calendar, so your answers no longer wait for your other computer."

// doneToast returns the toast for a completed command.
func doneToast(c command.Command) string {
	switch c := c.(type) {
	case imports.AddAwaitedVolunteer:
		if c.Discard {
			return "The offer has been discarded."
		}
		return "The volunteer has been added with their offers. A lead can now record their checks."
	case match.AddHelper:
		return "The volunteer has been added."
	case match.ConfirmHelper:
		return "The match has been saved."
	case giveaway.Remove:
		return "The details have been removed from the listing."
	case imports.AddAwaitedHost:
		return "The host has been added. A lead can now record their checks."
	case waiting.Withdraw:
		return "The wish has been removed."
	case waiting.Replace:
		return "The match has been cancelled."
	case volunteers.LogContact, probable.Never:
		return "Your answer has been recorded."
	case safety.FollowUpHost, safety.FollowUpGuest:
		return "You have marked the answers as followed up."
	case arrivals.FollowUpMessage:
		return "You have marked the email as followed up."
	case arrivals.RecordNoAnswer:
		if c.Remove {
			return "The unanswered call has been removed."
		}
		return "You have recorded that nobody answered."
	case safety.ConfirmComputers:
		return "The computer has been confirmed."
	case members.WithdrawInvitation:
		return "The invitation has been withdrawn."
	case diary.MarkDone:
		if c.Reopen {
			return "The note has been reopened."
		}
		return "The note has been marked as done."
	case diary.Erase:
		return "The note has been erased."
	case accesslog.MarkRead:
		return "The task has been marked as read."
	case bookings.WithdrawBooking:
		return "The request has been withdrawn."
	case rooms.SetListingState:
		if c.To == core.RoomSuspended {
			return "The room has been suspended."
		}
		if c.To == core.RoomLive {
			return "The listing is live."
		}
	case rooms.OpenDates:
		return "The nights have been made available."
	case computer.AnswerRenewal:
		if c.Agree {
			return "The new recovery file will open your backups from now on."
		}
		return "Your backups will not use the new recovery file."
	case rooms.TakeKeeper:
		return "This computer now manages the calendar."
	case volunteers.TakeOffer, volunteers.HandOffer:
		return "This computer now manages the offer."
	case rooms.HandKeeper:
		return CalendarMovedHere
	case bookings.KeepRoom:
		return "You have kept this room."
	case volunteers.KeepVolunteer:
		if c.Told {
			return "You have recorded that the driver was told."
		}
		return "You have kept this volunteer."
	case bookings.RemoveGuest:
		return "The guest has been removed. The booking continues for the others."
	case bookings.CallHosts, bookings.AddGuest:
		return "Your request has been saved and is waiting for the host’s reply."
	case arrivals.Arrange:
		if c.Gap == core.GapAstray {
			return DatesKept
		}
		return "You have recorded that the bed was arranged outside Settle."
	case bookings.ProposeChange:
		return "Your proposed change has been saved and is waiting for the host’s reply."
	case volunteers.AskVolunteer:
		return "Your request has been saved and is waiting for the volunteer’s reply."
	}
	return "Done."
}

// CompactButton returns a button that fits in a row or card.
func CompactButton(kind xwidget.ButtonKind, label string, pressed func()) *xwidget.Button {
	b := xwidget.NewButton(kind, label, pressed)
	b.Compact = true
	return b
}
