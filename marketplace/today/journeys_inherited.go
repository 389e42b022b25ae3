package today

import (
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
)

// TaskBeforeSettle is the one task about every guest who came before Settle. [Agenda.BeforeSettle] lists them.
const TaskBeforeSettle core.TaskKind = "before_settle"

// inheritance is what that task asks about.
type inheritance struct {
	guests []core.ID
	checks map[core.ID]bool // the bookings whose right to rent checks have no task of their own yet
}

func inheritanceOf(journeys []Journey) inheritance {
	all := inheritance{checks: map[core.ID]bool{}}
	for _, j := range journeys {
		if !j.InCare || !j.AwaitsConfirmation() {
			continue
		}
		all.guests = append(all.guests, j.Arrival)
		for _, booking := range j.ChecksToConfirm() {
			all.checks[booking] = true
		}
	}
	return all
}

func (r *reader) findInheritedGuests() {
	if len(r.inherited.guests) == 0 {
		return
	}
	detail := "They arrived before they were added, so their earlier steps and calls are not recorded."
	if n := len(r.inherited.checks); n > 0 {
		detail += " This includes the right to rent checks for " + plural.Of(n, "stay") + "."
	}
	r.addWorded(task{kind: TaskBeforeSettle}, text{
		title:  "Confirm what was done for " + plural.Of(len(r.inherited.guests), "guest") + " before Settle",
		detail: detail,
	})
}
