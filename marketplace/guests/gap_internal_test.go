package guests

import (
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

func TestANightEndsAtSixInTheMorning(t *testing.T) {
	for _, day := range []core.Date{core.NewDate(2027, time.January, 14), core.NewDate(2027, time.July, 14)} {
		six := core.LondonTime(day, 6*time.Hour)
		expect.Equal(t, NightOf(six-1), day-1)
		expect.Equal(t, NightOf(six), day)
	}
}
