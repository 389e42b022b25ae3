package desktop

import (
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
)

func TestWhenToNotify(t *testing.T) {
	var r Reminder
	start := time.Date(2027, 1, 5, 9, 0, 0, 0, time.UTC)
	for _, step := range []struct {
		what                   string
		minute, tasks          int
		seen, arriving, notify bool
	}{
		{what: "nothing to do"},
		{what: "catching up", minute: 1, tasks: 5, arriving: true},
		{what: "caught up", minute: 2, tasks: 2, notify: true},
		{what: "another, too soon", minute: 11, tasks: 3},
		{what: "ten minutes on", minute: 12, tasks: 3, notify: true},
		{what: "nothing new", minute: 60, tasks: 3},
		{what: "a colleague did two", minute: 61, tasks: 1},
		{what: "a new one after that", minute: 62, tasks: 2, notify: true},
		{what: "seen in the window", minute: 90, tasks: 4, seen: true},
		{what: "the window is closed again", minute: 91, tasks: 4},
	} {
		r.Count(step.tasks, step.seen)
		expect.Equal(t, r.Due(start.Add(time.Duration(step.minute)*time.Minute), !step.arriving), step.notify, step.what)
	}
}
