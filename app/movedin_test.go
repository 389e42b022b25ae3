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
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/today"
)

var restOfStay = m.Range{From: placingNights.From + 17, To: placingNights.To}

// newUnrecordedStay is 17 nights into a booking whose arrival nobody has recorded.
func newUnrecordedStay(t *testing.T, program string) *placing {
	p := newPlacing(t, program)
	p.bookFirst()
	p.reopenOn(restOfStay.From)
	return p
}

func (p *placing) reopenOn(day m.Date) {
	expect.NoError(p.t, p.store.Close())
	p.o.Now = placingNow.AddDate(0, 0, int(day-m.DateOf(placingNow)))
	store, err := setup.Open(p.t.Context(), p.dir, setup.Options(p.o.Now, ""))
	expect.NoError(p.t, err)
	p.store, p.outside = store, store
}

func (p *placing) nextRoom() m.ID {
	next := p.do(m.RequestBooking{Room: p.second, Arrivals: []m.ID{p.guest}, Dates: restOfStay, Instead: p.booking}).Began[0]
	p.do(m.AcceptBooking{Booking: next, Via: m.ViaPhone})
	return next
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
	p.press("Continue")
	p.until("the answer is saved", idle)
	if top := overlays.Top(); top != nil && uitest.Button(top, "Continue anyway") != nil {
		p.press("Continue anyway")
		p.until("the command is saved", idle)
	}
}

func TestChangingAnUnrecordedStayAsksFirst(t *testing.T) {
	program := buildSettlectl(t)
	cancel := func(why m.Reason) func(*placing) m.Command {
		return func(p *placing) m.Command { return m.CancelBooking{Booking: p.booking, Reason: why} }
	}
	closeRecord := func(why m.Reason) func(*placing) m.Command {
		return func(p *placing) m.Command {
			return m.CloseArrival{Arrival: p.guest, Reason: why, Open: &m.Agreed{Bookings: []m.ID{p.booking}}}
		}
	}
	change := func(first m.Date) func(*placing) m.Command {
		return func(p *placing) m.Command {
			return m.ProposeChange{Booking: p.booking, Dates: m.Range{From: first, To: placingNights.To + 1}}
		}
	}
	move := func(p *placing) m.Command { return m.MoveBooking{Booking: p.booking, To: p.nextRoom()} }
	confirm := func(p *placing) m.Command { return m.ConfirmBooking{Booking: p.nextRoom()} }
	flee := func(p *placing) m.Command {
		p.do(safety.StopPlacements{Subject: p.first})
		return m.Batch{Commands: []m.Command{confirm(p)}}
	}
	const refused, asked, incident = true, "stay_records_differ", "see_incident"
	for name, c := range map[string]struct {
		command func(*placing) m.Command
		answer  string
		refused bool
		state   m.BookingState
		nights  int
		task    m.TaskKind
	}{
		"cancel without answering": {cancel(m.ReasonOther), "", refused, m.StateConfirmed, 0, ""},
		"cancel, yes":              {cancel(m.ReasonOther), "yes", false, m.StateArrived, 17, ""},
		"cancel, no":               {cancel(m.ReasonOther), "no", false, m.StateCancelled, 0, ""},
		"cancel, not known":        {cancel(m.ReasonOther), "not known", false, m.StateCancelled, 0, asked},
		"cancel for safety, yes":   {cancel(m.ReasonSafety), "yes", false, m.StateArrived, 17, incident},
		"close, yes":               {closeRecord(m.ReasonOther), "yes", false, m.StateArrived, 17, ""},
		"close as not coming, yes": {closeRecord(m.ReasonArrivalCancelled), "yes", refused, m.StateConfirmed, 0, ""},
		"extend, yes":              {change(placingNights.From), "yes", false, m.StateArrived, 17, ""},
		"extend, no":               {change(placingNights.From), "no", refused, m.StateConfirmed, 0, ""},
		"postpone, yes":            {change(restOfStay.From), "yes", refused, m.StateConfirmed, 0, ""},
		"move, yes":                {move, "yes", false, m.StateMoved, 17, ""},
		"confirm, yes":             {confirm, "yes", false, m.StateArrived, 17, ""},
		"confirm for safety, yes":  {flee, "yes", false, m.StateArrived, 17, ""},
		"confirm for safety, no":   {flee, "no", false, m.StateCancelled, 0, ""},
	} {
		for _, from := range []string{"form", "button"} {
			t.Run(name+" from a "+from, func(t *testing.T) {
				p := newUnrecordedStay(t, program)
				command, saved := c.command(p), false
				done := func(m.Receipt) { saved = true }
				p.open(ui.To(ui.PageBookings), fyne.NewSize(1280, 800))
				if from == "form" {
					ui.ActForm{Title: name, Verb: "Continue", Command: func() m.Command { return command }, Done: done}.Show(p.shell)
					p.press("Continue")
				} else {
					p.shell.Act(command, "", done)
				}
				p.answerMovedIn(c.answer)
				expect.Equal(t, saved, !c.refused)

				b, err := p.store.BookingDetail(t.Context(), p.booking)
				expect.NoError(t, err)
				nights, _ := b.Fold.SleptBy(restOfStay.From)
				expect.Equal(t, b.State, c.state)
				expect.Equal(t, nights, c.nights)
				agenda, err := p.store.Agenda(t.Context(), today.Query{Every: true, Limit: 99})
				expect.NoError(t, err)
				for _, kind := range []m.TaskKind{asked, incident} {
					expect.Equal(t, slices.ContainsFunc(agenda.Tasks, func(x m.Task) bool { return x.Kind == kind }), kind == c.task, kind)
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
	uitest.All[*xwidget.Select](overlays.Top())[0].SetValue(m.ReasonPlansChanged.String())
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
	expect.Equal(t, m.Range{From: after.ArrivedOn, To: after.Dates.To}, m.Range{From: placingNights.From, To: restOfStay.From + 2})
}
