//go:build trials

package app

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/setup"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/signup/offering"
	"settle.example/settle/marketplace/today"
)

var restOfStay = core.Range{From: placingNights.From + 17, To: placingNights.To}

// newUnrecordedStay is 17 nights into a booking whose arrival nobody has recorded.
func newUnrecordedStay(t *testing.T, program string) *placing {
	p := newPlacing(t, program)
	p.bookFirst()
	p.reopenOn(restOfStay.From)
	return p
}

func (p *placing) reopenOn(day core.Date) {
	expect.NoError(p.t, p.store.Close())
	p.o.Now = placingNow.AddDate(0, 0, int(day-core.DateOf(placingNow)))
	store, err := setup.Open(p.t.Context(), p.dir, setup.Options(p.o.Now, ""))
	expect.NoError(p.t, err)
	p.store, p.outside = store, store
}

func (p *placing) nextRoom() core.ID {
	next := p.do(bookings.RequestBooking{Room: p.second, Arrivals: []core.ID{p.guest}, Dates: restOfStay, Instead: p.booking}).Began[0]
	p.do(bookings.AcceptBooking{Booking: next, Via: core.ViaPhone})
	return next
}

// enterTodayIfAsked fills in the top dialog's empty dates, because a leaving date is never assumed.
func (p *placing) enterTodayIfAsked() {
	for _, field := range uitest.All[*xwidget.DateField](p.window.Canvas().Overlays().Top()) {
		if day, _ := field.Value(); day.IsZero() {
			field.SetValue(core.DateOf(p.o.Now).Time())
		}
	}
}

// answerMovedIn selects an answer, unless it is empty, and continues past any cautions.
func (p *placing) answerMovedIn(answer string) {
	overlays := p.window.Canvas().Overlays()
	idle := func() bool { return !p.work.Busy() }
	p.until("the question is shown", idle)
	expect.Len(p.t, overlays.List(), 1)
	uitest.Wants(p.t, overlays.Top(), "Did Ada Guest move in with Hana Host?", "17 nights and £242.86")
	choice := uitest.All[*xwidget.RadioGroup](overlays.Top())[0]
	expect.Equal(p.t, choice.Value(), "")
	if answer != "" {
		choice.SetValue(answer)
		choice.OnChanged(xwidget.Option{})
	}
	p.enterTodayIfAsked()
	p.press("Continue")
	p.until("the answer is saved", idle)
	if top := overlays.Top(); top != nil && uitest.Button(top, "Continue anyway") != nil {
		p.press("Continue anyway")
		p.until("the command is saved", idle)
	}
}

