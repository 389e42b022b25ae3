package booking_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// answerForm presses a button of the page, and then the verb of the dialog that it must open first.
func answerForm(t *testing.T, d *uitest.Desk, button, verb string) {
	t.Helper()
	uitest.Press(t, d, button)
	expect.Len(t, d.Done, 0, "nothing is done without asking")
	submit(t, d, verb)
	expect.Len(t, d.Toasts, 1)
}

// sayNoThenYes presses a button that cannot be undone, so it must ask first.
func sayNoThenYes(t *testing.T, d *uitest.Desk, button string) {
	t.Helper()
	uitest.Press(t, d, button)
	expect.Len(t, d.Asked, 1)
	expect.Equal(t, d.Asked[0].Destructive, true)
	expect.Len(t, d.Done, 0)
	d.SayYes = true
	uitest.Press(t, d, button)
	expect.Len(t, d.Toasts, 1)
}

func TestTheButtonsTakeADraftToAnArrival(t *testing.T) {
	s := withHost(t).draft()
	d := s.open(s.Founder)
	uitest.Press(t, d, "Send request")
	expect.Len(t, d.Toasts, 1)
	expect.Equal(t, s.state(), core.StateRequested)

	d = s.open(s.host)
	answerForm(t, d, "Accept", "Accept")
	expect.Equal(t, d.Done, []command.Command{bookings.AcceptBooking{Booking: s.id, OnlyIfRead: true}})
	answerForm(t, s.open(s.Founder), "Confirm booking", "Confirm")
	expect.Equal(t, s.state(), core.StateConfirmed)

	answerForm(t, s.until(booked.From+1).open(s.host), "Record arrival", "Record arrival")
	expect.Equal(t, s.detail().ArrivedOn, booked.From)
}

func TestALeadRecordsAnAcceptanceByPhone(t *testing.T) {
	listed := withoutRoom(t).fromList(imports.ImportRoom{}) // which names no host
	for _, s := range []*stay{byPhone(t), listed} {
		answerForm(t, s.requested().open(s.Founder), "Record acceptance", "Record acceptance")
		expect.Equal(t, s.state(), core.StateAccepted)
		expect.Equal(t, s.detail().Via, core.ViaPhone)
	}
}

func TestWhatCannotBeUndoneAsksFirst(t *testing.T) {
	s := byPhone(t).requested()
	sayNoThenYes(t, s.open(s.Founder), "Withdraw")
	uitest.Wants(t, s.open(s.Founder).Page(), "The request was withdrawn.")

	s.requested().confirmed().until(booked.From + 1)
	sayNoThenYes(t, s.open(s.Founder), "Record no-show")
	uitest.Wants(t, s.open(s.Founder).Page(), "The guest did not arrive, so no nights have been counted")
}

func TestAHostReleasesNightsThatWereNotConfirmedInTime(t *testing.T) {
	s := withHost(t).accepted()
	d := s.until(s.Today() + 4).open(s.host)
	uitest.Wants(t, d.Page(), "Maya Okafor did not confirm it by 8 January 2027, 09:00. The nights are still being held")
	sayNoThenYes(t, d, "Release nights")
	expect.Equal(t, s.detail().Fold.Held, core.Range{})
}

func TestDecliningNeedsAReason(t *testing.T) {
	s := withHost(t).requested()
	d := s.open(s.host)
	uitest.Press(t, d, "Decline")
	uitest.Answer(t, d, "Decline")
	uitest.Wants(t, dialog(t, d, "Decline this request?"), "Select the reason that fits best.")
	expect.Len(t, d.Done, 0)
	uitest.Choose(t, d, core.ReasonHomeRepairs.Label())
	submit(t, d, "Decline")
	expect.Equal(t, s.state(), core.StateDeclined)
	expect.Equal(t, s.detail().Fold.Reason, core.ReasonHomeRepairs)
}

func TestCancellingSaysWhoAndWhy(t *testing.T) {
	s := withHost(t).confirmed().until(booked.From - 4)
	d := s.open(s.host)
	uitest.Press(t, d, "Cancel booking")
	uitest.Lacks(t, dialog(t, d, "Cancel this booking?"), "Who is cancelling?") // a host only cancels for herself

	d = s.open(s.Founder)
	uitest.Press(t, d, "Cancel booking")
	uitest.Wants(t, dialog(t, d, "Cancel this booking?"), "The stay starts in 4 days.", "Who is cancelling?")
	uitest.Choose(t, d, "The host")
	uitest.Choose(t, d, core.ReasonHostUnwell.Label())
	submit(t, d, "Cancel booking")
	uitest.Wants(t, s.open(s.Founder).Page(), "The host cancelled the booking (the host is unwell).")
}

