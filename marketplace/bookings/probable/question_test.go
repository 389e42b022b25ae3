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

func TestWhatAnAnswerSaves(t *testing.T) {
	type (
		plan     = probable.AnswerPlan
		commands = []command.Command
	)
	yes, no := probable.Answer{Came: first, Left: first + 3}, probable.Answer{No: true}
	arrived := func(s *stay) command.Command { return bookings.MarkArrived{Booking: s.id, On: first} }
	nothing := func(*stay) plan { return plan{} }
	never := func(s *stay) plan { return plan{Last: commands{probable.Never{Booking: s.id}}} }
	for name, c := range map[string]struct {
		command func(*stay) command.Command
		answer  probable.Answer
		want    func(*stay) plan // nil if it is refused
	}{
		"a stay that began is not cancelled": {cancel, yes, func(s *stay) plan { return plan{First: commands{arrived(s)}, Dropped: true} }},
		"a host's wish reaches the lead": {hostCancels, yes, func(s *stay) plan {
			return plan{First: commands{arrived(s), bookings.WriteLetter{About: s.id, Text: "This stay needs to end early."}}, Dropped: true}
		}},
		"a move takes the leaving date": {move, yes, func(s *stay) plan {
			return plan{First: commands{arrived(s)}, Instead: bookings.MoveBooking{Booking: s.id, To: s.next, On: first + 3}}
		}},
		"no cancels a replaced room": {replace, no, func(s *stay) plan { return plan{Last: commands{probable.Never{Booking: s.id, Cancel: true}}} }},
		"a safety concern is reported": {func(s *stay) command.Command {
			return bookings.CancelBooking{Booking: s.id, Side: core.SideGuest, Reason: core.ReasonSafety}
		}, yes, func(s *stay) plan {
			const text = "A safety concern was given as the reason for ending this stay. The guest may still be living there."
			return plan{First: commands{arrived(s), safety.Report{Booking: s.id, Kind: safety.KindSafety, Text: text}}, Dropped: true}
		}},
		"leaving on the first day": {move, probable.Answer{Came: first, Left: first}, func(s *stay) plan {
			return plan{First: commands{arrived(s)}, Instead: bookings.MoveBooking{Booking: s.id, To: s.next, On: first}}
		}},
		"a lead's no":             {cancel, no, never},
		"a host's no":             {hostCancels, no, nothing},
		"nobody knows":            {cancel, probable.Answer{}, nothing},
		"leaving before coming":   {move, probable.Answer{Came: first + 1, Left: first}, nil},
		"postponing after coming": {postpone, yes, nil},
		"no lifts no refusal":     {confirmAnother, no, nil},
	} {
		t.Run(name, func(t *testing.T) {
			s := newStay(t, 0)
			command := c.command(s)
			c.answer.Question = s.questions(command)[0]
			got, err := probable.PlanAnswers(command, []probable.Answer{c.answer})
			expect.Equal(t, err != nil, c.want == nil, err)
			if c.want != nil {
				expect.Equal(t, got, c.want(s))
			}
		})
	}
}

