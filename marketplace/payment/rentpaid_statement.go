package payment

import "settle.example/settle/marketplace/core"

// Statement is one host's part of an exported list.
type Statement struct {
	Balance
	Month    core.Date
	WhenPaid string // in the trust's words; may be empty
	Stays    []StatedStay

	LacksStay bool // the list leaves out one of their stays
	NewHost   bool // one of their rooms has had another host since
}

// StatedStay is what a [Statement] has for one booking.
type StatedStay struct {
	Booking     core.ID
	Guest       string
	Nights      StatedNights // in the list's own month
	Adjustments []StatedNights

	GuestPaysRest bool // the stay has later nights in that month, which the list does not pay for

	// These are as the host last heard them. Package thanks adds them.
	Leaves  core.Date // zero if the guest never came, or stays on under another booking
	HasLeft bool
	IsPast  bool // the leaving date has passed, whether or not that is recorded
	Deposit core.Pence
}

// StatedNights is some nights in one month. An adjustment's count and sum may be negative.
type StatedNights struct {
	Month core.Date
	Count int
	Span  core.Range
	Owed  core.Pence
}
