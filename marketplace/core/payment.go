package core

// Payer says who pays the first nights of a stay.
type Payer uint8

// The payers.
const (
	PayerUnset Payer = iota
	PayerGuest
	PayerTrust // the guest's organisation
)

// Frequency says when a guest pays their part of the rent.
type Frequency uint8

// The frequencies.
const (
	FrequencyUnset Frequency = iota
	WeeklyInAdvance
	MonthlyInAdvance
	MonthlyInArrears
)

// MaxPaidNights limits [PaymentTerms.Nights] to two years.
const MaxPaidNights = 731

// PaymentTerms says who pays the rent, until when and to whom. A trust with neither Nights nor Until pays for every night.
// Package payment writes and reads them.
type PaymentTerms struct {
	Payer    Payer     `cbor:"1,keyasint,omitzero"`
	Nights   int       `cbor:"2,keyasint,omitzero"` // how many the trust pays for
	Until    Date      `cbor:"3,keyasint,omitzero"` // or the last night that it pays for
	ViaTrust bool      `cbor:"4,keyasint,omitzero"` // the guest pays the trust, which pays the host
	When     Frequency `cbor:"5,keyasint,omitzero"`
}

// Valid reports whether the terms are in range and do not contradict themselves.
func (t PaymentTerms) Valid() bool {
	switch {
	case t.Payer > PayerTrust, t.When > MonthlyInArrears, t.Nights < 0, t.Nights > MaxPaidNights:
		return false
	case t.Payer == PayerUnset:
		return t == PaymentTerms{}
	case t.Payer == PayerGuest:
		return t.Nights == 0 && t.Until.IsZero()
	}
	return t.Until.IsZero() || t.Until.Valid() && t.Nights == 0
}

// PaymentDefaultSet is a statement of an organisation's usual terms, for people whose first night is From or later.
type PaymentDefaultSet struct {
	Org   string       `cbor:"1,keyasint"`
	From  Date         `cbor:"2,keyasint"`
	Terms PaymentTerms `cbor:"3,keyasint"`
}

// PaymentSet is a statement of one stay's terms. With [PayerUnset], the organisation's default applies.
type PaymentSet struct {
	Org     string       `cbor:"1,keyasint"` // the guest's
	Booking ID           `cbor:"2,keyasint"`
	Terms   PaymentTerms `cbor:"3,keyasint"`
	Deposit Pence        `cbor:"4,keyasint,omitzero"` // that the host has asked the guest for
}

// Kind implements [Fact].
func (PaymentDefaultSet) Kind() string { return "payment.default" }

// Kind implements [Fact].
func (PaymentSet) Kind() string { return "payment.set" }

// Version implements [Fact].
func (PaymentDefaultSet) Version() uint { return 1 }

// Version implements [Fact].
func (PaymentSet) Version() uint { return 1 }

// OwnerOrg returns the organisation whose leads may write this statement.
func (f *PaymentDefaultSet) OwnerOrg() string { return f.Org }

// OwnerOrg returns the guest's organisation.
func (f *PaymentSet) OwnerOrg() string { return f.Org }

// Valid refuses terms that have an Until date.
func (f *PaymentDefaultSet) Valid(Date) bool {
	return f.Org != "" && f.From.Valid() && f.Terms.Valid() && f.Terms.Until.IsZero()
}

// Valid requires the organisation, the booking and valid terms. The deposit may be zero.
func (f *PaymentSet) Valid(Date) bool {
	return f.Org != "" && !f.Booking.IsZero() && f.Terms.Valid() && f.Deposit >= 0
}

// GuestPayerSet is a statement of who pays one guest's rent. It replaces a default that has another payer.
type GuestPayerSet struct {
	Org     string `cbor:"1,keyasint"`
	Arrival ID     `cbor:"2,keyasint"`
	Payer   Payer  `cbor:"3,keyasint"`
}

// Kind implements [Fact].
func (GuestPayerSet) Kind() string { return "payment.guest" }

// Version implements [Fact].
func (GuestPayerSet) Version() uint { return 1 }

// OwnerOrg returns the organisation whose leads may write this statement.
func (f *GuestPayerSet) OwnerOrg() string { return f.Org }

// Valid accepts only the guest or the trust as the payer.
func (f *GuestPayerSet) Valid(Date) bool {
	return f.Org != "" && !f.Arrival.IsZero() && (f.Payer == PayerGuest || f.Payer == PayerTrust)
}

// MaxRentRows is how many rows one [RentExported] holds, so that it fits into an entry.
const MaxRentRows = 800

// RentExported is a statement of the rows in a month's list of rent owed, as it was saved for finance. A longer list
// continues in its author's next entries. It is not sealed: everyone who exports must read all earlier lists, and its
// amounts follow from dates, rents and terms that are not sealed either.
type RentExported struct {
	Org      string    `cbor:"1,keyasint"`
	Month    Date      `cbor:"2,keyasint"`           // its first day
	Through  Date      `cbor:"3,keyasint"`           // the first night that had not been slept, or the next month's first
	Covers   []string  `cbor:"4,keyasint,omitempty"` // Org and its predecessors at the time
	Replaces []Ref     `cbor:"5,keyasint,omitempty"` // the month's earlier lists that its author knew
	Part     int       `cbor:"6,keyasint,omitzero"`  // from 0
	Parts    int       `cbor:"7,keyasint"`
	Rows     []RentRow `cbor:"8,keyasint,omitempty"`

	AsBooked []PaidAsBooked `cbor:"9,keyasint,omitempty"` // in the first part only
}

