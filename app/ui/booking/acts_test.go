package booking_test

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/booking"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
)

// draft is a request that is not sent yet.
func draft() *fake {
	f := requested(marketplace.SideGuest)
	f.detail.Fold.State = marketplace.StateDraft
	f.actions()
	return f
}

func TestAnswersComeOutAsCommands(t *testing.T) {
	host, guest := marketplace.SideHost, marketplace.SideGuest
	mine := requested(guest) // asked by this person of a colleague's room: both sides are theirs to record
	mine.detail.Actions = append(mine.detail.Actions, marketplace.ActAccept)
	listed := requested(guest) // of a home that came from a spreadsheet: its host is not here
	listed.detail.Actions, listed.room.Facts.Host, listed.detail.HostName = mine.detail.Actions, marketplace.ID{}, ""
	released := accepted(host)
	released.detail.Fold.ConfirmBy = at(20, 18, 0)
	released.actions()
	for _, c := range []struct {
		name, press, verb string
		f                 *fake
		want              marketplace.Command
	}{
		{"send a draft", "Send request", "", draft(), marketplace.RequestBooking{Booking: empty.Booking}},
		{"withdraw", "Withdraw", "", requested(guest), marketplace.WithdrawBooking{Booking: empty.Booking}},
		{"accept", "Accept", "Accept", requested(host), marketplace.AcceptBooking{Booking: empty.Booking, OnlyIfRead: true}},
		{"accepted by phone", "Record acceptance", "Record acceptance", mine, marketplace.AcceptBooking{Booking: empty.Booking, Via: marketplace.ViaPhone}},
		{"accepted by phone, of a list", "Record acceptance", "Record acceptance", listed, marketplace.AcceptBooking{Booking: empty.Booking, Via: marketplace.ViaPhone}},
		{"confirm", "Confirm booking", "Confirm", accepted(guest), marketplace.ConfirmBooking{Booking: empty.Booking}},
		{"release", "Release nights", "", released, marketplace.ReleaseBooking{Booking: empty.Booking}},
		{"no show", "Record no-show", "", confirmed(guest, date(2026, 11, 20)), marketplace.MarkNoShow{Booking: empty.Booking}},
		{"arrived, on the day booked", "Record arrival", "Record arrival", confirmed(host, date(2026, 11, 20)), marketplace.MarkArrived{Booking: empty.Booking, On: date(2026, 11, 20)}},
	} {
		t.Run(c.name, func(t *testing.T) {
			d, _ := open(t, c.f)
			d.SayYes = true
			uitest.Press(t, d, c.press)
			if c.verb != "" {
				if len(d.Done) > 0 {
					t.Fatal("it was done without asking")
				}
				say(t, d, c.verb)
				if !d.Dialogs[0].Closed {
					t.Error("the dialog is still there")
				}
			}
			expect.Equal(t, last(t, d), c.want)
			if len(d.Toasts) != 1 {
				t.Errorf("said %q", d.Toasts)
			}
		})
	}
}

func TestWhatCannotBeUndoneAsksFirst(t *testing.T) {
	for name, c := range map[string]struct {
		press string
		f     *fake
	}{
		"withdraw": {"Withdraw", requested(marketplace.SideGuest)},
		"no show":  {"Record no-show", confirmed(marketplace.SideGuest, date(2026, 11, 20))},
	} {
		t.Run(name, func(t *testing.T) {
			d, _ := open(t, c.f)
			uitest.Press(t, d, c.press)
			expect.Len(t, d.Asked, 1)
			expect.Equal(t, d.Asked[0].Destructive, true)
			expect.Len(t, d.Done, 0)
		})
	}
}

func TestDecliningNeedsAReason(t *testing.T) {
	d, _ := open(t, requested(marketplace.SideHost))
	uitest.Press(t, d, "Decline")
	shown := dialog(t, d, "Decline this request?")
	say(t, d, "Decline")
	uitest.Wants(t, shown.Content, "Select the reason that fits best.")
	expect.Len(t, d.Done, 0) // not without a reason
	in[*xwidget.Select](t, shown.Content).SetValue("home_repairs")
	say(t, d, "Decline")
	expect.Equal[any](t, last(t, d), marketplace.DeclineBooking{Booking: empty.Booking, Reason: marketplace.ReasonHomeRepairs})
}

