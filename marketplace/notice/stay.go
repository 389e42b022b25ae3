package notice

import (
	"cmp"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/payment"
)

// stay has only the dates and rent, unless the store has added who pays.
func (a *Agreement) stay() payment.Stay {
	if a.Stay != nil {
		return *a.Stay
	}
	b := a.folded()
	row := marketplace.BookingRow{Dates: a.Dates, Week: a.Week, ArrivedOn: b.ArrivedOn, LeftOn: b.LeftOn}
	return payment.Of(marketplace.PaymentFacts{}, &marketplace.BookingDetail{BookingRow: row, Fold: *b}, nil)
}

func (a *Agreement) folded() *marketplace.Booking {
	if a.booking != nil {
		return a.booking
	}
	return &marketplace.Booking{Dates: a.Dates, Week: a.Week}
}

// stayBlocks gives a host the dates and rent, and then who pays.
func (n *Notice) stayBlocks() (stay, payers block) {
	if n.Room.IsZero() {
		return nil, nil
	}
	if !n.OnlyRoom {
		stay.add("Room", typed(n.RoomTitle))
	}
	switch {
	case n.Key.Kind == kindCorrected && n.counted.Nights() <= 0:
		stay.add("Correction", n.corrected())
		return stay, nil
	case n.Stage == Cancelled || n.Stage == Withdrawn:
		stay.add("Dates", n.wholeStay(n.Dates))
		return stay, nil
	}
	rows := n.rows()
	stay.addRows(rows.Arrives, rows.Leaves, rows.Rent, rows.Total)
	return stay, n.payers(rows)
}

func (n *Notice) payers(rows payment.Rows) (b block) {
	if n.Stay != nil {
		b.addRows(rows.Payers()...)
	} else if n.Pays != "" && n.change == (Change{}) {
		b.add("Who pays", typed(n.Pays))
	}
	return b
}

// rows describes the stay as it is, or as it would be after the notice's change.
func (n *Notice) rows() payment.Rows {
	was := n.stay().Rows(payment.ToHost)
	if n.change == (Change{}) {
		return was
	}
	c := marketplace.BookingChange{RentFrom: n.change.RentFrom}
	c.Facts.Dates, c.Facts.Week = cmp.Or(n.change.Dates, n.Dates), cmp.Or(n.change.Week, n.Week)
	asked := n.change.Asked.Date() // not today, so that a reminder and a quotation have the same figures
	next := n.folded().After(&c, asked)
	nights := marketplace.Range{From: cmp.Or(next.ArrivedOn, next.Dates.From), To: cmp.Or(next.LeftOn, next.Dates.To)}
	rows := n.stay().Corrected(next, nights, nil).Rows(payment.ToHost)
	markNew(&rows.Arrives, was.Arrives, "New arrival date", was.Arrives.Value)
	markNew(&rows.Leaves, was.Leaves, "New leaving date", was.Leaves.Value)
	markNew(&rows.Rent, was.Rent, "New rent", cmp.Or(n.rents, was.Rent.Value))
	markNew(&rows.Total, was.Total, "New total", was.Total.Value)
	if c.Facts.Week != n.Week && c.RentFrom.IsZero() && n.change.Deadline.Date() > nights.From {
		rows.Rent.Note = "The new rent starts when your answer is recorded. These totals assume that is by " + weekday(max(asked, nights.From)) + "."
	}
	return rows
}

// markNew labels a row that a change alters, and says what it replaces.
func markNew(row *payment.Row, was payment.Row, label, replaces string) {
	if *row == was {
		return
	}
	if row.Detail != "" {
		row.Detail += " "
	}
	row.Label = label
	row.Detail += "(was " + replaces + ")"
}
