package core

// TermsCarried is a statement that a guest keeps, on one booking, the terms that were agreed for another. It lasts until the
// booking's next [PaymentSet]. Older versions read the PaymentSet that is written just before it.
type TermsCarried struct {
	Org     string `cbor:"1,keyasint"`
	Booking ID     `cbor:"2,keyasint"`
	Arrival ID     `cbor:"3,keyasint"`
	First   ID     `cbor:"4,keyasint"` // the booking that the terms were agreed for

	// Terms.Nights is shared between First and all that continue it, so the day of a move makes no difference.
	// With [PayerUnset], the guest keeps the organisation's default.
	Terms PaymentTerms `cbor:"5,keyasint"`
}

// Kind implements [Fact].
func (TermsCarried) Kind() string { return "payment.carried" }

// Version implements [Fact].
func (TermsCarried) Version() uint { return 1 }

// OwnerOrg returns the organisation whose leads may write this statement.
func (f *TermsCarried) OwnerOrg() string { return f.Org }

// Valid requires the organisation, the guest, both bookings and valid terms.
func (f *TermsCarried) Valid(Date) bool {
	return f.Org != "" && !f.Booking.IsZero() && !f.Arrival.IsZero() && !f.First.IsZero() && f.Terms.Valid()
}
