package command_test

import (
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

func TestRequestsExpireAtACivilHour(t *testing.T) {
	for name, c := range map[string]struct {
		hour, minute, firstNight int
		want                     string
	}{
		"in the day":          {9, 5, 20, "5 March 2037, 09:05"},
		"before dawn":         {5, 5, 20, "5 March 2037, 12:00"},
		"late in the evening": {22, 30, 20, "6 March 2037, 12:00"},
		"shortly before":      {22, 30, 6, "5 March 2037, 18:00"},
	} {
		t.Run(name, func(t *testing.T) {
			now := core.InstantOf(time.Date(2037, 3, 2, c.hour, c.minute, 0, 0, core.London))
			expect.Equal(t, command.AnswerBy(now, core.NewDate(2037, 3, c.firstNight)).String(), c.want)
		})
	}
}
