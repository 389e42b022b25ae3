package notice_test

import (
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
)

func TestACallDoesNotSayArrivesTwice(t *testing.T) {
	day := core.NewDate(2027, time.June, 7)
	a := notice.Agreement{Room: core.ID{1}, Lands: core.InstantOf(time.Date(2027, time.June, 7, 13, 10, 0, 0, core.London))}
	besideArrival := func(firstNight core.Date) string {
		a.Dates, a.Stage = core.Range{From: firstNight, To: firstNight + 28}, notice.Confirmed
		n := notice.Notice{Agreement: &a, Key: core.NoticeKey{Kind: "confirmed"}}
		for _, row := range n.ScriptAfterYes(core.StartOf(day - 7)).Rows {
			if row.Label == "Arrives" {
				return row.Note
			}
		}
		return "no such row"
	}
	expect.Equal(t, besideArrival(day), "At 13:10")
	expect.Equal(t, besideArrival(day-1), "Expected 7 June 2027, 13:10")
	a.Airport = "LHR"
	expect.Equal(t, besideArrival(day), "Flight lands 7 June 2027, 13:10 (LHR)")
}
