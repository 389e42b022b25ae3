package standing_test

import (
	"testing"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

func TestNextSaysWhoHasToDoWhat(t *testing.T) {
	today := core.DateOf(now)
	row := func(s core.BookingState, side core.Side, from, to core.Date, by core.Instant) bookings.BookingRow {
		return bookings.BookingRow{State: s, Side: side, Dates: core.Range{From: today + from, To: today + to}, Deadline: by}
	}
	change := row(core.StateConfirmed, core.SideHost, 5, 9, at(24, 9))
	change.HasChange = true
	for _, c := range []struct {
		name string
		row  bookings.BookingRow
		want string
		tone look.Tone
	}{
		{"a draft", row(core.StateDraft, core.SideGuest, 5, 9, 0), "Not sent yet", look.Neutral},
		{"the host answers", row(core.StateRequested, core.SideHost, 5, 9, at(24, 9)), "3 days to answer", look.Warning},
		{"the lead waits", row(core.StateRequested, core.SideGuest, 5, 9, at(24, 9)), "Host has 3 days left", look.Neutral},
		{"the calendar has yet to answer", row(core.StateRequested, core.SideGuest, 5, 9, 0), "Waiting for another computer", look.Neutral},
		{"little time", row(core.StateAccepted, core.SideGuest, 5, 9, at(21, 18)), "9 hours to confirm", look.Danger},
		{"the host waits", row(core.StateAccepted, core.SideHost, 5, 9, at(24, 9)), "Lead has 3 days left", look.Neutral},
		{"tomorrow", row(core.StateConfirmed, core.SideHost, 1, 9, 0), "Arrives tomorrow", look.Warning},
		{"next week", row(core.StateConfirmed, core.SideHost, 8, 9, 0), "Arrives in 8 days", look.Neutral},
		{"nobody said", row(core.StateConfirmed, core.SideHost, -2, 9, 0), "Did they arrive?", look.Danger},
		{"staying", row(core.StateArrived, core.SideHost, -2, 9, 0), "Leaves in 9 days", look.Neutral},
		{"overdue to leave", row(core.StateArrived, core.SideHost, -9, -1, 0), "Did they leave?", look.Danger},
		{"a change", change, "3 days to accept the change", look.Warning},
		{"a conflict", row(core.StateConflict, core.SideHost, 1, 9, 0), "Find another room", look.Danger},
		{"over", row(core.StateCompleted, core.SideHost, -9, -1, 0), "", look.Neutral},
	} {
		t.Run(c.name, func(t *testing.T) {
			got, tone := standing.NextStep(c.row, now)
			if got != c.want || tone != c.tone {
				t.Errorf("got %q, %v; want %q, %v", got, tone, c.want, c.tone)
			}
		})
	}
}
