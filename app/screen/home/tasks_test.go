package home_test

import (
	"testing"
	"time"

	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
)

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
