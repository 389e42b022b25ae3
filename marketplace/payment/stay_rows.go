package payment

import (
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// Reader is who some [Rows] are addressed to.
type Reader uint8

// The readers.
const (
	ToStaff Reader = iota
	ToHost
	ToGuest
)

// Row is one labelled fact about a stay. Its only typed texts are when the trust pays and an organisation's name.
type Row struct {
	Label  string // "Trust pays"
	Value  string // "£480"
	Detail string // "for 28 nights from 25 January"
	Note   string // a sentence to show below, if one is needed
}

// String returns the row as one line, without its note.
func (r Row) String() string { return strings.TrimSpace(r.Label + ": " + r.Value + " " + r.Detail) }

// Rows are a stay's dates, rent and payers, as emails, guides and screens show them. A row that does not apply is zero.
type Rows struct {
	Nights                         core.Range
	Days                           bookings.StayDays
	Arrives, Leaves, Rent, Total   Row
	Trust, Guest, NoPayer, Deposit Row

	divided Row // the total and both its parts, if the trust and the guest each pay some
}

// AtAGlance returns the dates, the rent and who pays it in as few rows as it can, for a page that has several stays.
func (r Rows) AtAGlance() []Row {
	dates := Row{Label: "Dates", Value: r.Nights.From.DayAndMonth() + " to " + r.Nights.To.DayAndMonth()}
	rows := []Row{dates, r.Trust, r.Guest, r.Deposit}
	if r.divided != (Row{}) {
		rows = []Row{dates, r.divided, r.Deposit}
	} else if r.Trust == (Row{}) && r.Guest == (Row{}) {
		rows = []Row{dates, r.Total, r.NoPayer, r.Deposit}
	}
	return thatApply(rows...)
}

// Payers returns the rows that say who pays what.
func (r Rows) Payers() []Row { return thatApply(r.Trust, r.Guest, r.NoPayer, r.Deposit) }

func thatApply(rows ...Row) []Row {
	return slices.DeleteFunc(rows, func(row Row) bool { return row == Row{} })
}

// Pounds writes an amount as rows do: "£480" or "£139.50".
func Pounds(p core.Pence) string { return strings.TrimSuffix(p.String(), ".00") }

// Rows describes the nights as they happened, or else as they are expected.
func (s Stay) Rows(to Reader) Rows {
	nights := s.ownNights()
	r := Rows{
		Nights:  nights,
		Days:    s.days,
		Arrives: s.arrivalRow(),
		Leaves:  Row{Label: "Leaves", Value: inFull(nights.To)},
		Rent:    s.rentRow(nights),
		Total:   s.totalRow(nights, to),
		Deposit: s.depositRow(to),
	}
	if s.left {
		r.Leaves.Label = "Left"
	}
	if !s.Recorded() {
		r.NoPayer = Row{Label: "Who pays", Value: "Not recorded yet"}
	}
	if s.isAwaited() {
		r.NoPayer.Value = "Not known yet"
	}
	trust, guest := s.Parts()
	if trust != (Part{}) {
		r.Trust = s.trustRow(trust, to)
	}
	if guest != (Part{}) {
		r.Guest = s.guestRow(guest, to)
	}
	if trust != (Part{}) && guest != (Part{}) {
		r.divided = Row{Label: "Rent", Value: r.Total.Value, Detail: s.fromWhom(trust.Rent, guest.Rent, to)}
	}
	return r
}

func inFull(d core.Date) string { return d.Time().Format("Monday 2 January 2006") }

// arrivalRow leaves a late guest's day to the line about her flight, because that may change again.
func (s Stay) arrivalRow() Row {
	label, day := s.days.Arrival("Arrived")
	switch {
	case day > s.nights.From:
		return Row{Label: label, Value: inFull(day), Note: "Rent counts from " + s.nights.From.DayAndMonth() + "."}
	case !day.IsZero():
		return Row{Label: label, Value: inFull(day)}
	case s.days.MovesIn > s.days.Booked.From:
		return Row{Label: "Booked from", Value: inFull(s.days.Booked.From)}
	}
	return Row{Label: "Arrives", Value: inFull(s.nights.From)}
}

// ownNights ends early for a guest who leaves a shared room.
func (s Stay) ownNights() core.Range {
	nights := s.nights
	for _, g := range s.guests {
		if g.id == s.only {
			nights.To = min(nights.To, g.leaves)
		}
	}
	return nights
}

func weekly(p core.Pence) string { return Pounds(p) + " a week" }

func (s Stay) rentRow(nights core.Range) Row {
	row := Row{Label: "Rent", Value: weekly(s.priced.Week)}
	var details []string
	if s.Shared() {
		details = append(details, "for the whole room")
	}
	if included := s.included & rooms.PricedServices; included != 0 {
		details = append(details, "including "+plural.And(included.Names()))
	}
	for i, at := range s.priced.ByRent(nights) {
		if i == 0 {
			row.Value = weekly(at.Week)
		} else {
			details = append(details, "then "+weekly(at.Week)+" from "+at.Nights.From.DayAndMonth())
		}
	}
	row.Detail = strings.Join(details, ", ")
	return row
}

func (s Stay) totalRow(nights core.Range, to Reader) Row {
	row := Row{Label: "Total", Value: Pounds(s.Rent()), Detail: "for " + plural.Of(nights.Nights(), "night")}
	if s.Shared() {
		row.Note = dividedEqually
	}
	if to == ToGuest && !s.only.IsZero() {
		row.Label = "Your part"
	}
	return row
}

func (p Part) row(label string) Row {
	return Row{Label: label, Value: Pounds(p.Rent), Detail: "for " + plural.Of(p.Nights.Nights(), "night") + " from " + p.Nights.From.DayAndMonth()}
}

// fromWhom follows an amount, and says who pays it.
func (s Stay) fromWhom(trust, guest core.Pence, to Reader) string {
	fromGuest := "from the guest"
	if s.Terms.ViaTrust {
		fromGuest += ", through the trust"
	} else if to == ToHost {
		fromGuest += ", who pays you directly"
	}
	switch {
	case guest == 0:
		return "from the trust"
	case trust == 0:
		return fromGuest
	}
	return "(" + Pounds(trust) + " from the trust and " + Pounds(guest) + " " + fromGuest + ")"
}

func (s Stay) trustRow(p Part, to Reader) Row {
	if to == ToGuest {
		return p.row("Your trust pays")
	}
	row := p.row("Trust pays")
	if to == ToHost {
		row.Note = WhenPaid(s.facts)
	}
	return row
}

func (s Stay) guestRow(p Part, to Reader) Row {
	row := p.row("Guest pays")
	switch via := s.Terms.ViaTrust; {
	case s.provider != "" && to == ToGuest:
		row.Label, row.Note = "You pay "+s.guestsPayee(via), "Ask your recruitment lead how to pay."
	case s.provider != "" && to == ToStaff:
		row.Note = "The guest pays " + s.payee(s.provider) + "."
	case via && to == ToHost: // when the guest pays says nothing about when the host is paid
		row.Label, row.Note = "Guest pays through the trust", WhenPaid(s.facts)
		return row
	case via && to == ToGuest:
		row.Label, row.Note = "You pay your trust", "The trust then pays your host."
	case via:
		row.Label, row.Note = "Guest pays the trust", "The trust then pays the host."
	case to == ToGuest:
		row.Label = "You pay your host"
	}
	if note := s.advanceNote(p); note != "" {
		row.Note = strings.TrimSpace(row.Note + " " + note)
		return row
	}
	row.Detail += ", " + s.instalments(p.Nights)
	return row
}

// instalments follows a total, so it never lets that read as the amount of each payment.
func (s Stay) instalments(nights core.Range) string {
	when := s.Terms.When
	switch once := isOnePayment(when, nights); {
	case when == core.FrequencyUnset:
		return "on dates to be agreed"
	case once && when == core.MonthlyInArrears:
		return "in one payment at the end of the month"
	case once:
		return "in one payment in advance"
	}
	if rents := s.paid(viaTrust|byGuest, s.priced, nights); when == core.WeeklyInAdvance && len(rents) == 1 {
		return "at " + weekly(rents[0].Week) + " in advance"
	}
	return "split into payments " + Frequencies[when].Words
}

func (s Stay) depositRow(to Reader) Row {
	if s.Deposit == 0 {
		return Row{}
	}
	row := Row{Label: "Deposit", Value: Pounds(s.Deposit), Detail: "to " + s.guestsPayee(false)}
	if to != ToGuest {
		row.Detail = "paid by the guest"
	}
	if s.Shared() {
		row.Note = oneDeposit
	}
	return row
}
