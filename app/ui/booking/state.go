package booking

import (
	"fmt"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/internal/access"
	"settle.example/settle/app/look"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/feature/history"
	"settle.example/settle/marketplace"
)

// state builds the card with the booking's state, last step, next step and actions.
func (s *screen) state() fyne.CanvasObject {
	did, next := s.lastStep(), s.next()
	words := xwidget.VBox(look.Space4, xwidget.NewText(xwidget.Strong, next))
	if did != "" {
		words.Add(xwidget.NewText(xwidget.Muted, did))
	}
	for _, line := range s.syncNotes() {
		words.Add(xwidget.TopRow(look.Space8, xwidget.NewGlyph(line.icon, look.ColorSecondary, 20), xwidget.Grow(xwidget.NewText(xwidget.Body, line.words))))
	}
	parts := xwidget.VBox(look.Space16,
		xwidget.Row(look.Space8, xwidget.Grow(xwidget.NewText(xwidget.Heading, s.heading())), xwidget.NewTag(standing.Mark(s.b.BookingRow))),
		xwidget.NewJourneyStrip(s.journey()...), words)
	if s.b.Note != "" && s.can(marketplace.ActAccept) {
		parts.Add(xwidget.NewInsetText(standing.LeadsNote + s.b.Note))
	}
	if buttons := append(s.manageHere(), s.buttons()...); len(buttons) > 0 {
		parts.Add(xwidget.Flow(look.Space8, buttons...))
	}
	return xwidget.Announced(access.Sentences(s.heading(), did), xwidget.NewCard(parts))
}

// note is a line with an icon.
type note struct {
	icon  look.Icon
	words string
}

// syncNotes describes which computer the booking waits for, and how the host accepted if not in person.
func (s *screen) syncNotes() []note {
	var all []note
	if waits := s.b.Turn.Sentence(s.now()); waits != "" {
		all = append(all, note{look.IconClock, waits})
	}
	if why := s.b.Fold.NotReopened(s.now()); why != "" {
		all = append(all, note{look.IconWarning, why})
	}
	switch f := &s.b.Fold; {
	case f.AcceptedAt.IsZero() && f.Consent.IsZero():
	case f.Via == marketplace.ViaPhone:
		all = append(all, note{look.IconPhone, s.recorder() + " recorded that " + s.hostPerson() + " accepted by phone or email."})
	case f.Via == marketplace.ViaRules && !f.AcceptedAt.IsZero():
		all = append(all, note{look.IconCheck, "This request was accepted automatically because it met the host’s rules " +
			"for this room."})
	case !f.AcceptedAt.IsZero() && !s.isHost():
		all = append(all, note{look.IconCheck, s.recorder() + " accepted" + s.speaksFor() + " in Settle."})
	}
	return all
}

// recorder names who recorded the host's acceptance.
func (s *screen) recorder() string {
	if s.b.RecordedBy == "" {
		return "Someone at " + s.orgs.Name(s.b.HostOrg)
	}
	return s.who(s.b.RecordedBy)
}

// speaksFor names the trust where its leads answer for a room that is nobody's home, or the host if a lead answered.
func (s *screen) speaksFor() string {
	if !s.hasHost() {
		return " on behalf of " + s.orgs.Name(s.b.HostOrg)
	}
	if s.b.RecordedBy != "" && s.b.HostName != "" && s.b.RecordedBy != s.b.HostName {
		return " on behalf of " + s.b.HostName
	}
	return ""
}

// heading says the state in a few words.
func (s *screen) heading() string {
	if s.awaitsOwnAnswer() {
		return "Waiting for your answer"
	}
	switch s.b.State {
	case marketplace.StateDraft:
		return "This request has not been sent"
	case marketplace.StateRequested:
		switch {
		case s.b.Turn.For == marketplace.WaitsForKeeper:
			return "Waiting for the room’s calendar to update"
		case s.can(marketplace.ActAccept) && s.isHost():
			return "Waiting for your answer"
		}
		return "Waiting for the host’s answer"
	case marketplace.StateAccepted:
		return "Accepted and waiting to be confirmed"
	case marketplace.StateConfirmed:
		return "Confirmed"
	case marketplace.StateArrived:
		return "Staying now"
	case marketplace.StateCompleted:
		return "The stay has ended"
	case marketplace.StateConflict:
		return "Double booking"
	case marketplace.StateWithdrawn, marketplace.StateDeclined, marketplace.StateExpired, marketplace.StateCancelled,
		marketplace.StateNoShow, marketplace.StateEndedEarly, marketplace.StateMoved:
	}
	return s.b.Status()
}

// lastStep returns who did what last, and when.
func (s *screen) lastStep() string {
	steps := history.Steps(&s.b.BookingDetail)
	if len(steps) == 0 {
		return ""
	}
	last := steps[len(steps)-1]
	return s.who(last.Who) + " " + last.What + " (saved on " + last.At.String() + ")."
}

