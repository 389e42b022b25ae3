package probable_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/probable"
	"settle.example/settle/marketplace/core"
)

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
