package probable_test

import (
	"context"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/probable"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
)

var first = core.NewDate(2026, 12, 7)

func nights(from, to core.Date) core.Range { return core.Range{From: first + from, To: first + to} }

// stay is booked for 28 nights at £10. Five have passed, and nobody has recorded the arrival.
type stay struct {
	*markettest.World
	t                *testing.T
	host, lead, user *markettest.Device
	guest, id, next  core.ID
}

func newStay(t *testing.T, sharers int) *stay {
	s := &stay{World: markettest.NewWorld(t), t: t}
	s.host, s.lead = s.Join("Sam Reed", "RA2", core.RoleHost), s.Join("Ruth Vale", "RXX", core.RoleLead)
	s.user, s.guest = s.lead, s.lead.Arrival()
	guests := []core.ID{s.guest}
	for range sharers {
		guests = append(guests, s.lead.Arrival())
	}
	room := s.host.Room(func(c *rooms.ListRoom) { c.Week, c.Facts.Guests = 7000, 2 })
	s.id = s.lead.Do(bookings.RequestBooking{Room: room, Arrivals: guests, Dates: nights(0, 28)}).Began[0]
	s.host.Do(bookings.AcceptBooking{Booking: s.id})
	s.lead.Do(bookings.ConfirmBooking{Booking: s.id})
	s.AdvanceTo(first + 5)
	return s
}

func (s *stay) WithView(_ context.Context, read func(command.View) error) error {
	return read(s.user.View())
}

func (s *stay) questions(c command.Command) []probable.Question {
	all, err := probable.Questions(s.t.Context(), s, c)
	expect.NoError(s.t, err)
	return all
}

func cancel(s *stay) command.Command { return bookings.CancelBooking{Booking: s.id} }
func postpone(s *stay) command.Command {
	return bookings.ProposeChange{Booking: s.id, Dates: nights(5, 28)}
}

func hostCancels(s *stay) command.Command {
	s.user = s.host
	return cancel(s)
}

func confirmAnother(s *stay) command.Command {
	s.next = s.lead.Do(bookings.RequestBooking{Room: s.Founder.Room(), Arrivals: []core.ID{s.guest}, Dates: nights(5, 28), Instead: s.id}).Began[0]
	s.Founder.Do(bookings.AcceptBooking{Booking: s.next})
	return bookings.ConfirmBooking{Booking: s.next}
}

// replace confirms another room after the host has been stopped, which is not refused.
func replace(s *stay) command.Command {
	s.Founder.Do(safety.StopPlacements{Subject: s.host.Person})
	return confirmAnother(s)
}

func move(s *stay) command.Command {
	confirmAnother(s)
	return bookings.MoveBooking{Booking: s.id, To: s.next}
}

func TestWhichCommandsAskWhetherTheGuestMovedIn(t *testing.T) {
	landsAfter := func(days core.Instant, then func(*stay) command.Command) func(*stay) command.Command {
		return func(s *stay) command.Command {
			facts := s.Arrival(s.guest).Facts
			facts.At += days * 24 * 3600
			s.lead.Do(arrivals.ChangeArrival{Arrival: s.guest, Facts: facts})
			return then(s)
		}
	}
	for name, c := range map[string]struct {
		command func(*stay) command.Command
		nights  int // at stake; 0 if there is no question
		canWait bool
	}{
		"cancelling":              {cancel, 5, true},
		"a host cancelling":       {hostCancels, 5, false},
		"postponing":              {postpone, 5, true},
		"moving":                  {move, 5, true},
		"confirming another room": {confirmAnother, 5, false},
		"replacing a room":        {replace, 5, true},
		"twice in a batch": {func(s *stay) command.Command {
			return command.Batch{Commands: []command.Command{postpone(s), cancel(s)}}
		}, 5, true},
		"a later landing":         {landsAfter(2, cancel), 3, true},
		"a landing today":         {landsAfter(5, cancel), 0, false},
		"the host learns of none": {landsAfter(5, hostCancels), 5, false},
		"extending":               {func(s *stay) command.Command { return bookings.ProposeChange{Booking: s.id, Dates: nights(0, 35)} }, 5, false},
		"added by mistake": {func(s *stay) command.Command {
			return bookings.CancelBooking{Booking: s.id, Reason: core.ReasonAddedByMistake}
		}, 0, false},
		"on the first day": {func(s *stay) command.Command { s.SetNow(first.Time()); return hostCancels(s) }, 0, false},
	} {
		t.Run(name, func(t *testing.T) {
			s := newStay(t, 0)
			asked := s.questions(c.command(s))
			expect.Len(t, asked, min(c.nights, 1))
			for _, q := range asked {
				expect.Equal(t, q.Nights, nights(core.Date(5-c.nights), 5))
				expect.Equal(t, q.Rent, core.Pence(1000*c.nights))
				expect.Equal(t, q.CanWait(), c.canWait)
			}
		})
	}
}

func TestAScriptIsWarnedOfWhatItsCommandLost(t *testing.T) {
	for sharers, want := range []string{"Their lead has a task to check.", "counts as never having stayed"} {
		s := newStay(t, sharers)
		asked := s.questions(arrivals.CloseArrival{Arrival: s.guest, Reason: core.ReasonPlansChanged, Open: &arrivals.Agreed{Bookings: []core.ID{s.id}}})
		expect.Contains(t, asked[0].Warning(), want)
	}
}
