package computer_test

import (
	"testing"
	"time"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

func TestWhatAnOwnerIsToldOfTheClock(t *testing.T) {
	const h, m = time.Hour, time.Minute
	for name, c := range map[string]struct {
		ahead []time.Duration
		told  string
		asks  bool
	}{
		"nobody met":         {nil, "", false},
		"nearly right":       {[]time.Duration{4 * m, -5 * m}, "", false},
		"two agree":          {[]time.Duration{20 * h, 20*h + m}, "This computer's clock is 20 hours fast. Set it to the correct time.", true},
		"a little slow":      {[]time.Duration{-7 * m, -7 * m}, "This computer's clock is 7 minutes slow. Set it to the correct time.", false},
		"one against one":    {[]time.Duration{-72 * h}, "The time on this computer is 3 days behind the time on another computer. Check which one is correct.", true},
		"the other is wrong": {[]time.Duration{0, 20 * h}, "", false},
	} {
		off := computer.JudgeClock(c.ahead)
		if off.Sentence() != c.told || off.Endangers(bookings.AcceptBooking{}) != c.asks || off.Endangers(rooms.AddHome{}) {
			t.Errorf("%s: %q", name, off.Sentence())
		}
	}
}

func TestAWrongClockEndangersTheCommandsThatButtonsSend(t *testing.T) {
	off := computer.ClockOff{Ahead: -20 * time.Hour}
	for _, c := range []command.Command{
		volunteers.AcceptPairing{}, bookings.AcceptExpired{}, bookings.CallHosts{}, bookings.CorrectBooking{}, match.AskInTurn{},
	} {
		if !off.Endangers(c) {
			t.Errorf("%T has a deadline, but no warning", c)
		}
	}
}