func TestCancellingSaysWhoAndWhy(t *testing.T) {
	d, _ := open(t, confirmed(marketplace.SideGuest, date(2026, 11, 25)))
	uitest.Press(t, d, "Cancel booking")
	shown := dialog(t, d, "Cancel this booking?")
	uitest.Wants(t, shown.Content, "The stay starts in 4 days.")
	who := in[*xwidget.RadioGroup](t, shown.Content)
	who.SetValue("host")
	who.OnChanged(who.Options[1])
	in[*xwidget.Select](t, shown.Content).SetValue("host_unwell")
	say(t, d, "Cancel booking")
	expect.Equal[any](t, last(t, d), marketplace.CancelBooking{Booking: empty.Booking, Side: marketplace.SideHost, Reason: marketplace.ReasonHostUnwell})
}

func TestAHostCancelsForTheirOwnSideOnly(t *testing.T) {
	f := confirmed(marketplace.SideHost, december.From)
	f.detail.GuestOrg = "RTP"
	d := uitest.New(t)
	d.Person.Roles = marketplace.RoleHost
	d.Put(booking.New(d, f, ui.ToID(ui.PageBooking, empty.Booking)))
	uitest.Press(t, d, "Cancel booking")
	uitest.Lacks(t, dialog(t, d, "Cancel this booking?").Content, "Who is cancelling?")
}

func TestLeavingEarlyNeedsAReasonAndLeavingOnTimeNone(t *testing.T) {
	f := staying(marketplace.SideGuest)
	d, _ := open(t, f)
	uitest.Press(t, d, "Record departure")
	shown := dialog(t, d, "Record that "+guest+" left")
	say(t, d, "Record departure")
	uitest.Wants(t, shown.Content, "Select the reason that fits best.")
	in[*xwidget.Select](t, shown.Content).SetValue("found_own_home")
	say(t, d, "Record departure")
	expect.Equal[any](t, last(t, d), marketplace.MarkLeft{Booking: empty.Booking, On: date(2026, 11, 21), Reason: marketplace.ReasonFoundOwnHome})

	f.detail.Fold.Dates.To, f.detail.Dates.To = date(2026, 11, 21), date(2026, 11, 21)
	d, _ = open(t, f)
	uitest.Press(t, d, "Record departure")
	uitest.Lacks(t, dialog(t, d, "Record that "+guest+" left").Content, "Why did they leave early?")
	say(t, d, "Record departure")
	expect.Equal[any](t, last(t, d), marketplace.MarkLeft{Booking: empty.Booking, On: date(2026, 11, 21)})
}

func TestADateThatIsNotOneIsToldAtItsField(t *testing.T) {
	d, _ := open(t, confirmed(marketplace.SideGuest, date(2026, 11, 20)))
	uitest.Press(t, d, "Record arrival")
	shown := dialog(t, d, "Record that "+guest+" arrived")
	in[*xwidget.DateField](t, shown.Content).SetText("31 2 2026")
	say(t, d, "Record arrival")
	uitest.Wants(t, shown.Content, "Enter a real date")
	expect.Len(t, d.Done, 0)
}

func TestARefusalStaysInTheDialog(t *testing.T) {
	d, _ := open(t, accepted(marketplace.SideGuest))
	d.Do = func(marketplace.Command) (marketplace.Receipt, error) {
		return marketplace.Receipt{}, marketplace.Errorf(marketplace.Refused, "Another room is confirmed for the same nights.")
	}
	uitest.Press(t, d, "Confirm booking")
	say(t, d, "Confirm")
	shown := dialog(t, d, "Confirm this booking?")
	uitest.Wants(t, shown.Content, "Another room is confirmed for the same nights.")
	if shown.Closed {
		t.Error("the dialog is gone")
	}
	d.Do = nil
	say(t, d, "Confirm")
	if !d.Dialogs[0].Closed {
		t.Error("it cannot be tried again")
	}
}

