package today_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/today"
)

func TestARegistrarHearsOfAStuckBookingButNotWhoseItIs(t *testing.T) {
	c := newColleagues(t)
	rows := today.Rows{Bookings: []today.Booking{{
		ID: core.ID{1}, Host: c.host, HostOrg: "RA2", GuestOrg: "RXX", State: core.StateRequested, Dates: c.Stay(40, 28), PendingAt: c.Instant(),
	}}}
	expect.Len(t, c.whose(rows), 0)
	c.AdvanceTo(c.Today() + 2)
	expect.Equal(t, c.whose(rows), tasksFor(command.TaskAwaitKeeper, "host", "registrar"))
	task := c.tasksOf("registrar", rows)[0]
	expect.Equal(t, task.About, core.ID{})
	expect.Lacks(t, task.Title+task.Detail, "Adaeze")
	expect.Lacks(t, task.Title+task.Detail, "Attic")
}
