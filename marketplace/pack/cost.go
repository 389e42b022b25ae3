package pack

import (
	"cmp"
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/rooms"
)

// yourCost says what the guest pays for all of the pack's rooms, beside the previous answer.
func (d *document) yourCost() {
	const heading = "You pay"
	panel := report.Section{Beside: true}
	if len(d.stays) == 0 {
		if d.mayRentElsewhere() {
			d.answer(panel, heading, "Not confirmed yet", "Ask us what the rent will be and who pays.")
		}
		return
	}
	everyNight := len(d.elsewhere()) == 0 && len(d.bedless()) == 0
	d.answer(panel, heading, d.cost(everyNight)...)
	if !everyNight {
		d.say("Ask us about your other nights.")
	}
}

// cost returns the guest's own rent, followed by what it covers and anything that adds to it.
func (p *Pack) cost(isTotal bool) []string {
	var rent, deposit core.Pence
	var paid, all int // nights
	var from core.Date
	for _, s := range slices.Concat(p.earlier, p.stays) {
		if !s.pay.Recorded() {
			return []string{"Not confirmed yet", "Ask us before you pay anything."}
		}
		_, guest := s.pay.Parts()
		from = cmp.Or(from, guest.Nights.From)
		rent += guest.Rent
		deposit += s.pay.Deposit
		paid += guest.Nights.Nights()
		all += s.pay.Rows(payment.ToGuest).Nights.Nights()
	}
	lines := []string{payment.Pounds(rent), "for " + plural.Of(paid, "night") + " from " + p.shortDay(from)}
	billsAreExtra := slices.ContainsFunc(p.stays, func(s stay) bool { return !s.includesBills() })
	switch {
	case rent == 0:
		lines = []string{"No rent", "for " + plural.Of(all, "night")}
	case isTotal && !billsAreExtra:
		lines[0] += " in total"
	}
	if deposit > 0 {
		lines[0] += ", plus a " + payment.Pounds(deposit) + " deposit"
	}
	if billsAreExtra {
		lines = append(lines, "Bills are not included.")
	}
	if slices.ContainsFunc(p.stays, func(s stay) bool { return s.People > 1 && rent > 0 || s.room.ProbablyTenancy() }) {
		lines = append(lines, "Your rent could go up.")
	}
	return lines
}

// rent gives one room's rent, and who pays which part.
func (d *document) rent(s *stay) {
	rows := s.pay.Rows(payment.ToGuest)
	total := "The rent for this stay comes to " + rows.Total.Value + "."
	if s.pay.Shared() {
		total = join(" ", rows.Total.Note, "Your part is "+rows.Total.Value+" for this stay.")
	}
	if s.People > 1 {
		total += " Your part may go up if another guest leaves."
	}
	d.say(join(" ", "The rent is "+join(", ", rows.Rent.Value, rows.Rent.Detail)+".", s.included(), total))
	notes := d.payers(rows)
	if s.pay.Recorded() && !mayPayRent(*s) {
		d.stress("You do not pay any rent for this room.")
	}
	d.say(join(" ", append(notes, s.openPayment())...), s.tenantMayOweMore(d.Journey.Today))
}

// payers adds the table of who pays what, and returns its notes.
func (d *document) payers(rows payment.Rows) (notes []string) {
	var table report.Section
	for _, row := range rows.Payers() {
		if row != rows.NoPayer {
			table.Rows = append(table.Rows, report.Row{Label: row.Label, Detail: row.Detail, Value: row.Value})
			notes = append(notes, row.Note)
		}
	}
	d.add(table)
	return notes
}

// tenantMayOweMore qualifies the dates and the total, which do not bind an assured tenancy.
func (s *stay) tenantMayOweMore(today core.Date) string {
	if !s.room.ProbablyTenancy() {
		return ""
	}
	return "You will probably be a tenant, so your stay will not end automatically. You may have to give " +
		command.RuleOn("tenant_gives_notice", today).String() + " of notice and pay more rent than this. " +
		"Ask " + s.landlord() + " to agree in writing to shorter notice."
}

func (s *stay) landlord() string {
	if s.inHome() {
		return "your host"
	}
	return "your landlord"
}

func (s *stay) includesBills() bool { return s.Fold.Included&core.IncludesBills != 0 }

// included adds to the services that the rent's row names.
func (s *stay) included() string {
	label := "It includes "
	if s.Fold.Included&rooms.PricedServices != 0 {
		label = "It also includes "
	}
	text := labelled(label, plural.And((s.Fold.Included &^ rooms.PricedServices).Names()))
	if text != "" {
		text += "."
	}
	if !s.includesBills() {
		return join(" ", text, "The room’s listing does not include bills, such as heating. Ask us what else you would pay.")
	}
	return text
}

// openPayment says what has not been agreed yet.
func (s *stay) openPayment() string {
	switch {
	case !s.pay.Recorded():
		return "We have not yet confirmed who will pay the rent. Ask your recruitment lead before you pay anything."
	case s.pay.WhenIsOpen():
		return "Ask your recruitment lead when to pay."
	}
	return ""
}