func TestAChangeIsProposedAndRefusedAtItsField(t *testing.T) {
	d, _ := open(t, confirmed(marketplace.SideGuest, december.From))
	d.Do = func(marketplace.Command) (marketplace.Receipt, error) {
		return marketplace.Receipt{}, marketplace.Errorf(marketplace.NotFree, "The room is taken on some of these nights.").On("dates")
	}
	uitest.Press(t, d, "Change")
	shown := dialog(t, d, "Change this booking")
	in[*xwidget.DateRangeField](t, shown.Content).SetValue(december.From.Time(), (december.To + 7).Time())
	say(t, d, "Save change")
	want := marketplace.CorrectBooking{Booking: empty.Booking, Dates: marketplace.Range{To: december.To + 7}}
	expect.Equal[any](t, last(t, d), want)
	uitest.Wants(t, shown.Content, "The room is taken on some of these nights.")
	what := in[*xwidget.Select](t, shown.Content)
	what.SetValue("The rent")
	what.OnChanged(xwidget.Option{})
	in[*xwidget.MoneyField](t, shown.Content).SetText("a lot")
	say(t, d, "Save change")
	uitest.Wants(t, shown.Content, "Enter an amount in pounds and pence")
	expect.Len(t, d.Done, 1)
}

func TestALeadsAnswerForTheHostSaysWhoseItIs(t *testing.T) {
	f := confirmed(marketplace.SideGuest, december.From)
	f.detail.Fold.Changes = []marketplace.BookingChange{{ID: id(77), Facts: marketplace.ChangeProposed{
		Booking: empty.Booking, Side: marketplace.SideGuest, Dates: december, Week: 9000, Deadline: at(24, 9, 0),
	}}}
	f.detail.Actions = []marketplace.BookingAction{marketplace.ActAgree, marketplace.ActRefuse}
	d, page := open(t, f)
	d.SayYes = true
	uitest.Lacks(t, page, "Accept change", "Decline change")
	uitest.Press(t, d, "The host said no")
	expect.Equal[any](t, last(t, d), marketplace.AnswerChange{Booking: empty.Booking, Change: id(77), ForHost: true})
	uitest.Press(t, d, "Withdraw change")
	expect.Equal[any](t, last(t, d), marketplace.AnswerChange{Booking: empty.Booking, Change: id(77)})
	uitest.Press(t, d, "The host said yes")
	uitest.Wants(t, d.Dialogs[0].Content, "recorded as the host’s answer")
}

func TestAProposalStartsFromAChangeThatWaitsForTheCalendar(t *testing.T) {
	f := confirmed(marketplace.SideGuest, december.From)
	agreed := marketplace.ChangeProposed{Dates: marketplace.Range{From: december.From, To: december.To + 3}, Week: 7000}
	f.detail.Fold.Changes = []marketplace.BookingChange{{Facts: agreed, State: marketplace.ChangeAgreed}}
	d, _ := open(t, f)
	uitest.Press(t, d, "Change")
	say(t, d, "Save change")
	expect.Equal[any](t, last(t, d), marketplace.CorrectBooking{Booking: empty.Booking, Dates: marketplace.Range{To: agreed.Dates.To}})
}

