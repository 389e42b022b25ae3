package report

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"settle.example/settle/marketplace"
)

// TaxSource is what a statement of income reads.
type TaxSource interface {
	HostYears(ctx context.Context, person marketplace.ID) ([]marketplace.HostYear, error)
	Members(ctx context.Context) ([]marketplace.MemberRow, error)
	Homes(ctx context.Context) ([]marketplace.HomeRow, error)
}

// TaxStatement returns a host's income in each tax year, for them to keep. A zero host is the user. It names no guest.
func TaxStatement(ctx context.Context, source TaxSource, host marketplace.ID, system string, made time.Time) (Report, error) {
	years, err := source.HostYears(ctx, host)
	if err != nil {
		return Report{}, err
	}
	members, err := source.Members(ctx)
	if err != nil {
		return Report{}, err
	}
	var name string
	for _, m := range members {
		if m.Person.ID == host || host.IsZero() && m.This {
			host, name = m.Person.ID, m.Name
		}
	}
	who := Section{Heading: "Host", Paragraphs: []string{name}}
	homes, err := source.Homes(ctx)
	if err != nil {
		return Report{}, err
	}
	for _, h := range homes {
		if cmp.Or(h.Facts.Host, h.Owner) == host && h.RoomCount > 0 && h.Address != "" {
			who.Paragraphs = append(who.Paragraphs, h.Address)
		}
	}
	today := marketplace.DateOf(made)
	r := Report{
		Title: "Income statement", Subtitle: name, System: system, Made: made,
		Sections: []Section{who}, Notes: marketplace.TaxNotes(today),
	}
	for _, y := range years {
		s := Section{Heading: fmt.Sprintf("Tax year %s (%s to %s)", y.Year, y.From.Long(), (y.To - 1).Long())}
		s.Paragraphs = append([]string{fmt.Sprintf("You have earned %s so far. With the bookings already agreed, you can "+
			"expect to earn %s in total. Your Rent a Room limit is %s.",
			y.Earned, y.Expected, y.Limit)}, y.Notes(today)...)
		if len(y.PerBooking) > 0 {
			s.Table = incomeTable(y.PerBooking)
		}
		r.Sections = append(r.Sections, s)
	}
	return r, nil
}

func incomeTable(bookings []marketplace.HostIncome) *Table {
	t := &Table{Caption: "Income by booking", Columns: []Column{
		{Title: "Room"},
		{Title: "Nights", Align: AlignRight},
		{Title: "Earned", Align: AlignRight},
		{Title: "Expected", Align: AlignRight},
		{Title: "Calculation"},
	}}
	for _, b := range bookings {
		if b.Other {
			b.Title += " (not covered by Rent a Room)"
		}
		t.Rows = append(t.Rows, []Cell{Text(b.Title), Int(int64(b.Nights)), Pence(int64(b.Earned)), Pence(int64(b.Amount)), Text(b.Calculation)})
	}
	return t
}
