package home_test

import (
	"strings"
	"testing"
	"time"

	"settle.example/settle/app/screen/smallscheme"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
)

// underToday returns the words of the first card.
func underToday(s *smallscheme.Scheme) string {
	_, words, _ := strings.Cut(uitest.Said(open(s, s.Founder).Page()), "Today")
	for _, next := range []string{"This week", "Other tasks", "Your tasks", "Get started"} {
		words, _, _ = strings.Cut(words, next)
	}
	return words
}

func TestACallThatIsDueTodayIsUnderToday(t *testing.T) {
	s := smallscheme.New(t)
	kwame := s.Guest("Kwame", -1)
	booking := s.Book(s.Room(s.Member("David Hart")), kwame, 0)
	for _, task := range []string{"right to rent", "Check that Kwame Example has arrived safely"} {
		expect.Contains(t, underToday(s), task)
	}

	s.Do(s.Founder, bookings.MarkArrived{Booking: booking, On: s.Today()})
	j, err := s.Founder.Journey(t.Context(), kwame)
	expect.NoError(t, err)
	s.Do(s.Founder, j.Tick("checkin_1", core.StepDone, 0))
	s.Do(s.Founder, arrivals.PlanNextHome{Arrival: kwame, Home: core.NextHome{State: core.HomeNotNeeded}})
	s.Now = s.Now.AddDate(0, 0, 26)
	expect.Lacks(t, underToday(s), "after 4 weeks")
	s.Now = s.Now.AddDate(0, 0, 1)
	expect.Contains(t, underToday(s), "Catch up with Kwame Example after 4 weeks")
}

func TestANamedCallSaysWhyWithItsNearDates(t *testing.T) {
	s, tom := withLead(t)
	s.Request(s.Room(s.Member("Sam Stone")), s.Guest("Ada", 20), 20)
	open(s, tom).wants("Phone Sam", "Monday 25 January")
}

func TestACallsTaskShowsTheLastTryUntilSomeoneAnswers(t *testing.T) {
	s := smallscheme.New(t)
	s.Request(s.Room(s.Member("Imran Shah")), s.Guest("Maria", 20), 20)
	call := func() *notice.Notice {
		sheet, err := s.Founder.Notices(t.Context(), core.ID{})
		expect.NoError(t, err)
		return &sheet[0]
	}
	for _, clock := range []string{"10:00", "16:00"} {
		s.Now = s.Now.Add(6 * time.Hour)
		s.Do(s.Founder, call().NoAnswer())
		open(s, s.Founder).wants("No answer at " + clock)
	}
	s.Do(s.Founder, call().Told(core.InstantOf(s.Now)))
	open(s, s.Founder).lacks("No answer")
}
