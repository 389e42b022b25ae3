//go:build trials

package app

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/today"
)

func (p *placing) idle() { p.until("the window is idle", func() bool { return !p.work.Busy() }) }

// answerMove selects an answer, unless it is empty, and saves.
func (p *placing) answerMove(answer string) {
	p.idle()
	choices := uitest.All[*xwidget.RadioGroup](p.window.Canvas().Overlays().Top())
	expect.Equal(p.t, choices[0].Value(), "")
	if answer != "" {
		choices[0].SetValue(answer)
		choices[0].OnChanged(xwidget.Option{})
	}
	p.press("Save")
	p.idle()
}

func (p *placing) states(next core.ID) (all []core.BookingState) {
	for _, id := range []core.ID{p.booking, next} {
		b, err := p.store.BookingDetail(p.t.Context(), id)
		expect.NoError(p.t, err)
		all = append(all, b.State)
	}
	return all
}

func (p *placing) isAskedToRecordMove() bool {
	agenda, err := p.store.Agenda(p.t.Context(), today.Query{Every: true, Current: true, Limit: 50})
	expect.NoError(p.t, err)
	return slices.ContainsFunc(agenda.Tasks, func(t command.Task) bool {
		return slices.ContainsFunc(t.Ways(), func(w command.Way) bool { return w.Label == "Record move" })
	})
}

func TestOnlyTheLeadsAnswerEndsTheOldStay(t *testing.T) {
	program := buildSettlectl(t)
	for name, c := range map[string]struct {
		answer    string
		stopped   bool
		old, next core.BookingState
	}{
		"no answer":                   {"", false, core.StateArrived, core.StateAccepted},
		"not yet":                     {"not yet", false, core.StateArrived, core.StateConfirmed},
		"not yet, from a stopped one": {"not yet", true, core.StateArrived, core.StateConfirmed},
		"moved":                       {"moved", false, core.StateMoved, core.StateArrived},
		"moved, from a stopped one":   {"moved", true, core.StateMoved, core.StateArrived},
	} {
		t.Run(name, func(t *testing.T) {
			p := newUnrecordedStay(t, program)
			p.do(bookings.MarkArrived{Booking: p.booking, On: placingNights.From})
			if c.stopped {
				p.do(safety.StopPlacements{Subject: p.first})
			}
			next := p.nextRoom()
			p.open(ui.ToID(ui.PageBooking, next), fyne.NewSize(1280, 800))
			p.press("Move guest")
			p.idle()
			uitest.Wants(t, p.window.Canvas().Overlays().Top(), "Have they left Hana Host’s home?", "£242.86 for 17 nights", "Hana Host will see")
			p.answerMove(c.answer)
			expect.Equal(t, p.states(next), []core.BookingState{c.old, c.next})
			if c.answer != "" {
				expect.Equal(t, p.isAskedToRecordMove(), c.answer == "not yet")
			}
		})
	}
}

func TestAMoveKeepsNightsThatNobodyRecorded(t *testing.T) {
	p := newUnrecordedStay(t, buildSettlectl(t))
	next := p.nextRoom()
	p.open(ui.ToID(ui.PageBooking, next), fyne.NewSize(1280, 800))
	p.press("Move guest")
	p.answerMove("moved")
	uitest.Wants(t, p.window.Canvas().Overlays().Top(), "Did Ada Guest move in with Hana Host?")
	expect.Equal(t, p.states(next), []core.BookingState{core.StateConfirmed, core.StateAccepted})
	p.answerMove("yes")
	expect.Equal(t, p.states(next), []core.BookingState{core.StateMoved, core.StateArrived})
}

func TestARoomCanBeSwappedBeforeTheFlight(t *testing.T) {
	p := newPlacing(t, buildSettlectl(t))
	p.bookFirst()
	request := bookings.RequestBooking{Room: p.second, Arrivals: []core.ID{p.guest}, Dates: placingNights, Instead: p.booking}
	next := p.do(bookings.BookByPhone{Request: &request}).Began[0]
	p.open(ui.ToID(ui.PageBooking, next), fyne.NewSize(1280, 800))
	p.press("Move guest")
	p.idle()
	uitest.Wants(t, p.window.Canvas().Overlays().Top(), "has not been approved", "no safety check dates")
	p.answerMove("not yet")
	expect.Equal(t, p.states(next), []core.BookingState{core.StateConfirmed, core.StateAccepted})
	p.press("Move guest")
	p.answerMove("moved")
	expect.Equal(t, p.states(next), []core.BookingState{core.StateMoved, core.StateConfirmed})
}

func TestAMoveThatBeginsOnHomeEndsThere(t *testing.T) {
	p := newUnrecordedStay(t, buildSettlectl(t))
	p.do(bookings.MarkArrived{Booking: p.booking, On: placingNights.From})
	next := p.nextRoom()
	p.do(bookings.ConfirmBooking{Booking: next})
	p.open(ui.To(ui.PageHome), fyne.NewSize(1280, 800))
	p.press("Record move")
	p.answerMove("moved")
	expect.Equal(t, p.states(next), []core.BookingState{core.StateMoved, core.StateArrived})
	uitest.Wants(t, p.window.Content(), "Good morning, Lea")
}

func TestALateMoveShowsTheNightsThatItWillSave(t *testing.T) {
	p := newUnrecordedStay(t, buildSettlectl(t))
	p.do(bookings.MarkArrived{Booking: p.booking, On: placingNights.From})
	next := p.nextRoom()
	p.do(bookings.ConfirmBooking{Booking: next})
	p.reopenOn(restOfStay.From + 2)
	p.open(ui.ToID(ui.PageBooking, next), fyne.NewSize(1280, 800))
	p.press("Move guest")
	p.idle()
	uitest.Wants(t, p.window.Canvas().Overlays().Top(), (restOfStay.From+2).Short()+" to "+restOfStay.To.Short())
	answer := uitest.All[*xwidget.RadioGroup](p.window.Canvas().Overlays().Top())[0]
	answer.SetValue("not yet")
	answer.OnChanged(xwidget.Option{})
	uitest.Wants(t, p.window.Canvas().Overlays().Top(), restOfStay.From.Short()+" to "+restOfStay.To.Short())
}

func TestALeadWhoExtendsPastTheNextHomeIsNotAskedTwice(t *testing.T) {
	p := newUnrecordedStay(t, buildSettlectl(t))
	p.do(bookings.MarkArrived{Booking: p.booking, On: placingNights.From})
	p.do(arrivals.PlanNextHome{Arrival: p.guest, Home: core.NextHome{State: core.HomeFound, From: placingNights.To}})
	p.open(ui.ToID(ui.PageBooking, p.booking), fyne.NewSize(1280, 800))
	p.press("Change")
	p.idle()
	dialog := p.window.Canvas().Overlays().Top()
	uitest.All[*xwidget.DateRangeField](dialog)[0].SetValue(placingNights.From.Time(), (placingNights.To + 14).Time())
	uitest.All[*xwidget.CheckBox](dialog)[0].Tapped(nil)
	p.idle()
	uitest.Wants(t, dialog, "Check that they need the extra nights")
	p.press("Save change")
	p.idle()
	b, err := p.store.BookingDetail(t.Context(), p.booking)
	expect.NoError(t, err)
	expect.Equal(t, b.Dates.To, placingNights.To+14)
	expect.Equal(t, b.Gap.Cause, command.CauseNone)
}
