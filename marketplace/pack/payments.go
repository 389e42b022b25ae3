package pack

import (
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/report"
)

const pagePayments = "Your payments"

// payments returns everything that the guest pays for the pack's rooms, in order. It adds up to [Pack.cost].
func (p *Pack) payments() (all []report.Row) {
	for _, s := range slices.Concat(p.earlier, p.stays) {
		for _, due := range s.pay.GuestPayments() {
			row := report.Row{Label: "Date to be agreed", Value: payment.Pounds(due.Amount), Detail: "Deposit"}
			if !due.On.IsZero() {
				row.Label = p.shortDay(due.On)
			}
			if !due.IsDeposit() {
				row.Detail = "Rent for " + plural.Of(due.Nights, "night")
			}
			row.Detail += ", to " + due.To
			if due.To == payment.YourHost {
				row.Detail = join(" ", row.Detail, firstName(s.HostName, ""))
			}
			all = append(all, row)
		}
	}
	return all
}

func (d *document) yourPayments() {
	if d.payments() != nil {
		d.fold(pagePayments, "")
		d.anchor(anchorPayments)
		d.listPayments()
	}
}

func (d *document) listPayments() {
	if d.payments() == nil {
		return
	}
	d.add(report.Section{Rows: d.payments()})
	if slices.ContainsFunc(d.stays, func(s stay) bool { return !s.pay.Recorded() }) {
		d.say("This list leaves out any rent for which we have not yet confirmed who will pay.")
	}
	if slices.ContainsFunc(d.stays, func(s stay) bool { return s.pay.Days().Undecided }) {
		d.say(datesMayChange)
	}
	d.say("This list does not show what you have already paid. If you have signed an agreement with other dates, use those dates.")
}

const datesMayChange = "These dates may change. Your nights count from when you move in."
