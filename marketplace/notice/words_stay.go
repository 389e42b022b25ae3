package notice

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

// stay has only the dates and rent, unless the [Desk] has added who pays.
func (a *Agreement) stay() payment.Stay {
	if a.Stay != nil {
		return *a.Stay
	}
	b := a.folded()
	row := bookings.BookingRow{State: b.State, Dates: a.Dates, Week: a.Week, ArrivedOn: b.ArrivedOn, LeftOn: b.LeftOn}
	return payment.StayOf(bookings.PaymentFacts{}, &bookings.BookingDetail{BookingRow: row, Fold: *b}, nil)
}

func (a *Agreement) folded() *core.Booking {
	if a.booking != nil {
		return a.booking
	}
	return &core.Booking{State: core.StateConfirmed, Dates: a.Dates, Week: a.Week}
}

// termRows puts the lines about who is coming among a host's dates and money.
func (n *Notice) termRows(who block) []payment.Row {
	var first block
	if !n.Room.IsZero() && !n.OnlyRoom {
		first.add("Room", CleanText(n.RoomTitle))
	}
	switch {
	case n.Room.IsZero():
	case n.Key.Kind == kindCorrected && n.counted.Nights() <= 0:
		first.add("Correction", n.corrected())
	case n.Stage == Cancelled || n.Stage == Withdrawn:
		first.add("Dates", n.wholeStay(n.Dates))
	case !n.withholdsTerms():
		rows := n.rows()
		if rows.Arrives.Detail != "" {
			rows.Arrives.Detail = "(was " + n.Dates.From.DayAndMonth() + ")"
		}
		if rows.Leaves.Detail != "" {
			rows.Leaves.Detail = "(was " + n.Dates.To.DayAndMonth() + ")"
		}
		for i := range who { // the row above has the day
			who[i] = strings.Replace(who[i], "Flight lands: "+rows.Days.Booked.From.Long()+", ", "Flight lands: ", 1)
		}
		return slices.Concat(first.rows(), inLayout(rows.Arrives), who.rows(), inLayout(rows.Leaves), n.moneyRows(rows))
	}
	return append(first, who...).rows()
}

// moneyRows gives each sum once. The weekly rent and when the trust pays are only repeated where they may be news.
func (n *Notice) moneyRows(rows payment.Proposal) []payment.Row {
	if n.Stay == nil {
		return append(inLayout(rows.Rent, rows.Total, rows.Extra), n.payers(rows).rows()...)
	}
	isFirst := n.Stage == Asked || n.welcomesHost()
	if !isFirst && !n.hasPayerNews() {
		rows.Trust.Note = ""
	}
	proposesOnlyDates := n.change != Change{} && !slices.Contains(rows.Changed, rows.Rent)
	isAboutDates := n.Key.Kind == kindMoved || n.Key.Kind == kindDayBefore || proposesOnlyDates
	if isAboutDates && !isFirst {
		rows.Rent = payment.Row{}
	}
	rows.Rent.Value, rows.Rent.Detail = "", joinKnown(" ", rows.Rent.Value, rows.Rent.Detail) // the first of 2 rents must not stand out
	if rows.Guest.Value != "" && !n.Stay.Terms.ViaTrust {
		rows.Guest.Note = joinKnown(" ", paysDirectly, rows.Guest.Note)
	}
	hasNewTotal := slices.Contains(rows.Changed, rows.Total) // it says what the total was, which one payer may never have owed
	for _, payer := range []*payment.Row{&rows.Trust, &rows.Guest} {
		if payer.Value != "" && payer.Value == rows.Total.Value && !hasNewTotal {
			payer.Detail = rows.Total.Detail + afterNights(payer.Detail)
			payer.Note, rows.Total = joinKnown(" ", payer.Note, rows.Total.Note), payment.Row{}
		}
	}
	return inLayout(append([]payment.Row{rows.Rent, rows.Total}, rows.Payers()...)...)
}

const paysDirectly = "They pay you directly."

// afterNights returns the part of a payer's row that says when they pay.
func afterNights(detail string) string {
	nights, _, _ := strings.Cut(detail, ",")
	return detail[len(nights):]
}

func inLayout(rows ...payment.Row) (all []payment.Row) {
	for _, row := range rows {
		if row != (payment.Row{}) {
			all = append(all, row)
		}
	}
	return all
}

func (n *Notice) payers(rows payment.Proposal) (b block) {
	if n.Stay != nil {
		b.addRows(rows.Payers()...)
	} else if n.Pays != "" && n.change == (Change{}) {
		b.add("Who pays", CleanText(n.Pays))
	}
	return b
}

// rows describes the stay as it is, or as it would be after the notice's change.
func (n *Notice) rows() payment.Proposal {
	stay := n.stay()
	if n.change == (Change{}) {
		return payment.Proposal{Rows: stay.Rows(payment.ToHost)}
	}
	c := core.BookingChange{RentFrom: n.change.RentFrom}
	c.Facts.Dates = cmp.Or(n.change.Dates, n.Dates)
	c.Facts.Week = cmp.Or(n.change.Week, n.Week)
	c.Facts.Deadline = n.change.Deadline
	// It is priced from when it was asked, so that a reminder and a quotation have the same figures.
	return stay.After(n.folded(), &c, n.change.Asked.Date(), payment.ToHost)
}