func TestAChangeOfTheOtherSideIsAnswered(t *testing.T) {
	f := confirmed(marketplace.SideHost, december.From)
	propose := func(side marketplace.Side) {
		f.detail.Fold.Changes = []marketplace.BookingChange{{ID: id(77), Facts: marketplace.ChangeProposed{
			Booking: empty.Booking, Side: side,
			Dates: marketplace.Range{From: december.From + 3, To: december.To + 3}, Week: 9600, Deadline: at(24, 9, 0),
		}}}
		f.actions()
	}
	propose(marketplace.SideGuest)
	d, page := open(t, f)
	uitest.Wants(t, page, "Guest’s proposed change", "New leaving date\nThursday 7 January 2027", "Who pays", "3 days left")
	uitest.Press(t, d, "Accept change")
	say(t, d, "Accept change")
	expect.Equal[any](t, last(t, d), marketplace.AnswerChange{Booking: empty.Booking, Change: id(77), Agree: true})

	propose(marketplace.SideHost)
	d, page = open(t, f)
	d.SayYes = true
	uitest.Wants(t, page, "Your proposed change")
	uitest.Lacks(t, page, "Accept change")
	uitest.Press(t, d, "Withdraw change")
	expect.Equal[any](t, last(t, d), marketplace.AnswerChange{Booking: empty.Booking, Change: id(77)})
}

func TestARightToRentCheckIsRecordedWithoutADocument(t *testing.T) {
	d, page := open(t, confirmed(marketplace.SideGuest, december.From))
	uitest.Wants(t, page, "Ask them to do it now. A check by a lead does not count.", "Due")
	uitest.Press(t, d, "Record a check")
	shown := dialog(t, d, "Right to rent check")
	in[*xwidget.RadioGroup](t, shown.Content).SetValue("host")
	say(t, d, "Record check")
	expect.Equal[any](t, last(t, d), marketplace.RecordRightToRent{Booking: empty.Booking, On: date(2026, 11, 21), ByHost: true, Adult: 1})
}

func TestWhoActsForBothSidesSeesTheThingToDoFirst(t *testing.T) {
	f := accepted(marketplace.SideHost)
	f.detail.Actions = []marketplace.BookingAction{marketplace.ActCancel, marketplace.ActPropose, marketplace.ActConfirm}
	_, page := open(t, f)
	var labels []string
	uitest.Walk(page, func(o fyne.CanvasObject) {
		b, ok := o.(*xwidget.Button)
		if !ok {
			return
		}
		label := b.Text
		if b.Kind == xwidget.Primary {
			label += " (green)"
		}
		labels = append(labels, label)
	})
	want := []string{"Report a problem", "Back", "Confirm booking (green)", "Change", "More"}
	if len(labels) < len(want) || !slices.Equal(labels[:len(want)], want) {
		t.Fatalf("the buttons are %q, want %q first", labels, want)
	}
	uitest.Wants(t, page, "Confirm by Tuesday 24 November, 08:30")
}

func TestAHostReadsTheNoteAndNoAdviceForLeads(t *testing.T) {
	f := requested(marketplace.SideHost)
	f.detail.Note = "She works nights."
	_, page := open(t, f)
	uitest.Wants(t, page, "Note from the recruitment lead: She works nights.")

	for _, state := range []marketplace.BookingState{marketplace.StateDeclined, marketplace.StateExpired} {
		f.detail.State, f.detail.Actions = state, nil
		d := uitest.New(t)
		d.Person.Roles = marketplace.RoleHost
		d.Put(booking.New(d, f, ui.ToID(ui.PageBooking, empty.Booking)))
		expect.Lacks(t, uitest.Said(uitest.Unfold(d.Page())), "another room")
	}
}

func TestOnlyARecordedCheckCanBeMarkedAsAMistake(t *testing.T) {
	f := confirmed(marketplace.SideGuest, december.From)
	_, page := open(t, f)
	uitest.Lacks(t, page, "Mark a check as a mistake")

	f.detail.Fold.Checks = []marketplace.RentCheck{{Adult: 1, On: date(2026, 11, 20)}}
	d, _ := open(t, f)
	uitest.Unfold(d.Page())
	uitest.Press(t, d, "Mark a check as a mistake")
	uitest.Wants(t, dialog(t, d, "Mark a right to rent check as a mistake").Content, "on 20 November 2026")
	say(t, d, "Mark as a mistake")
	expect.Equal[any](t, last(t, d), marketplace.MisfileRightToRent{Booking: empty.Booking, Adult: 1})
}
