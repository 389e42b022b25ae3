package today

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/core"
)

const taskKeepPledge core.TaskKind = "keep_pledge"

// findPledgeTasks gives an overdue pledge to its owner. The leads get it if the owner has left or has no computer.
func (r *reader) findPledgeTasks() {
	for _, p := range r.rows.Pledges {
		mine := slices.Contains(r.affairs.People, p.Owner)
		if p.OwnerLeft {
			mine = r.responsibleFor(p.Org)
		}
		if !mine || !p.Overdue(r.today) {
			continue
		}
		r.add(task{kind: taskKeepPledge, about: p.ID}, func() text {
			whose, next := "Your pledge", "Mark it as done or choose a new date."
			if p.OwnerLeft {
				whose, next = "A pledge", "The person responsible for this pledge has left. Choose a new owner."
			} else if p.Owner != r.me.Person {
				whose = cmp.Or(r.PersonName(p.Owner), "A colleague") + "’s pledge"
			}
			return text{title: whose + " was due on " + p.Due.Long(), detail: sentences(quoted(p.Text), next)}
		})
	}
}
