package arrivallist_test

import (
	"slices"
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// newLateTrio has let 4 weeks pass since Anju and José landed. Neither has answered a call, and Kofi is months away.
func newLateTrio(t *testing.T) trio {
	t.Helper()
	s := newTrio(t, 200)
	for _, key := range []string{"first_money", "right_to_rent", "checkin_1"} { // so that they are late, although not required
		s.Do(s.Founder, journeyOf(t, s.Scheme, s.anju).Tick(key, core.StepPlanned, s.Today()+10))
	}
	s.Now = s.Now.AddDate(0, 0, 9+28)
	s.Do(s.Founder, command.Batch{Commands: []command.Command{
		bookings.MarkArrived{Booking: s.stay, On: core.NewDate(2027, 1, 14)}, arrivals.RecordNoAnswer{Arrival: s.anju}, arrivals.RecordNoAnswer{Arrival: s.jose},
	}})
	return s
}

func TestHomeCanOpenTheStepsOfSomePeople(t *testing.T) {
	s := newLateTrio(t)
	desk := s.open(byName.WithPeople([]core.ID{s.anju}).Set("do", "steps"))
	expect.Len(t, desk.Dialogs, 1)
	expect.Equal(t, desk.Dialogs[0].Title, "Mark steps as done")
	uitest.Lacks(t, desk.Dialogs[0].Content, "José")
}

func TestStepsAreMarkedTogetherOnlyForThoseWhoHaveThemDue(t *testing.T) {
	s := newLateTrio(t)
	desk := s.actOnAll("Mark steps as done (3)")
	uitest.Answer(t, desk, "Mark as done")
	expect.Len(t, desk.Done, 0)

	form, anju := desk.LastDialog().Content, journeyOf(t, s.Scheme, s.anju)
	for key, why := range map[string]string{"first_money": "private", "right_to_rent": "the host's", "checkin_1": "unanswered"} {
		expect.Equal(t, slices.Contains(anju.Late(0), anju.Step(key)), true, key, "is late")
		expect.Lacks(t, uitest.Said(form), anju.Step(key).Title, why)
	}
	uitest.Find(form, func(c *xwidget.CheckBox) bool { return c.Label == anju.Step("induction").Title }).Tapped(nil)
	uitest.Answer(t, desk, "Mark as done")
	done := func(guest core.ID) command.Command {
		return arrivals.TickStep{Arrival: guest, Step: "induction", State: core.StepDone, On: s.Today()}
	}
	expect.Equal(t, desk.Done[0].(command.Batch).Commands, []command.Command{done(s.anju), done(s.jose)})
	expect.Equal(t, journeyOf(t, s.Scheme, s.jose).Step("induction").Status, arrivals.StatusDone)
}
