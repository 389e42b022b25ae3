package desktop

import "time"

// quietFor is the least time between two notifications.
const quietFor = 10 * time.Minute

// Reminder decides when new tasks are worth a notification.
type Reminder struct {
	tasks, known int // known is how many the user has seen or been told of
	last         time.Time
}

// Count records the number of tasks, and whether the user is looking at the window.
func (r *Reminder) Count(tasks int, seen bool) {
	r.tasks, r.known = tasks, min(r.known, tasks)
	if seen {
		r.known = tasks
	}
}

// Due reports whether to notify now. While changes are still arriving, a task may turn out to be done already.
func (r *Reminder) Due(now time.Time, upToDate bool) bool {
	if r.tasks <= r.known || !upToDate || now.Sub(r.last) < quietFor {
		return false
	}
	r.known, r.last = r.tasks, now
	return true
}