func enterDay(d *uitest.Desk, day core.Date) {
	uitest.All[*xwidget.DateField](d.LastDialog().Content)[0].SetValue(day.Time())
}

func TestLeavingEarlyNeedsADateAndAReason(t *testing.T) {
	s := byPhone(t).staying()
	d := s.open(s.Founder)
	uitest.Press(t, d, "Record departure")
	uitest.Answer(t, d, "Record departure")
	uitest.Wants(t, dialog(t, d, "Record that "+guest+" left"), xwidget.ErrNoDay.Error())
	expect.Len(t, d.Done, 0)
	enterDay(d, s.Today())
	uitest.Answer(t, d, "Record departure")
	uitest.Wants(t, dialog(t, d, "Record that "+guest+" left"), "Select the reason that fits best.")
	uitest.Choose(t, d, core.ReasonFoundOwnHome.Label())
	submit(t, d, "Record departure")
	expect.Equal(t, s.detail().LeftOn, s.Today())
	expect.Equal(t, s.detail().Fold.Reason, core.ReasonFoundOwnHome)
}

func TestLeavingOnTimeNeedsNoReason(t *testing.T) {
	s := byPhone(t).staying().until(booked.To)
	d := s.open(s.Founder)
	uitest.Press(t, d, "Record departure")
	uitest.Lacks(t, dialog(t, d, "Record that "+guest+" left"), "Why did they leave early?")
	submit(t, d, "Record departure")
	expect.Equal(t, s.state(), core.StateCompleted)
	expect.Equal(t, s.detail().LeftOn, booked.To)
}

func TestADateThatIsNotOneIsToldAtItsField(t *testing.T) {
	s := byPhone(t).confirmed().until(booked.From + 1)
	d := s.open(s.Founder)
	uitest.Press(t, d, "Record arrival")
	form := dialog(t, d, "Record that "+guest+" arrived")
	in[*xwidget.DateField](t, form).SetText("31 2 2026")
	uitest.Answer(t, d, "Record arrival")
	uitest.Wants(t, form, "Enter a real date")
	expect.Len(t, d.Done, 0)
}

func TestARefusalStaysInTheDialog(t *testing.T) {
	s := byPhone(t).accepted()
	d := s.open(s.Founder)
	save := d.Do
	d.Do = func(command.Command) (command.Receipt, error) {
		return command.Receipt{}, core.Errorf(core.Unavailable, "The disk is full.")
	}
	uitest.Press(t, d, "Confirm booking")
	uitest.Answer(t, d, "Confirm")
	uitest.Wants(t, dialog(t, d, "Confirm this booking?"), "The disk is full.")
	expect.Equal(t, d.LastDialog().Closed, false)
	d.Do = save
	submit(t, d, "Confirm")
	expect.Equal(t, s.state(), core.StateConfirmed)
}

func TestAChangeIsProposedAndRefusedAtItsField(t *testing.T) {
	s := byPhone(t).confirmed()
	s.Book(s.room, s.Guest("Farah", 44), 44) // from the day that Ngozi leaves
	d := s.open(s.Founder)
	uitest.Press(t, d, "Change")
	form := dialog(t, d, "Change this booking")
	in[*xwidget.DateRangeField](t, form).SetValue(booked.From.Time(), (booked.To + 7).Time())
	uitest.Answer(t, d, "Save change")
	expect.Equal(t, d.Done, []command.Command{bookings.CorrectBooking{Booking: s.id, Dates: core.Range{To: booked.To + 7}}})
	expect.Contains(t, uitest.Find(form, func(f *xwidget.Field) bool { return f.Key == "dates" }).Error, "The room is not available on some or all of the nights")

	uitest.Choose(t, d, "The rent")
	in[*xwidget.MoneyField](t, form).SetText("a lot")
	uitest.Answer(t, d, "Save change")
	uitest.Wants(t, form, "Enter an amount in pounds and pence")
	expect.Len(t, d.Done, 1)
}

// proposed opens the page after someone has proposed to move the stay by 3 days.
func (s *stay) proposed(by, reader *storetest.Computer) (d *uitest.Desk, change core.ID) {
	s.Do(by, bookings.ProposeChange{Booking: s.id, Dates: core.Range{From: booked.From + 3, To: booked.To + 3}})
	changes := s.detail().Fold.Changes
	d = s.open(reader)
	d.SayYes = true
	return d, changes[len(changes)-1].ID
}

