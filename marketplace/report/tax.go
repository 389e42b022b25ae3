package report

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/rooms"
)

// TaxSource is what a statement of income reads.
type TaxSource interface {
	HostYears(ctx context.Context, person core.ID) ([]nights.HostYear, error)
	Members(ctx context.Context) ([]query.MemberRow, error)
	Homes(ctx context.Context) ([]rooms.HomeRow, error)
}

// payerFunc says who pays for a booking's nights in a tax year, or nothing if that is not recorded.
type payerFunc = func(nights.HostIncome) (string, error)

// TaxStatement returns a host's income in each tax year, for them to keep. A zero host is the user. It names no guest.
func TaxStatement(ctx context.Context, source TaxSource, host core.ID, made time.Time, payerOf payerFunc) (Report, error) {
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
	today := core.DateOf(made)
	r := Report{
		Title: "Income statement", Subtitle: name, Made: made.In(core.London),
		Sections: []Section{who}, Notes: nights.TaxNotes(today),
	}
	for _, y := range years {
		s := Section{Heading: fmt.Sprintf("Tax year %s (%s to %s)", y.Year, y.From.Long(), (y.To - 1).Long())}
		s.Paragraphs = append([]string{incomeSentence(y, today)}, y.Notes(today)...)
		if len(y.PerBooking) > 0 {
			if s.Table, err = incomeTable(y.PerBooking, payerOf); err != nil {
				return Report{}, err
			}
		}
		r.Sections = append(r.Sections, s)
	}
	return r, nil
}

func incomeSentence(y nights.HostYear, today core.Date) string {
	if y.To <= today {
		return fmt.Sprintf("You earned %s. Your Rent a Room limit was %s.", y.Earned, y.Limit)
	}
	return fmt.Sprintf("You have earned %s so far. With the bookings already agreed, you can expect to earn %s in total. "+
		"Your Rent a Room limit is %s.", y.Earned, y.Expected, y.Limit)
}

func incomeTable(bookings []nights.HostIncome, payerOf payerFunc) (t *Table, err error) {
	t = &Table{Caption: "Income by booking", Shares: []float64{34, 14, 19, 19, 24, 30, 40}, Columns: []Column{
		{Title: "Room"},
		{Title: "Nights", Align: AlignRight},
		{Title: "Earned", Align: AlignRight},
		{Title: "Expected", Align: AlignRight},
		{Title: "Calculation"},
		{Title: "First and last night"},
		{Title: "Who pays"},
	}}
	byDate := func(a, b nights.HostIncome) int { return cmp.Compare(a.Dates.From, b.Dates.From) }
	for _, b := range slices.SortedStableFunc(slices.Values(bookings), byDate) {
		if b.Other {
			b.Title += " (not covered by Rent a Room)"
		}
		var payer string
		if !b.Booking.IsZero() {
			if payer, err = payerOf(b); err != nil {
				return nil, err
			}
		}
		t.Rows = append(t.Rows, []Cell{
			Text(b.Title), Int(int64(b.Nights)), Pence(int64(b.Earned)), Pence(int64(b.Amount)), Text(b.Calculation),
			Text(b.Dates.From.Short() + " to " + (b.Dates.To - 1).Short()), Text(cmp.Or(payer, "Not recorded")),
		})
	}
	return t, nil
}
