package notice

import (
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

func TestACallDoesNotSayArrivesTwice(t *testing.T) {
	day := core.NewDate(2027, time.June, 7)
	a := Agreement{Room: core.ID{1}, Lands: core.InstantOf(time.Date(2027, time.June, 7, 13, 10, 0, 0, core.London))}
	expect.Equal(t, a.besideArrival(day), "At 13:10")
	expect.Equal(t, a.besideArrival(day-1), "Expected 7 June 2027, 13:10")
	a.Airport = "LHR"
	expect.Equal(t, a.besideArrival(day), "Flight lands 7 June 2027, 13:10 (LHR)")
}