func TestALeadsAnswerForTheHostSaysWhoseItIs(t *testing.T) {
	s := byPhone(t).confirmed()
	for button, forHost := range map[string]bool{"The host said no": true, "Withdraw change": false} {
		d, change := s.proposed(s.Founder, s.Founder)
		uitest.Lacks(t, d.Page(), "Accept change", "Decline change")
		uitest.Press(t, d, button)
		expect.Equal(t, d.Done, []command.Command{bookings.AnswerChange{Booking: s.id, Change: change, ForHost: forHost}})
		expect.Equal(t, s.detail().HasChange, false)
	}
	d, _ := s.proposed(s.Founder, s.Founder)
	uitest.Press(t, d, "The host said yes")
	uitest.Wants(t, d.LastDialog().Content, "recorded as the host’s answer")
}

func TestAProposalStartsFromAChangeThatWaitsForTheCalendar(t *testing.T) {
	s := withHost(t).confirmed()
	s.apart()
	s.Do(s.Founder, bookings.CorrectBooking{Booking: s.id, Dates: core.Range{To: booked.To + 3}, Agreed: true})
	expect.Equal(t, s.detail().Dates, booked)
	d := s.open(s.Founder)
	uitest.Press(t, d, "Change")
	_, leaves, err := in[*xwidget.DateRangeField](t, d.LastDialog().Content).Value()
	expect.NoError(t, err)
	expect.Equal(t, ui.DateOf(leaves), booked.To+3)
}

func TestAChangeOfTheOtherSideIsAnswered(t *testing.T) {
	s := withHost(t).confirmed()
	d, _ := s.proposed(s.host, s.host)
	uitest.Wants(t, d.Page(), "Your proposed change")
	uitest.Lacks(t, d.Page(), "Accept change")
	uitest.Press(t, d, "Withdraw change")
	expect.Equal(t, s.detail().HasChange, false)
	expect.Equal(t, s.detail().Dates, booked)

	d, _ = s.proposed(s.Founder, s.host)
	uitest.Wants(t, d.Page(), "Guest’s proposed change", "New leaving date\nSunday 21 February 2027", "Who pays", "3 days left")
	answerForm(t, d, "Accept change", "Accept change")
	expect.Equal(t, s.detail().Dates, core.Range{From: booked.From + 3, To: booked.To + 3})
}

func TestARightToRentCheckIsRecordedAndCanBeMarkedAsAMistake(t *testing.T) {
	s := byPhone(t).confirmed()
	d := s.open(s.Founder)
	uitest.Wants(t, d.Page(), "Ask them to do it now. A check by a lead does not count.", "Due")
	uitest.Lacks(t, d.Page(), "Mark a check as a mistake")
	uitest.Press(t, d, "Record a check")
	in[*xwidget.RadioGroup](t, dialog(t, d, "Right to rent check")).SetValue("host")
	submit(t, d, "Record check")
	expect.Equal(t, d.Done, []command.Command{bookings.RecordRightToRent{Booking: s.id, On: s.Today(), ByHost: true, Adult: 1}})

	d = s.open(s.Founder)
	uitest.Unfold(d.Page())
	uitest.Press(t, d, "Mark a check as a mistake")
	uitest.Wants(t, dialog(t, d, "Mark a right to rent check as a mistake"), "on 5 January 2027")
	submit(t, d, "Mark as a mistake")
	expect.Len(t, s.detail().Fold.Checks, 0)
}

func TestWhoActsForBothSidesSeesTheThingToDoFirst(t *testing.T) {
	s := withoutRoom(t)
	page := s.list(s.Founder.Person, nil).accepted().open(s.Founder).Page()
	var labels []string
	for _, b := range uitest.All[*xwidget.Button](page)[:6] {
		label := b.Text
		if b.Kind == xwidget.Primary {
			label += " (green)"
		}
		labels = append(labels, label)
	}
	expect.Equal(t, labels, []string{"Report a problem", "Back", "Confirm booking (green)", "Change who pays", "Change", "More"})
	uitest.Wants(t, page, "Confirm by Friday 8 January, 09:00")
}

func TestAHostReadsTheNoteAndNoAdviceForLeads(t *testing.T) {
	s := withHost(t).requested()
	uitest.Wants(t, s.open(s.host).Page(), "Note from the recruitment lead: "+note)

	s.Do(s.host, bookings.DeclineBooking{Booking: s.id, Reason: core.ReasonPlansChanged})
	uitest.Lacks(t, uitest.Unfold(s.open(s.host).Page()), "another room")
	s.requested().until(s.Today() + 4)
	expect.Equal(t, s.state(), core.StateExpired)
	uitest.Lacks(t, uitest.Unfold(s.open(s.host).Page()), "another room")
}