func TestChangingAnUnrecordedStayAsksFirst(t *testing.T) {
	program := buildSettlectl(t)
	cancel := func(why core.Reason) func(*placing) command.Command {
		return func(p *placing) command.Command { return bookings.CancelBooking{Booking: p.booking, Reason: why} }
	}
	closeRecord := func(why core.Reason) func(*placing) command.Command {
		return func(p *placing) command.Command {
			return arrivals.CloseArrival{Arrival: p.guest, Reason: why, Open: &arrivals.Agreed{Bookings: []core.ID{p.booking}}}
		}
	}
	change := func(first core.Date) func(*placing) command.Command {
		return func(p *placing) command.Command {
			return bookings.ProposeChange{Booking: p.booking, Dates: core.Range{From: first, To: placingNights.To + 1}}
		}
	}
	move := func(p *placing) command.Command { return bookings.MoveBooking{Booking: p.booking, To: p.nextRoom()} }
	confirm := func(p *placing) command.Command { return bookings.ConfirmBooking{Booking: p.nextRoom()} }
	flee := func(p *placing) command.Command {
		p.do(safety.StopPlacements{Subject: p.first})
		return command.Batch{Commands: []command.Command{confirm(p)}}
	}
	const refused, asked, incident = true, "stay_records_differ", "see_incident"
	for name, c := range map[string]struct {
		command func(*placing) command.Command
		answer  string
		refused bool
		state   core.BookingState
		nights  int
		task    core.TaskKind
	}{
		"cancel without answering": {cancel(core.ReasonOther), "", refused, core.StateConfirmed, 0, ""},
		"cancel, yes":              {cancel(core.ReasonOther), "yes", false, core.StateArrived, 17, ""},
		"cancel, no":               {cancel(core.ReasonOther), "no", false, core.StateCancelled, 0, ""},
		"cancel, not known":        {cancel(core.ReasonOther), "not known", false, core.StateCancelled, 0, asked},
		"cancel for safety, yes":   {cancel(core.ReasonSafety), "yes", false, core.StateArrived, 17, incident},
		"close, yes":               {closeRecord(core.ReasonOther), "yes", false, core.StateArrived, 17, ""},
		"close as not coming, yes": {closeRecord(core.ReasonArrivalCancelled), "yes", refused, core.StateConfirmed, 0, ""},
		"extend, yes":              {change(placingNights.From), "yes", false, core.StateArrived, 17, ""},
		"extend, no":               {change(placingNights.From), "no", refused, core.StateConfirmed, 0, ""},
		"postpone, yes":            {change(restOfStay.From), "yes", refused, core.StateConfirmed, 0, ""},
		"move, yes":                {move, "yes", false, core.StateMoved, 17, ""},
		"confirm, yes":             {confirm, "yes", false, core.StateArrived, 17, ""},
		"confirm for safety, yes":  {flee, "yes", false, core.StateArrived, 17, ""},
		"confirm for safety, no":   {flee, "no", false, core.StateCancelled, 0, ""},
	} {
		for _, from := range []string{"form", "button"} {
			t.Run(name+" from a "+from, func(t *testing.T) {
				p := newUnrecordedStay(t, program)
				action, saved := c.command(p), false
				done := func(command.Receipt) { saved = true }
				p.open(ui.To(ui.PageBookings), fyne.NewSize(1280, 800))
				if from == "form" {
					ui.ActForm{Title: name, Verb: "Continue", Command: func() command.Command { return action }, Done: done}.Show(p.shell)
					p.press("Continue")
				} else {
					p.shell.Act(action, "", done)
				}
				p.answerMovedIn(c.answer)
				expect.Equal(t, saved, !c.refused)

				b, err := p.store.BookingDetail(t.Context(), p.booking)
				expect.NoError(t, err)
				nights, _ := nights.SleptBy(&b.Fold, restOfStay.From)
				expect.Equal(t, b.State, c.state)
				expect.Equal(t, nights, c.nights)
				agenda, err := p.store.Agenda(t.Context(), today.Query{Every: true, Limit: 99})
				expect.NoError(t, err)
				for _, kind := range []core.TaskKind{asked, incident} {
					expect.Equal(t, slices.ContainsFunc(agenda.Tasks, func(x command.Task) bool { return x.Kind == kind }), kind == c.task, kind)
				}
			})
		}
	}
}

func TestCancellingAStayThatHasBegunAsksWhenItEnds(t *testing.T) {
	p := newUnrecordedStay(t, buildSettlectl(t))
	p.open(ui.ToID(ui.PageBooking, p.booking), fyne.NewSize(1280, 800))
	overlays, idle := p.window.Canvas().Overlays(), func() bool { return !p.work.Busy() }
	uitest.Button(p.window.Content(), "Cancel booking").OnTapped()
	p.until("the question is shown", idle)
	uitest.All[*xwidget.RadioGroup](overlays.Top())[0].SetValue("yes")
	uitest.All[*xwidget.Select](overlays.Top())[0].SetValue(core.ReasonPlansChanged.String())
	p.press("End booking")
	p.until("the arrival is saved", idle)
	uitest.Wants(t, overlays.Top(), "When does the stay end?", "They have left", "Change leaving date")
}

