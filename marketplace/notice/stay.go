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
	case n.withholdsTerms():
		return stay, nil
	}
	rows := n.rows()
	stay.addRows(rows.Arrives, rows.Leaves, rows.Rent, rows.Total, rows.Extra)
	return stay, n.payers(rows)
}

func (n *Notice) payers(rows payment.Proposal) (b block) {
	if n.Stay != nil {
		b.addRows(rows.Payers()...)
	} else if n.Pays != "" && n.change == (Change{}) {
		b.add("Who pays", typed(n.Pays))
	}
	return b
}

// rows describes the stay as it is, or as it would be after the notice's change.
func (n *Notice) rows() payment.Proposal {
	if n.change == (Change{}) {
		return payment.Proposal{Rows: n.stay().Rows(payment.ToHost)}
	}
	c := marketplace.BookingChange{RentFrom: n.change.RentFrom}
	c.Facts.Dates, c.Facts.Week, c.Facts.Deadline = cmp.Or(n.change.Dates, n.Dates), cmp.Or(n.change.Week, n.Week), n.change.Deadline
	// It is priced from when it was asked, so that a reminder and a quotation have the same figures.
	return n.stay().After(n.folded(), &c, n.change.Asked.Date(), payment.ToHost)
}
