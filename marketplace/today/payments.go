package today

import (
	"cmp"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

const (
	taskRentChanged   core.TaskKind = "exported_rent_changed"
	taskRentNotSent   core.TaskKind = "rent_not_sent"
	taskRentNotPaid   core.TaskKind = "rent_not_paid"
	taskRentSentTwice core.TaskKind = "rent_sent_twice"
	taskHostNotPaid   core.TaskKind = "host_not_paid"
	taskRentToRecover core.TaskKind = "rent_to_recover"
	taskRentNoPayer   core.TaskKind = "rent_has_no_payer"
)

// daysToPay allows for a monthly payment run.
const daysToPay = 31

// findRentChanges finds the months that a trust's finance team has not been sent, or that have changed since.
func (r *reader) findRentChanges() {
	for _, org := range r.affairs.Orgs {
		review := r.RentReview(org)
		months := review.Months
		if estimate := review.Estimate; estimate.Stays > 0 {
			r.addEstimatedRent(org, estimate)
		} else {
			r.findUnsentRent(org, months.Due())
		}
		r.findSentRent(org, months)
		r.findUnsettledHosts(org, months)
		r.findMissingPayers(org, months)
		for _, c := range review.Changes {
			r.addRentTask(taskRentChanged, org, c.Title, c.Detail)
		}
	}
}

// findSentRent names all the months in one task, because a scheme that has just upgraded has marked none as paid.
func (r *reader) findSentRent(org string, months payment.Months) {
	if twice := months.Where(func(m payment.MonthProgress) bool { return m.Twice }); len(twice) > 0 {
		var advice string
		for _, m := range twice {
			advice = sentences(advice, m.TwiceAdvice())
		}
		r.addRentTask(taskRentSentTwice, org, "Rent owed for "+twice.Names()+" was exported on 2 computers", advice)
	}
	late := months.Where(func(m payment.MonthProgress) bool { return m.Waiting() > 0 && m.On+daysToPay <= r.today })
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

func (r *reader) findUnsettledHosts(org string, months payment.Months) {
	accounts := months.Accounts()
	for _, m := range months {
		for _, b := range m.Balances {
			if b.Unsettled() {
				b.Name = cmp.Or(r.PayeeName(b.Payee), "Host "+b.Reference())
				r.addUnsettledHost(org, m, b, accounts[b.Payee])
			}
		}
	}
}

func (r *reader) addUnsettledHost(org string, m payment.MonthProgress, b payment.Balance, account payment.Account) {
	reference := "The payee reference is " + b.Reference() + "."
	switch {
	case b.Lowered > 0:
		r.addRentTask(taskHostNotPaid, org, "Export "+m.Name()+" again, because "+b.Name+"’s unpaid rent has gone down by "+b.Lowered.String(),
			sentences("Send the new list to finance. If they have already paid the "+b.ToPay.String()+", mark it as paid instead.", reference))
	case account.Split():
		if account.Lowered == 0 && m.First == account.Held[0].First { // once, when the net amount is known
			r.addSplitAccount(payment.MarkNet{Account: account, Org: org, Name: b.Name, On: r.today}, reference)
		}
	case b.Missed > 0:
		r.addRentTask(taskHostNotPaid, org, b.Name+" has not been paid "+b.Missed.String()+" for "+m.Name(),
			sentences("Ask your finance team to pay this, then mark it as paid. It will not be on another month’s list.", reference))
	default:
		r.addRentTask(taskRentToRecover, org, "Check that "+b.ToRecover.String()+" has been recovered from "+b.Name,
			sentences("The list for "+m.Name()+" shows an overpayment that could not be deducted from this host’s rent.",
				"Ask your finance team whether they have the money back, then mark it as recovered.", reference))
	}
}

func (r *reader) addSplitAccount(c payment.MarkNet, reference string) {
	kind, title := taskHostNotPaid, c.Name+"’s unpaid rent and overpayment cancel each other out"
	if net := c.ToPay - c.ToRecover; net > 0 {
		title = c.Name + " has not been paid " + net.String()
	} else if net < 0 {
		kind, title = taskRentToRecover, "Check that "+(-net).String()+" has been recovered from "+c.Name
	}
	detail := sentences("There is "+c.ToPay.String()+" to pay for "+c.Held.Names()+", and "+c.ToRecover.String()+" to recover for "+c.Overpaid.Names()+".",
		"Ask finance to deduct one from the other. If they have already paid or invoiced either, mark each month separately.", reference)
	r.addRentTask(kind, c.Org, title, detail, command.Way{Label: "Mark as settled", Do: c, Open: true})
}

func (r *reader) findMissingPayers(org string, months payment.Months) {
	stays := "past stays"
	if ended := months.Where(func(m payment.MonthProgress) bool { return m.Ended && m.NoPayer > 0 }); len(ended) > 0 {
		stays = "stays in " + ended.Names()
	} else if review := r.RentReview(org); !review.NoPayers && !review.Estimate.NoPayer {
		return
	}
	r.addRentTask(taskRentNoPayer, org, "Record who pays for "+stays, "A stay with no payer is not on any list for finance, "+
		"so its host may not be paid. Record the payer on the booking, or set who usually pays from an earlier date.")
}

func (r *reader) findUnsentRent(org string, due payment.Months) {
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

// addEstimatedRent counts doubtful stays too, because their hosts may also be waiting for money.
func (r *reader) addEstimatedRent(org string, e payment.Estimate) {
	title, months := "Send "+e.Next.Time().Format("January")+"’s rent to finance", ""
	if len(e.Months) > 1 {
		title, months = "Send "+plural.Of(len(e.Months), "month")+" of rent to finance", "This covers "+e.Months.Names()+"."
	}
	amount := ""
	if pounds := (e.Months.NotSent() + 50) / 100; pounds > 0 { // corrections can outweigh it
		amount = "About " + payment.Pounds(pounds*100) + " for " + plural.Of(e.Hosts, "host") + "."
	}
	detail := sentences(amount, months, "Check that "+plural.Of(e.Stays, "stay")+" went as booked.")
	export := command.Way{Label: "Check and export", Do: payment.CheckAndExport{Org: org, Month: e.Next}, Open: true}
	r.addRentTask(taskRentNotSent, org, title, detail, export)
}

func (r *reader) addRentTask(kind core.TaskKind, org, title, detail string, ways ...command.Way) {
	if org != r.sys.OrgOn(r.me.Org, r.today) {
		detail = sentences("This is for "+r.OrgName(org)+".", detail)
	}
	r.addWorded(task{kind: kind}, text{title: title, detail: detail, ways: ways})
}