func TestAHostWhoWithdrawsKeepsNightsThatNobodyRecorded(t *testing.T) {
	p := newUnrecordedStay(t, buildSettlectl(t))
	p.open(ui.ToID(ui.PageMyRooms, p.first).Set("do", "stop"), fyne.NewSize(1280, 800))
	overlays, idle := p.window.Canvas().Overlays(), func() bool { return !p.work.Busy() }
	p.until("the guest is asked about", idle)
	answer := uitest.All[*xwidget.RadioGroup](overlays.Top())[0]
	answer.SetValue("shorten")
	answer.OnChanged(xwidget.Option{Value: "shorten"})
	uitest.All[*xwidget.DateField](overlays.Top())[0].SetValue((restOfStay.From + 2).Time())
	p.press("Stop offering room")
	p.until("the question is shown", idle)
	uitest.Wants(t, overlays.Top(), "Did Ada Guest move in")
	uitest.All[*xwidget.RadioGroup](overlays.Top())[0].SetValue("yes")
	p.press("Stop offering room")
	p.until("the missing bed is pointed out", idle)
	p.press("Continue anyway")
	p.until("the answers are saved", idle)
	after, err := p.store.BookingDetail(t.Context(), p.booking)
	expect.NoError(t, err)
	expect.Equal(t, core.Range{From: after.ArrivedOn, To: after.Dates.To}, core.Range{From: placingNights.From, To: restOfStay.From + 2})
}

func TestAnotherFlatIsAskedAboutOnSaving(t *testing.T) {
	program := buildSettlectl(t)
	const was, is = "Flat A, 3 Mill Lane, GU2 7XX", "Flat C, 3 Mill Lane, GU2 7XX"
	for button, want := range map[string][2]string{
		"Not now": {was, "By the gate"}, "Correct the address": {is, "By the gate"}, "Record a move": {is, ""},
	} {
		t.Run(button, func(t *testing.T) {
			p := newPlacing(t, program)
			listed := []core.ID{p.first}
			p.do(rooms.SayIfMoved{Command: rooms.GiveAddress{Rooms: listed, Address: was, DoorNotes: "By the gate"}, Moved: true})
			p.open(ui.To(ui.PageHome), fyne.NewSize(1280, 800))
			ended := false
			p.shell.Try(rooms.GiveAddress{Rooms: listed, Address: is}, "", func(command.Receipt) { ended = true }, func(error) { ended = true })
			p.until("the question is shown", func() bool { return !p.work.Busy() })
			uitest.Wants(t, p.window.Canvas().Overlays().Top(), "Is this a correction or a move?", was, is)
			p.press(button)
			p.until("the form hears the result", func() bool { return ended })
			room, err := p.store.RoomDetail(t.Context(), p.first)
			expect.NoError(t, err)
			expect.Equal(t, [2]string{room.Address, room.DoorNotes}, want)
		})
	}
}

func TestAQuestionIsAnsweredBeforeSaving(t *testing.T) {
	program := buildSettlectl(t)
	host := func(p *placing, room core.ID) core.ID {
		d, err := p.store.RoomDetail(p.t.Context(), room)
		expect.NoError(p.t, err)
		return d.HostPerson()
	}
	for yes, arrange := range map[string]func(*placing) command.Command{
		"They are different people": func(p *placing) command.Command {
			for _, room := range []core.ID{p.first, p.second} {
				p.do(amend.SetContact{Person: host(p, room), Phone: new("07700 900101")})
			}
			p.do(safety.StopPlacements{Subject: host(p, p.first)})
			return safety.Approve{People: []core.ID{host(p, p.second)}, Checks: safety.CheckIdentity}
		},
		"Add another room": func(p *placing) command.Command {
			offer := offering.Offer{Street: "8 Mill Lane", Postcode: "GU2 7XX", Week: 90_00, Email: new("lea@example.org")}
			p.do(offer)
			return offer
		},
	} {
		for _, button := range []string{"Go back", yes} {
			t.Run(yes+"/"+button, func(t *testing.T) {
				p := newPlacing(t, program)
				action, ended, saved := arrange(p), false, false
				p.open(ui.To(ui.PageHome), fyne.NewSize(1280, 800))
				p.shell.Try(action, "", func(command.Receipt) { ended, saved = true, true }, func(error) { ended = true })
				p.until("the question is shown", func() bool { return !p.work.Busy() })
				expect.Equal(t, ended, false)
				p.press(button)
				p.until("the form hears the result", func() bool { return ended })
				expect.Equal(t, saved, button == yes)
			})
		}
	}
}
