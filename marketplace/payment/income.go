package payment

import (
	"cmp"
	"context"
	"time"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/report"
)

// IncomeSource is the store.
type IncomeSource interface {
	HostSource
	HostRentSource
	report.TaxSource
}

// ReadIncomeStatement returns a host's income statement, with who pays and when they paid. A zero host is the user.
func ReadIncomeStatement(ctx context.Context, source IncomeSource, host core.ID, me command.Me, now time.Time) (report.Report, error) {
	r, err := report.TaxStatement(ctx, source, host, now, func(income nights.HostIncome) (string, error) {
		stay, err := source.WhoPays(ctx, income.Booking)
		return payersOfNights(stay, income.Dates), err
	})
	if err != nil {
		return r, err
	}
	amounts, err := source.HostRent(ctx, cmp.Or(host, me.Person))
	if len(amounts.ByMonth()) > 0 {
		r.Sections = append(r.Sections, trustPaymentsSection(amounts))
	}
	return r.MadeBy(me), err
}

// payersOfNights says who pays for some nights of a stay, or nothing if that is not recorded. It names no guest.
func payersOfNights(stay Stay, nights core.Range) string {
	trust, guest := stay.Parts()
	byTrust, byGuest := trust.Nights.Overlaps(nights), guest.Nights.Overlaps(nights)
	switch {
	case byTrust && byGuest:
		return stay.Trust + ", and the guest from " + max(guest.Nights.From, nights.From).Short()
	case byTrust:
		return stay.Trust
	case byGuest && stay.Terms.ViaTrust:
		return "The guest, through " + stay.Trust
	case byGuest:
		return "The guest"
	}
	return ""
}

func trustPaymentsSection(amounts Amounts) report.Section {
	t := &report.Table{Columns: []report.Column{{Title: "Month of stay"}, {Title: "Amount", Align: report.AlignRight}, {Title: "Status"}}}
	for _, a := range amounts.ByMonth() {
		month := a.Month.Time().Format("January 2006")
		t.Rows = append(t.Rows, []report.Cell{report.Text(month), report.Pence(int64(a.Pence)), report.Text(a.Status())})
	}
	return report.Section{Heading: "Payments from trusts", Table: t, Paragraphs: []string{
		amounts.Summary(), "This does not include rent that a guest pays directly to you. Check the dates against your bank statements.",
	}}
}