func TestWhichNightsALeadHasToDecideAbout(t *testing.T) {
	cancelled := func(s *stay) { s.lead.Do(cancel(s)) }
	postponed := func(s *stay) {
		s.lead.Do(postpone(s))
		s.host.Do(bookings.AnswerChange{Booking: s.id, Agree: true})
	}
	arrivedOn := func(day core.Date) func(*stay) {
		return func(s *stay) { postponed(s); s.lead.Do(bookings.MarkArrived{Booking: s.id, On: day}) }
	}
	for name, c := range map[string]struct {
		edit      func(*stay)
		candidate probable.UncountedCandidate
		want      core.Range // 9 days after the first night
	}{
		"only overdue":              {func(*stay) {}, probable.UncountedCandidate{}, core.Range{}},
		"cancelled":                 {cancelled, probable.UncountedCandidate{}, nights(0, 5)},
		"not there after 2 nights":  {cancelled, probable.UncountedCandidate{Denied: first + 2}, nights(2, 5)},
		"not there at all":          {cancelled, probable.UncountedCandidate{Denied: first + 5}, core.Range{}},
		"postponed":                 {postponed, probable.UncountedCandidate{}, nights(0, 5)},
		"postponed, and not there":  {postponed, probable.UncountedCandidate{Denied: first + 5}, core.Range{}},
		"came on the new date":      {arrivedOn(first + 5), probable.UncountedCandidate{}, nights(0, 5)},
		"came on the old date":      {arrivedOn(first), probable.UncountedCandidate{}, core.Range{}},
		"another room":              {func(*stay) {}, probable.UncountedCandidate{NextRoom: first + 3}, nights(0, 3)},
		"another from the start":    {func(*stay) {}, probable.UncountedCandidate{NextRoom: first}, nights(0, 9)},
		"another after the booking": {func(*stay) {}, probable.UncountedCandidate{NextRoom: first + 28}, core.Range{}},
	} {
		t.Run(name, func(t *testing.T) {
			s := newStay(t, 0)
			c.edit(s)
			s.AdvanceTo(first + 9)
			c.candidate.Booking = s.id
			doubt, err := probable.DoubtAbout(s.lead.View(), c.candidate)
			expect.NoError(t, err)
			expect.Equal(t, doubt != nil, c.want != core.Range{})
			if doubt != nil {
				expect.Equal(t, doubt.Nights, c.want)
			}
		})
	}
}

func TestRecordingWhetherTheGuestStayed(t *testing.T) {
	s := newStay(t, 0)
	stayed, never := probable.Stayed{Booking: s.id, Nights: nights(1, 4)}, probable.Never{Booking: s.id, Cancel: true}
	refuses := func(by *markettest.Device, c command.Command, want core.Code) {
		t.Helper()
		_, err := by.Try(c)
		expect.Equal(t, core.CodeOf(err), want)
	}
	refuses(s.lead, stayed, core.Refused) // the booking has not ended
	refuses(s.host, never, core.NotAllowed)
	s.lead.Do(probable.Never{Booking: s.id})
	expect.Equal(t, s.Booking(s.id).State, core.StateConfirmed)
	s.lead.Do(never)
	expect.Equal(t, s.Booking(s.id).State, core.StateCancelled)

	s.lead.Do(stayed)
	expect.Equal(t, markettest.StaysOf(s.System(), s.Room(s.RoomIDs()[0]), s.Today())[0].Paid, nights(1, 4))
	refuses(s.lead, probable.Never{Booking: s.id}, core.Refused)
}

func TestOneSharersNoSaysNothingAboutTheOthers(t *testing.T) {
	s := newStay(t, 1)
	for command, recorded := range map[command.Command]int{bookings.RemoveGuest{Booking: s.id, Arrival: s.guest}: 0, cancel(s): 1, postpone(s): 1} {
		plan, err := probable.PlanAnswers(command, []probable.Answer{{Question: s.questions(command)[0], No: true}})
		expect.NoError(t, err)
		expect.Len(t, plan.Last, recorded, command)
	}
}

func TestAGuestWhoCameCannotHaveCancelledTheirArrival(t *testing.T) {
	for reason, isRefused := range map[core.Reason]bool{core.ReasonArrivalCancelled: true, core.ReasonPlansChanged: false} {
		_, err := probable.PlanAnswers(arrivals.CloseArrival{Reason: reason}, []probable.Answer{{Came: first}})
		expect.Equal(t, err != nil, isRefused, reason)
	}
}

func TestAScriptIsWarnedOfWhatItsCommandLost(t *testing.T) {
	for sharers, want := range []string{"Their lead has a task to check.", "counts as never having stayed"} {
		s := newStay(t, sharers)
		asked := s.questions(arrivals.CloseArrival{Arrival: s.guest, Reason: core.ReasonPlansChanged, Open: &arrivals.Agreed{Bookings: []core.ID{s.id}}})
		expect.Contains(t, asked[0].Warning(), want)
	}
}
