package today

import (
	"settle.example/settle/internal/rentpaid"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/payment"
)

const (
	taskRentChanged marketplace.TaskKind = "exported_rent_changed"
	taskRentNotSent marketplace.TaskKind = "rent_not_sent"
)

// BooksSource is a [Source] that knows what has been exported for finance.
type BooksSource interface {
	// RentChanges returns the exported months that have changed, if the person may export the organisation's lists.
	RentChanges(org string) []payment.Change
}

type monthsSource interface {
	RentMonths(org string) rentpaid.Months
}

// findRentChanges finds the months that a trust's finance team has not been sent, or that have changed since.
func (r *reader) findRentChanges() {
	source, ok := r.Source.(BooksSource)
	if !ok {
		return
	}
	for _, org := range r.affairs.Orgs {
		r.findUnsentRent(org)
		for _, c := range source.RentChanges(org) {
			r.addRentTask(taskRentChanged, org, c.Title, c.Detail)
		}
	}
}

func (r *reader) findUnsentRent(org string) {
	source, ok := r.Source.(monthsSource)
	if !ok {
		return
	}
	due := source.RentMonths(org).Due()
	if len(due) == 0 {
		return
	}
	detail := "Export the rent owed for " + due.Names() + "."
	if len(due.NeverSent()) > 0 {
		detail += " If the hosts have already been paid, record that instead."
	}
	title := "Hosts’ rent has not been sent to finance"
	if due.NotSent() > 0 { // corrections can outweigh it
		title = due.NotSent().String() + " of hosts’ rent has not been sent to finance"
	}
	r.addRentTask(taskRentNotSent, org, title, detail)
}

func (r *reader) addRentTask(kind marketplace.TaskKind, org, title, detail string) {
	if org != r.sys.OrgOn(r.me.Org, r.today) {
		detail = sentences("This is for "+r.OrgName(org)+".", detail)
	}
	r.addWorded(task{kind: kind}, text{title: title, detail: detail})
}
