package probable_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/probable"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/safety"
)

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
