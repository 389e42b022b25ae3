package marketplace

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

func (f *PaymentDefaultSet) owner() string { return f.Org }
func (f *PaymentSet) owner() string        { return f.Org }

func (f *PaymentDefaultSet) valid(Date) bool {
	return f.Org != "" && f.From.Valid() && f.Terms.Valid() && f.Terms.Until.IsZero()
}

func (f *PaymentSet) valid(Date) bool {
	return f.Org != "" && !f.Booking.IsZero() && f.Terms.Valid() && f.Deposit >= 0
}
