package intake

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/payment"
)

var payers = map[string]marketplace.Payer{
	"guest": marketplace.PayerGuest, "self": marketplace.PayerGuest, "trust": marketplace.PayerTrust,
}

func payerIn(cell string) marketplace.Payer {
	return payers[strings.TrimPrefix(strings.ToLower(cell), "the ")]
}

const unknownPayer = "Settle has not recorded who pays (“%s”). Enter Guest or Trust, or record it on the Bookings page."

// readPayer records who will pay an arrival's rent.
func (r *arrivalReader) readPayer() {
	said := r.answer("rent_payer")
	terms := marketplace.PaymentTerms{Payer: payerIn(said)}
	if terms.Payer == marketplace.PayerUnset {
		if said != "" {
			r.warn(unknownPayer, short(said))
		}
		return
	}
	caution := "Your list says that the guest pays the rent (%s)."
	if terms.Payer == marketplace.PayerTrust {
		caution = "Your list says that the trust pays the rent (%s). " +
			"It pays for every night, unless you set a limit in Settings, under “Scheme details”."
	}
	r.followUps = []followUp{{
		caution: caution, change: "Who pays is now “" + said + "”, even if you undo the import.",
		command: func(arrival marketplace.ID) marketplace.Command { return payment.Set{Arrival: arrival, Terms: terms} },
	}}
}

// readPayments reads who pays for stays, if the list says so too.
func (l *stayList) readPayments() error {
	if !l.plan.Reading.says("payer") {
		return nil
	}
	defaults, errDefaults := l.view.Statements(marketplace.PaymentDefaultSet{}.Kind())
	own, err := l.view.Statements(marketplace.PaymentSet{}.Kind())
	for _, s := range slices.Concat(defaults, own) {
		l.payments = append(l.payments, s.Entry)
	}
	return cmp.Or(errDefaults, err)
}

// choosePayer records who pays for an unfinished stay. A default with the same payer still applies, with its limits.
func (l *stayList) choosePayer(r *stayRow) {
	f, said := &r.Stay, r.answer("payer")
	if said == "" || f.Nights.To <= l.today {
		return
	}
	payer := payerIn(said)
	if payer == marketplace.PayerUnset {
		r.warn(unknownPayer, short(said))
		return
	}
	r.Payer = payer
	booking := marketplace.BookingRow{GuestOrg: f.Org, Dates: f.Nights}
	if b := r.ownBooking(); b != nil {
		booking.Booking = b.ID
	}
	facts := marketplace.PaymentFactsOf(l.view.System(), l.view.Actor(), l.payments, f.Org, l.today)
	was := payment.Of(facts, &marketplace.BookingDetail{BookingRow: booking}, nil)
	byHand := slices.ContainsFunc(facts.Entries, func(e *marketplace.Entry) bool {
		set, ok := e.Fact.(*marketplace.PaymentSet)
		return ok && set.Booking == booking.Booking && !l.wrote(e.Ref)
	})
	switch {
	case was.Terms.Payer == payer:
	case byHand:
		r.warn("Settle has kept a different record of who pays for this stay. Check it on the Bookings page.")
	default:
		r.Pays = &marketplace.PaymentSet{Org: f.Org, Booking: booking.Booking, Terms: marketplace.PaymentTerms{Payer: payer}}
		usual := payment.Of(facts, &marketplace.BookingDetail{BookingRow: marketplace.BookingRow{GuestOrg: f.Org, Dates: f.Nights}}, nil)
		if usual.Terms.Payer == payer {
			r.Pays.Terms = marketplace.PaymentTerms{}
		}
		if !booking.Booking.IsZero() {
			r.change = Change{Line: r.row.Line, Subject: booking.Booking, Name: r.fullName(), What: r.change.What}
			r.change.add("Who pays is now “%s”, even if you undo the import.", said)
		}
	}
}
