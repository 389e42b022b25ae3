package booking

import (
	"fmt"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/history"
)

// state returns the top of the booking's card: whose turn it is, the actions, and what happens next.
func (s *screen) state() []fyne.CanvasObject {
	if s.mustClaim() {
		return s.claim()
	}
	all := []fyne.CanvasObject{parts.Head(s.heading(), "", s.buttons()...), s.nextStep(), s.waitsFor()}
	if s.b.State.In(core.StateRequested, core.StateAccepted) {
		if how := s.howAccepted(); how != "" {
			all = append(all, xwidget.NewText(xwidget.Muted, how))
		}
		all = append(all, s.progress(), xwidget.NewRule())
	}
	return all
}

// nextStep is a warning if the guest cannot rely on the booking. It is nil if there is nothing to do.
func (s *screen) nextStep() fyne.CanvasObject {
	switch next := s.next(); {
	case s.b.Gap.Moving:
		return xwidget.NewBanner(xwidget.BannerWarning, s.b.Problem(), next)
	case s.b.Problem() != "" || s.b.State == core.StateConflict:
		return xwidget.NewBanner(xwidget.BannerError, s.b.Problem(), next)
	case next != "":
		return paragraph(next)
	}
	return nil
}

// waitsFor names the computer or person that holds the booking up. It is nil if it would only repeat the heading.
func (s *screen) waitsFor() fyne.CanvasObject {
	plain := bookings.Turn{For: core.WaitsForHost, HostName: s.b.Turn.HostName}
	switch words := s.b.Turn.Sentence(s.now()); {
	case words == "" || words == plain.Sentence(s.now()):
		return nil
	case s.b.Turn.Overtaken:
		return xwidget.NewBanner(xwidget.BannerWarning, "", words)
	default:
		return xwidget.NewText(xwidget.Muted, words)
	}
}

