package today

import (
	"settle.example/settle/internal/rentpaid"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/payment"
)

const (
	taskRentChanged   marketplace.TaskKind = "exported_rent_changed"
	taskRentNotSent   marketplace.TaskKind = "rent_not_sent"
	taskRentNotPaid   marketplace.TaskKind = "rent_not_paid"
	taskRentSentTwice marketplace.TaskKind = "rent_sent_twice"
)

// daysToPay allows for a monthly payment run.
const daysToPay = 31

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
		if books, ok := r.Source.(monthsSource); ok {
			months := books.RentMonths(org)
			r.findUnsentRent(org, months.Due())
			r.findSentRent(org, months)
		}
		for _, c := range source.RentChanges(org) {
			r.addRentTask(taskRentChanged, org, c.Title, c.Detail)
		}
	}
}

// findSentRent names all the months in one task, because a scheme that has just upgraded has marked none as paid.
func (r *reader) findSentRent(org string, months rentpaid.Months) {
	if twice := months.Where(func(m rentpaid.Month) bool { return m.Twice }); len(twice) > 0 {
		r.addRentTask(taskRentSentTwice, org, "Rent owed for "+twice.Names()+" was exported on 2 computers", rentpaid.TwiceAdvice)
	}
	late := months.Where(func(m rentpaid.Month) bool { return m.Sent > 0 && m.On+daysToPay <= r.today })
	if len(late) == 0 {
		return
	}
	next := "Then mark it as paid."
	if len(late) > 1 {
		next = "Then mark the latest month as paid, and include the earlier months."
	}
	r.addRentTask(taskRentNotPaid, org, late.Sent().String()+" of hosts’ rent was sent to finance, but is not marked as paid",
		sentences("Check that your finance team has paid the rent for "+late.Names()+".", next))
}

func (r *reader) findUnsentRent(org string, due rentpaid.Months) {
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