// who names a step's actor: "You" for this user.
func (s *screen) who(name string) string {
	if name != "" && name == s.desk.Me().Name {
		return "You"
	}
	return name
}

// next returns what happens next, and by when.
func (s *screen) next() string {
	now, mine := s.desk.Now(), s.b.Side
	deadline := func(at marketplace.Instant) string {
		return fmt.Sprintf("%s (%s)", standing.By(now, at), standing.Left(now, at))
	}
	switch {
	case s.b.reinstated:
		return "This booking ended by mistake, and a new booking has replaced it."
	case !s.b.LeftOn.IsZero() && s.b.LeftOn == s.b.ArrivedOn && s.b.State != marketplace.StateMoved:
		return "No nights or rent are counted for this stay."
	case s.b.Clearance.Stopped && s.b.State == marketplace.StateConfirmed:
		return "The guest is due to arrive on " + s.b.Dates.From.Long() + ". Do not send them to this room."
	case s.b.Clearance.Stopped && s.b.State < marketplace.StateConfirmed:
		return "This booking cannot be confirmed."
	case s.awaitsOwnAnswer():
		return "Someone else accepted this request for you, so the nights are being held. Your computer will not share " +
			"your address until you accept. If you do not agree, cancel the booking."
	case s.b.Clearance.Barred() && s.b.State == marketplace.StateAccepted:
		return "The host must be approved before you can confirm. The nights are being held until " + deadline(s.b.Fold.ConfirmBy) + "."
	case s.b.Gap.Cause == marketplace.CauseStaying && s.b.State == marketplace.StateRequested: // this request is the remedy
	case s.b.Gap.Kind != 0 && !s.b.HasChange:
		return "This booking needs attention (" + listing.Lower(s.b.Gap.Words()) + "). The guest’s lead has been given a " +
			"task to deal with it."
	}
	switch s.b.State {
	case marketplace.StateDraft:
		return "The host has not been asked yet, so the nights are not being held." + s.forLead("Send the request or withdraw it.")
	case marketplace.StateRequested:
		by := s.b.Fold.Facts.Deadline
		switch {
		case s.b.Turn.For == marketplace.WaitsForKeeper && s.b.Fold.Consent.IsZero() && s.b.Fold.Claim.IsZero():
			return "This request will be accepted automatically when the computer that manages the room’s calendar " +
				"connects. The nights will not be held until then."
		case !s.b.Fold.Claim.IsZero():
			return "This request was accepted, but a different computer now manages the room’s calendar. " +
				"Wait for that computer to connect and check that the nights are still available."
		case !s.b.Fold.Consent.IsZero():
			return s.nextOfConsent()
		case s.b.TurnEnds > marketplace.InstantOf(now):
			return "The host’s answer is due by " + deadline(s.b.TurnEnds) + ". After that, another host may also be asked. " +
				"The nights are not being held yet."
		case !s.b.TurnEnds.IsZero():
			return "Other hosts may be asked too. This host can accept until " + deadline(by) + ", as long as the guest still " +
				"needs a bed."
		case mine == marketplace.SideHost:
			return "Answer by " + deadline(by) + ", or the request will expire. The nights will not be held until you accept."
		}
		return fmt.Sprintf("%s has until %s to answer. After that, the request will expire. The nights are not being held yet.", s.host(), deadline(by))
	case marketplace.StateAccepted:
		if !s.can(marketplace.ActConfirm) {
			return fmt.Sprintf("The nights are being held. Next, %s needs to confirm the booking by %s.", s.lead(), deadline(s.b.Fold.ConfirmBy))
		}
		return "Confirm by " + deadline(s.b.Fold.ConfirmBy) + ". The nights are being held, but are not booked until you confirm."
	case marketplace.StateConfirmed, marketplace.StateArrived:
		return s.nextOfStay()
	case marketplace.StateConflict:
		c := s.conflict()
		return c.Happened() + " " + c.Got()
	default:
		return s.ended()
	}
}

// nextOfStay returns what happens next with a stay that is agreed.
func (s *screen) nextOfStay() string {
	today, d := s.today(), s.b.Dates
	if s.b.State == marketplace.StateArrived {
		if d.To < today {
			return fmt.Sprintf("The guest was due to leave on %s.", d.To.Long()) + s.prompt("Record when they left, so that their stay is counted correctly.")
		}
		return fmt.Sprintf("The guest arrived on %s and is due to leave on %s (%s).", s.b.ArrivedOn.Long(), d.To.Long(), standing.Day(today, d.To))
	}
	if d.From < today {
		return fmt.Sprintf("The guest was due to arrive on %s.", d.From.Long()) +
			s.prompt("Record whether they arrived. Their stay will not be counted until you do.")
	}
	return fmt.Sprintf("The guest is due to arrive on %s (%s).", d.From.Long(), standing.Day(today, d.From)) + s.prompt("Record their arrival on the day.")
}

