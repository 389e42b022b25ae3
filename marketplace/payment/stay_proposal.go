package payment

import (
	"slices"
	"strings"

	"settle.example/settle/marketplace/core"
)

// Proposal is a stay as a change would leave it. Emails, calls and the window all show these rows.
type Proposal struct {
	Rows
	Changed []Row // the dates, rent and total that are new. Each says what it replaces
	Extra   Row   // how much more rent there is, and who would pay it. It is zero unless the total rises
}

// InBrief returns all that someone has to read before they answer.
func (p Proposal) InBrief() []Row {
	if p.Extra.Detail != "" { // it names the payer, whose own row would read as a second charge
		return append(slices.Clip(p.Changed), p.Extra)
	}
	return thatApply(slices.Concat(p.Changed, []Row{p.Extra}, p.Payers())...)
}

// After describes a change to the stay's booking, as if it were agreed on a day.
func (s Stay) After(b *core.Booking, c *core.BookingChange, on core.Date, to Reader) Proposal {
	if b = b.AsAgreed(); c.Facts.Dates.From != b.Dates.From { // the answer decides the first night
		s.dues = nil
	}
	was, next := s.Of(b), s.Of(b.After(c, on))
	old, p := was.Rows(to), Proposal{Rows: next.Rows(to), Extra: extraRow(was, next, to)}
	oldRent := old.Rent.Value
	if len(b.Earlier) > 0 {
		oldRent = b.Rents()
	}
	mark := func(row *Row, was Row, label, replaces string) {
		if *row == was {
			return
		}
		row.Label, row.Detail = label, strings.TrimSpace(row.Detail+" (was "+replaces+")")
		if row == &p.Rent && c.RentFrom.IsZero() && c.Facts.Week != b.Week && c.Facts.Deadline.Date() > p.Nights.From {
			row.Note = newRentStarts(max(on, p.Nights.From), to)
		}
		p.Changed = append(p.Changed, *row)
	}
	mark(&p.Arrives, old.Arrives, "New arrival date", old.Arrives.Value)
	mark(&p.Leaves, old.Leaves, "New leaving date", old.Leaves.Value)
	mark(&p.Rent, old.Rent, "New rent", oldRent)
	mark(&p.Total, old.Total, "New total", old.Total.Value)
	return p
}

func newRentStarts(by core.Date, to Reader) string {
	when := "it is agreed"
	if to == ToHost {
		when = "your answer is recorded"
	}
	return "The new rent starts when " + when + ". These totals assume that is by " + by.Time().Format("Monday 2 January") + "."
}

// extraRow leaves it to the payers' own rows if one of them would pay less.
func extraRow(was, next Stay, to Reader) Row {
	more := next.Rent() - was.Rent()
	if more <= 0 {
		return Row{}
	}
	row := Row{Label: "Extra rent", Value: Pounds(more)}
	before, _ := was.Parts()
	after, _ := next.Parts()
	trust := after.Rent - before.Rent
	if next.Recorded() && trust >= 0 && trust <= more {
		row.Detail = next.fromWhom(trust, more-trust, to)
	}
	return row
}

// InSentences joins rows for a task or a list.
func InSentences(rows ...Row) string {
	var all []string
	for _, r := range rows {
		all = append(all, strings.TrimSpace(r.String()+". "+r.Note))
	}
	return strings.Join(all, " ")
}

// IsPaidByFinance reports whether any of the rent reaches the host from a trust.
func (s Stay) IsPaidByFinance() bool {
	trust, _ := s.Parts()
	return trust != Part{} || s.Terms.ViaTrust
}
