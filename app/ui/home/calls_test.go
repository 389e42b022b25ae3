package home_test

import (
	"strings"
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/home"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/internal/test/smallscheme"
	m "settle.example/settle/marketplace"
)

// underToday returns the words of the first card.
func underToday(s *smallscheme.Scheme) string {
	d := s.Desk(s.Founder)
	d.Put(home.New(d, s.Founder.Store, ui.To(ui.PageHome)))
	_, words, _ := strings.Cut(uitest.Said(d.Page()), "Today")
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

	s.Do(s.Founder, m.MarkArrived{Booking: booking, On: s.Today()})
	j, err := s.Founder.Journey(t.Context(), kwame)
	expect.NoError(t, err)
	s.Do(s.Founder, j.Tick("checkin_1", m.StepDone, 0))
	s.Do(s.Founder, m.PlanNextHome{Arrival: kwame, Home: m.NextHome{State: m.HomeNotNeeded}})
	s.Now = s.Now.AddDate(0, 0, 26)
	expect.Lacks(t, underToday(s), "after 4 weeks")
	s.Now = s.Now.AddDate(0, 0, 1)
	expect.Contains(t, underToday(s), "Catch up with Kwame Example after 4 weeks")
}