// PaidAsBooked is a lead's decision to pay for some nights of a booking, wherever its guests were. It holds no reason.
type PaidAsBooked struct {
	Booking ID    `cbor:"1,keyasint"`
	Nights  Range `cbor:"2,keyasint"`
}

// RentRow is consecutive nights of one booking, in one month and at one rent.
type RentRow struct {
	Booking   ID    `cbor:"1,keyasint"`
	From      Date  `cbor:"2,keyasint"`
	Nights    int   `cbor:"3,keyasint,omitzero"` // negative if they are taken back; zero if only the rounding changed
	Week      Pence `cbor:"4,keyasint,omitzero"`
	Owed      Pence `cbor:"5,keyasint,omitzero"`
	FromGuest bool  `cbor:"6,keyasint,omitzero"` // the guest pays this to the trust
	Adjusts   bool  `cbor:"7,keyasint,omitzero"` // it corrects or completes an earlier list
	Exported  Date  `cbor:"8,keyasint,omitzero"` // when it was first in a list
}

// Kind implements [Fact].
func (RentExported) Kind() string { return "payment.exported" }

// Version implements [Fact].
func (RentExported) Version() uint { return 1 }

// OwnerOrg returns the organisation whose leads may write this statement.
func (f *RentExported) OwnerOrg() string { return f.Org }

// valid requires the row to stay within one month, and limits amounts so that no sum overflows.
func (r *RentRow) valid() bool {
	const most = 1 << 40 // pence
	last := r.From + Date(max(r.Nights, -r.Nights, 1)) - 1
	return !r.Booking.IsZero() && r.From.Valid() && r.Nights >= -31 && r.Nights <= 31 && last.Time().Month() == r.From.Time().Month() &&
		r.Week >= 0 && r.Week <= most && r.Owed >= -most && r.Owed <= most && r.Exported.Valid()
}

// Valid requires valid rows, and a part of a list for one month.
func (f *RentExported) Valid(Date) bool {
	for _, r := range f.Rows {
		if !r.valid() {
			return false
		}
	}
	return f.Org != "" && f.Month.Valid() && f.Month.Time().Day() == 1 && f.Through >= f.Month && f.Through <= f.Month+31 &&
		f.Part >= 0 && f.Part < f.Parts && len(f.Rows) <= MaxRentRows
}

// RentPaid is a statement that finance has paid one exported list. Without On, Outside or Undated, it undoes that.
type RentPaid struct {
	Org     string `cbor:"1,keyasint"`
	List    Ref    `cbor:"2,keyasint"` // the first part of its [RentExported]
	On      Date   `cbor:"3,keyasint,omitzero"`
	Outside bool   `cbor:"4,keyasint,omitzero"` // the list was recorded without a file, because it had already been paid
	Undated bool   `cbor:"5,keyasint,omitzero"` // it was marked together with a later month
}

// Kind implements [Fact].
func (RentPaid) Kind() string { return "payment.paid" }

// Version implements [Fact].
func (RentPaid) Version() uint { return 1 }

// OwnerOrg returns the organisation whose leads may write this statement.
func (f *RentPaid) OwnerOrg() string { return f.Org }

// Valid requires the organisation and the list. The date may be zero.
func (f *RentPaid) Valid(Date) bool {
	return f.Org != "" && !f.List.IsZero() && f.List.Seq <= maxSeq && (f.On.IsZero() || f.On.Valid())
}

// PayeePaid is a statement that one payee's rows of an exported list were settled on a day, or else are not. It overrides
// the list's [RentPaid]. It names rows, so that it holds when their host is merged, renamed or made a member.
type PayeePaid struct {
	Org   string `cbor:"1,keyasint"`
	List  Ref    `cbor:"2,keyasint"` // the first part of its [RentExported]
	Rows  []uint `cbor:"3,keyasint"` // from 0, counted through all the parts
	On    Date   `cbor:"4,keyasint,omitzero"`
	Again bool   `cbor:"5,keyasint,omitzero"` // the list asks for these unpaid rows again, so its own payment will cover them
	Host  ID     `cbor:"6,keyasint,omitzero"` // only says whose computers need to understand this
}

// Kind implements [Fact].
func (PayeePaid) Kind() string { return "payment.payee" }

// Version implements [Fact].
func (PayeePaid) Version() uint { return 1 }

// OwnerOrg returns the organisation whose leads may write this statement.
func (f *PayeePaid) OwnerOrg() string { return f.Org }

// Valid requires at least one row, and refuses rows that are both paid and asked for again.
func (f *PayeePaid) Valid(Date) bool {
	return f.Org != "" && !f.List.IsZero() && f.List.Seq <= maxSeq && len(f.Rows) > 0 && (f.On.IsZero() || f.On.Valid() && !f.Again)
}
