package today

import (
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

// rentReader says whether a booking's rent is worded for its host, or for staff.
func (r *reader) rentReader(booking core.ID) payment.Reader {
	if room, _ := r.Booking(booking); room != nil && room.HostPerson() == r.me.Person {
		return payment.ToHost
	}
	return payment.ToStaff
}

// whoPays says who pays for a booking.
func (r *reader) whoPays(booking core.ID) string {
	stay := r.WhoPays(booking)
	isHost := r.rentReader(booking) == payment.ToHost
	return sentences(append(stay.ForReader(isHost), stay.OnlyNightsStayed()...)...)
}

// depositBack is for a task about the end of a stay.
func (r *reader) depositBack(booking core.ID) string {
	return r.WhoPays(booking).DepositBack(r.rentReader(booking))
}

// termsAfter says what the rent would be after a change, and who would pay it.
func (r *reader) termsAfter(booking core.ID, c Change) string {
	var terms payment.Proposal
	stay := r.WhoPays(booking)
	if _, b := r.Booking(booking); b != nil && !stay.Booking.IsZero() {
		change := core.BookingChange{RentFrom: c.RentFrom, Facts: core.ChangeProposed{Dates: c.Dates, Week: c.Week}}
		terms = stay.After(b, &change, r.today, r.rentReader(booking))
	}
	return payment.InSentences(terms.InBrief()...)
}

// guestShare follows another sentence. It is empty if the guest pays nothing.
func (r *reader) guestShare(j *arrivals.Journey) string {
	var share core.Pence
	for _, stay := range j.Stays() {
		if pay := r.WhoPays(stay.Booking); pay.Recorded() {
			_, own := pay.For(j.Arrival).Parts()
			share += own.Rent
		}
	}
	if share == 0 {
		return ""
	}
	return " Their share of the rent now comes to " + payment.Pounds(share) + "."
}
