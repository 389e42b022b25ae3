package booking_test

import (
	"testing"

	"settle.example/settle/app/screen/booking"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func openChange(s *smallscheme.Scheme, at *storetest.Computer, id core.ID) *uitest.Desk {
	d := s.Desk(at)
	d.Put(booking.New(d, at.Store, ui.ChangeDates(id, core.Range{})))
	return d
}

func leaveEarly(t *testing.T, d *uitest.Desk) {
	t.Helper()
	uitest.Choose(t, d, "The guest has left")
	enterDay(d, core.DateOf(d.Now()))
	uitest.Choose(t, d, core.ReasonPlansChanged.Label())
	uitest.Answer(t, d, "Record departure")
}

func TestAnEarlyDepartureAsksWhereTheGuestWent(t *testing.T) {
	for answer, then := range map[string]string{"Their own home": "", "Hotel or family": "Save"} {
		t.Run(answer, func(t *testing.T) {
			s := smallscheme.New(t)
			room := s.Room(s.Member("Ruth Adams"))
			guest := s.Guest("Anju", 1)
			id := s.MoveIn(room, guest)
			d := openChange(s, s.Founder, id)
			leaveEarly(t, d)
			expect.Equal(t, s.Arrival(guest).BedGap.Kind, core.GapBed)
			if uitest.Answer(t, d, answer); then != "" {
				uitest.Answer(t, d, then)
			}
			expect.Equal(t, s.Arrival(guest).BedGap, command.Gap{})
		})
	}
}

func TestAnEarlierLeavingDateAsksWhereTheGuestIsGoing(t *testing.T) {
	s := smallscheme.New(t)
	room := s.Room(s.Member("Ruth Adams"))
	id := s.MoveIn(room, s.Guest("Anju", 1))
	d := openChange(s, s.Founder, id)
	uitest.All[*xwidget.DateRangeField](d.LastDialog().Content)[0].SetValue((s.Today() - 7).Time(), (s.Today() - 1).Time())
	uitest.Answer(t, d, "Save change")
	expect.Equal(t, d.LastDialog().Title, "Where is Anju Example going?")
	uitest.Answer(t, d, "Find a room")
	expect.Equal(t, d.Routes[0].Get("arrive"), s.Today().String())
}

func TestAHostIsNotAskedWhereAGuestWent(t *testing.T) {
	s := smallscheme.New(t)
	room := s.Room(s.Join("Ruth Adams", "RA2", core.RoleHost).Person)
	id := s.MoveIn(room, s.Guest("Anju", 1))
	d := openChange(s, s.AnswersFor(room), id)
	for _, option := range uitest.All[*xwidget.Select](d.LastDialog().Content)[0].Options {
		expect.Equal(t, option.Label == "Move to another room" || option.Label == "Move to a hotel or family", false)
	}
	leaveEarly(t, d)
	expect.Equal(t, s.Booking(id).State, core.StateEndedEarly)
	expect.Equal(t, d.LastDialog().Closed, true)
}
