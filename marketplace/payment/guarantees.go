package payment

import (
	"context"
	"io"
	"time"

	"settle.example/settle/assets"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/report"
)

// GuaranteesSource is the store.
type GuaranteesSource interface {
	Arrivals(context.Context, guests.ArrivalFilter) ([]guests.ArrivalRow, error)
	WithView(context.Context, func(command.View) error) error
}

// Guarantee is a person for whom an organisation has agreed, or been asked, to be a guarantor. Name is their alias if
// the user cannot read it.
type Guarantee struct {
	Arrival core.ID
	Name    string
	Home    core.NextHome
	Left    core.Date // the trust
}

// ReadGuarantees returns the guarantees that the user's trust gives or its arrivals have. A guarantee
// outlasts a closed record.
func ReadGuarantees(ctx context.Context, src GuaranteesSource) (all []Guarantee, _ error) {
	rows, err := src.Arrivals(ctx, guests.ArrivalFilter{Closed: true})
	if err != nil {
		return nil, err
	}
	err = src.WithView(ctx, func(v command.View) error {
		sys, me := v.System(), v.Actor()
		today := core.DateOf(v.Now())
		for _, row := range rows {
			a, err := v.Arrival(row.Arrival)
			if err != nil {
				return err
			}
			home := a.NextHome()
			counts := home.Org != "" && home.Guarantor != core.GuarantorRefused && a.JoinedTo.IsZero()
			if counts && (a.LookedAfterBy(sys, me, today) || sys.IsLeadAt(me, home.Org, today)) {
				all = append(all, Guarantee{a.ID, row.Name, home, a.LeftOn()})
			}
		}
		return nil
	})
	return all, err
}

// GuaranteesReport returns the guarantees as a document with one section.
func GuaranteesReport(all []Guarantee, ref *assets.Reference, now time.Time) report.Report {
	table := &report.Table{Columns: []report.Column{
		{Title: "Name"}, {Title: "Guarantor"}, {Title: "Status"}, {Title: "Moving date"}, {Title: "Left the trust"},
	}}
	for _, g := range all {
		table.Rows = append(table.Rows, []report.Cell{
			report.Text(g.Name), report.Text(ref.OrganisationName(g.Home.Org)), report.Text(g.Home.Guarantor.Label()),
			dateCell(g.Home.From), dateCell(g.Left),
		})
	}
	return report.Report{Title: "Guarantees", Made: now, Sections: []report.Section{{Heading: "Guarantees", Table: table}}}
}

// GuaranteesWriter writes the report as a workbook if the file's name asks for one, and otherwise as CSV.
func GuaranteesWriter(r report.Report, path string) func(io.Writer) error {
	return func(w io.Writer) error {
		if report.FormatOf(path) == "xlsx" {
			return report.WriteXLSX(w, r)
		}
		return report.WriteCSV(w, r, report.CSV{BOM: true})
	}
}