// ended describes how a booking ended, and what is left to do.
func (s *screen) ended() string {
	f, why := s.b.Fold, ""
	if f.Reason != marketplace.ReasonOther {
		why = " (" + listing.Lower(f.Reason.Label()) + ")"
	}
	slept := xwidget.CountOf(max(0, int(s.b.LeftOn-s.b.ArrivedOn)), "night", "nights")
	switch s.b.State {
	case marketplace.StateCompleted:
		return "The guest stayed for " + slept + ". Their stay is included in Settle’s figures."
	case marketplace.StateEndedEarly:
		return fmt.Sprintf("The guest left on %s%s. They stayed for %s. The remaining nights are no longer held.", s.b.LeftOn.Long(), why, slept)
	case marketplace.StateDeclined:
		return s.declined(why)
	case marketplace.StateWithdrawn:
		return "The request was withdrawn. The nights are not being held."
	case marketplace.StateCancelled:
		by := "The guest or their lead"
		if f.By == marketplace.SideHost {
			by = "The host"
		}
		return by + " cancelled the booking" + why + ". The nights are no longer held."
	case marketplace.StateNoShow:
		return "The guest did not arrive, so no nights have been counted. The room is available again."
	case marketplace.StateMoved:
		return "The guest moved to another room. This room is no longer held for them."
	case marketplace.StateExpired:
		return s.expired()
	case marketplace.StateDraft, marketplace.StateRequested, marketplace.StateAccepted, marketplace.StateConfirmed,
		marketplace.StateArrived, marketplace.StateConflict:
	}
	return "You need a newer version of Settle to see all the details of this booking. Install the latest version."
}

func (s *screen) declined(why string) string {
	what := "The host declined" + why + "."
	switch {
	case s.b.Fold.Clashed():
		what = standing.Clashed
	case s.b.Side == marketplace.SideHost:
		return "This request was declined" + why + ". If that was a mistake, send a message to ask " + s.lead() + " to reinstate it."
	}
	if !s.b.TurnEnds.IsZero() {
		return what + s.forLead("If there are any reserve rooms left, Settle will automatically request the next one.")
	}
	return what + s.forLead("Find another room for "+s.guest()+".")
}

// forLead returns advice that only the guest's side can follow, after a space.
func (s *screen) forLead(advice string) string {
	if _, guest := s.sides(); !guest {
		return ""
	}
	return " " + advice
}

func (s *screen) expired() string {
	f := s.b.Fold
	if f.State == marketplace.StateRequested {
		return fmt.Sprintf("This request expired because there was no answer by %s. The nights are not being held.", f.Facts.Deadline) +
			s.forLead("Request this room again, or find another room.")
	}
	if s.can(marketplace.ActRelease) {
		return fmt.Sprintf("This booking expired because %s did not confirm it by %s. The nights are still being held. "+
			"Select “Release nights” to make them available to other guests, or send a message to ask what happened.", s.lead(), f.ConfirmBy)
	}
	if f.Held.Nights() > 0 {
		return fmt.Sprintf("This booking was not confirmed by %s. The host may still be holding the nights.", f.ConfirmBy) +
			s.forLead("Send the host a message, or request the room again.")
	}
	return fmt.Sprintf("This booking was not confirmed by %s, so the nights are available again.", f.ConfirmBy)
}

func keeperWords(name string) string {
	if name == "" {
		return "the computer that manages the room’s calendar"
	}
	return name + "’s computer, which manages the room’s calendar"
}

// journey returns the steps of a booking with when each was taken.
func (s *screen) journey() []xwidget.JourneyStep {
	f := &s.b.Fold
	all := []xwidget.JourneyStep{
		{Title: "Requested", Note: shortDay(f.RequestedAt)}, {Title: "Accepted", Note: shortDay(f.AcceptedAt)}, {Title: "Confirmed", Note: shortDay(f.ConfirmedAt)},
	}
	at := 0
	for i := range all {
		if all[i].Note != "" && at == i {
			all[i].State = xwidget.StepDone
			at++
		}
	}
	stay := xwidget.JourneyStep{Title: "Stay", Note: "from " + s.b.WholeStay().From.Short()}
	switch {
	case !s.b.ArrivedOn.IsZero() && !s.b.LeftOn.IsZero():
		stay.State, stay.Note = xwidget.StepDone, "until "+s.b.LeftOn.Short()
	case !s.b.ArrivedOn.IsZero():
		stay.State, stay.Note = xwidget.StepNow, "since "+s.b.ArrivedOn.Short()
	case s.b.State == marketplace.StateConfirmed:
		stay.State = xwidget.StepNow
	}
	switch over := !s.b.State.Open() || s.b.State == marketplace.StateConflict; {
	case over && stay.State != xwidget.StepDone: // later steps will not happen
		return append(all[:at:at], xwidget.JourneyStep{Title: s.b.Status(), State: xwidget.StepProblem, Note: shortDay(f.EndedAt)})
	case at < len(all) && !over:
		all[at].State = xwidget.StepNow
	}
	return append(all, stay)
}

func shortDay(at marketplace.Instant) string {
	if at.IsZero() {
		return ""
	}
	return at.Date().Short()
}