// howAccepted is empty until the host has accepted, and for a host who did it themselves.
func (s *screen) howAccepted() string {
	switch f := &s.b.Fold; {
	case f.AcceptedAt.IsZero() && f.Consent.IsZero():
	case f.Via == core.ViaPhone:
		return s.recorder() + " recorded that " + s.hostPerson() + " accepted by phone or email."
	case f.Via == core.ViaRules && !f.AcceptedAt.IsZero():
		return "This request was accepted automatically because it met the host’s rules for this room."
	case !f.AcceptedAt.IsZero() && !s.isHost():
		return s.recorder() + " accepted" + s.speaksFor() + " in Settle."
	}
	return ""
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

// heading says the state, and whose turn it is.
func (s *screen) heading() string {
	if s.awaitsOwnAnswer() {
		return "Waiting for your answer"
	}
	switch s.b.State {
	case core.StateDraft:
		return "This request has not been sent"
	case core.StateRequested:
		switch {
		case s.b.Turn.For == core.WaitsForKeeper:
			return "Waiting for the room’s calendar to update"
		case s.can(core.ActAccept) && s.isHost():
			return "Waiting for your answer"
		}
		return "Waiting for the host’s answer"
	case core.StateAccepted:
		if s.b.Clearance.Barred() {
			return "Accepted, but cannot be confirmed"
		}
		if s.can(core.ActConfirm) {
			return "Waiting for you to confirm"
		}
		return "Waiting for the lead to confirm"
	case core.StateConfirmed:
		switch {
		case s.b.Clearance.Stopped || s.b.Problem() != "":
		case s.b.DueOn() < s.today():
			return arrivals.DidTheyArrive
		default:
			return s.b.Status() + ", guest arrives " + standing.Day(s.today(), s.b.DueOn())
		}
	case core.StateArrived:
		return s.nightsLeft()
	default:
	}
	return s.b.Status()
}

func (s *screen) nightsLeft() string {
	switch nights := int(s.b.Dates.To - s.today()); {
	case nights < 0:
		return "Did they leave?"
	case nights == 0:
		return "Leaving today"
	case s.b.Clearance.Stopped:
		return s.b.Status()
	default:
		return s.b.Status() + " for " + plural.Of(nights, "more night")
	}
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
	deadline := func(at core.Instant) string {
		return fmt.Sprintf("%s (%s)", standing.By(now, at), standing.Left(now, at))
	}
	switch {
	case s.b.reinstated:
		return "This booking ended by mistake, and a new booking has replaced it."
	case !s.b.LeftOn.IsZero() && s.b.LeftOn == s.b.ArrivedOn && s.b.State != core.StateMoved:
		return "No nights or rent are counted for this stay."
	case s.b.Clearance.Stopped && s.b.State == core.StateConfirmed:
		return "Do not send the guest to this room."
	case s.b.Clearance.Stopped && s.b.State < core.StateConfirmed:
		return "This booking cannot be confirmed."
	case s.awaitsOwnAnswer():
		return "Someone else accepted this request for you, so the nights are being held. Your computer will not share " +
			"your address until you accept. If you do not agree, cancel the booking."
	case s.b.Clearance.Barred() && s.b.State == core.StateAccepted:
		return "The host must be approved before this booking can be confirmed. The nights are being held until " +
			deadline(s.b.Fold.ConfirmBy) + "."
	case s.b.Gap.Cause == command.CauseStaying && s.b.State == core.StateRequested: // this request is the remedy
	case len(s.b.misfits) > 0:
		return strings.Join(s.b.misfits, " ")
	case s.b.Gap.Kind != 0 && !s.b.HasChange && !s.ownGuest().IsZero():
		return "Select “View tasks” to deal with this."
	case s.b.Gap.Kind != 0 && !s.b.HasChange:
		return "The guest’s lead has been given a task to deal with this."
	}
	switch s.b.State {
	case core.StateDraft:
		return "The host has not been asked yet, so the nights are not being held." + s.forLead("Send the request or withdraw it.")
	case core.StateRequested:
		by := s.b.Fold.Facts.Deadline
		switch {
		case s.b.Turn.For == core.WaitsForKeeper && s.b.Fold.Consent.IsZero() && s.b.Fold.Claim.IsZero():
			return "This request will be accepted automatically when the computer that manages the room’s calendar " +
				"connects. The nights will not be held until then."
		case !s.b.Fold.Claim.IsZero():
			return "This request was accepted, but a different computer now manages the room’s calendar. " +
				"Wait for that computer to connect and check that the nights are still available."
		case !s.b.Fold.Consent.IsZero():
			return s.nextOfConsent()
		case s.b.TurnEnds > core.InstantOf(now):
			return "The host’s answer is due by " + deadline(s.b.TurnEnds) + ". After that, another host may also be asked. " +
				"The nights are not being held yet."
		case !s.b.TurnEnds.IsZero():
			return "Other hosts may be asked too. This host can accept until " + deadline(by) + ", as long as the guest still " +
				"needs a bed."
		case mine == core.SideHost:
			return "Answer by " + deadline(by) + ", or the request will expire. The nights are not being held yet."
		}
		return fmt.Sprintf("%s has until %s to answer. After that, the request will expire. The nights are not being held yet.", s.host(), deadline(by))
	case core.StateAccepted:
		if !s.can(core.ActConfirm) {
			return fmt.Sprintf("The nights are being held. Next, %s needs to confirm the booking by %s.", s.lead(), deadline(bookings.ConfirmDue(&s.b.Fold)))
		}
		return "Confirm by " + deadline(bookings.ConfirmDue(&s.b.Fold)) + ". The nights are being held, but are not booked until you confirm."
	case core.StateConfirmed, core.StateArrived:
		return s.nextOfStay()
	case core.StateConflict:
		c := s.conflict()
		return c.Happened() + " " + c.Got()
	default:
		return strings.TrimSpace(s.ended() + " " + s.depositBack())
	}
}

// depositBack is for a host who uses Settle, and so gets no email when a booking ends.
func (s *screen) depositBack() string {
	if !s.isHost() || s.b.Fold.ConfirmedAt.IsZero() {
		return ""
	}
	return s.stay().DepositOnEnding(&s.b.BookingDetail)
}

// nextOfStay asks for an arrival or departure that is overdue.
func (s *screen) nextOfStay() string {
	switch {
	case s.b.State == core.StateConfirmed && s.b.DueOn() < s.today():
		return s.prompt("Record whether the guest arrived. Their stay will not be counted until you do.")
	case s.b.Dates.To < s.today():
		return s.prompt("Record when the guest left, so that their stay is counted correctly.")
	}
	return ""
}

// ended describes how a booking ended, and what is left to do.
func (s *screen) ended() string {
	f, why := s.b.Fold, ""
	if f.Reason != core.ReasonOther {
		why = " (" + listing.Lower(f.Reason.Label()) + ")"
	}
	switch s.b.State {
	case core.StateCompleted:
		return "This stay is included in Settle’s figures."
	case core.StateEndedEarly:
		return "The guest left early" + why + ". The remaining nights are no longer held."
	case core.StateDeclined:
		return s.declined(why)
	case core.StateWithdrawn:
		return "The request was withdrawn. The nights are not being held."
	case core.StateCancelled:
		by := "The guest or their lead"
		if f.By == core.SideHost {
			by = "The host"
		}
		return by + " cancelled the booking" + why + ". The nights are no longer held."
	case core.StateNoShow:
		return "The guest did not arrive, so no nights have been counted. The nights are no longer held."
	case core.StateMoved:
		return "The guest moved to another room. This room is no longer held for them."
	case core.StateExpired:
		return s.expired()
	case core.StateDraft, core.StateRequested, core.StateAccepted, core.StateConfirmed,
		core.StateArrived, core.StateConflict:
	}
	return "You need a newer version of Settle to see all the details of this booking. Install the latest version."
}

func (s *screen) declined(why string) string {
	what := "The host declined" + why + "."
	switch {
	case s.b.Fold.Clashed():
		what = standing.Clashed
	case s.b.Side == core.SideHost:
		return "This request was declined" + why + ". If that was a mistake, send a message to ask " + s.lead() + " to reinstate it."
	}
	if !s.b.TurnEnds.IsZero() {
		return what + s.forLead("If there are any reserve rooms left, Settle will automatically request the next one.")
	}
	return what + s.forLead("Find another room for "+s.guest()+".")
}

// forLead returns advice that only the guest's side can follow, after a space. It is all about getting a room.
func (s *screen) forLead(advice string) string {
	if _, guest := s.sides(); !guest || s.b.housed && !s.b.State.Open() {
		return ""
	}
	return " " + advice
}

func (s *screen) expired() string {
	f := s.b.Fold
	if f.State == core.StateRequested {
		return fmt.Sprintf("This request expired because there was no answer by %s. The nights are not being held.", f.Facts.Deadline) +
			s.forLead("Request this room again, or find another room.")
	}
	if s.can(core.ActRelease) {
		return fmt.Sprintf("This booking expired because %s did not confirm it by %s. The nights are still being held. "+
			"Select “Release nights” to make them available to other guests, or send a message to ask what happened.", s.lead(), f.ConfirmBy)
	}
	if f.Held.Nights() > 0 {
		return fmt.Sprintf("This booking was not confirmed by %s. The host may still be holding the nights.", f.ConfirmBy) +
			s.forLead("Send the host a message, or request the room again.")
	}
	return fmt.Sprintf("This booking was not confirmed by %s, so the nights are no longer held.", f.ConfirmBy)
}

func keeperWords(name string) string {
	if name == "" {
		return "the computer that manages the room’s calendar"
	}
	return name + "’s computer, which manages the room’s calendar"
}

// progress shows the steps to a confirmed booking, and who takes each.
func (s *screen) progress() fyne.CanvasObject {
	steps := []xwidget.JourneyStep{
		{Title: "Requested", State: xwidget.StepDone},
		{Title: "Host to answer", State: xwidget.StepNow},
		{Title: standing.Word(core.StateAccepted)},
	}
	if s.b.State == core.StateAccepted {
		steps[1] = xwidget.JourneyStep{Title: "Host accepted", State: xwidget.StepDone}
		steps[2].State = xwidget.StepNow
	} else if s.b.Turn.For == core.WaitsForKeeper || !s.b.Fold.Consent.IsZero() {
		steps[1].Title = "Calendar to update"
	}
	return xwidget.NewJourneyStrip(steps...)
}
