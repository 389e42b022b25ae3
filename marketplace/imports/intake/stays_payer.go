package intake

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/spreadsheet"
	"settle.example/settle/marketplace/payment"
)

var (
	namesTrust = regexp.MustCompile(`^(the )?(trust|employer|nhs|hospital|us|recruitment|division)( (pays|paying|paid|funded))?$`)
	namesGuest = regexp.MustCompile(`^(the )?(guest|self|nurse|staff|staff member|employee|candidate|themselves|lodger)( (pay|pays|paying|paid|funded|funding))?$`)
)

func payerIn(cell string) core.Payer {
	switch said := written.Fold(cell); {
	case strings.Contains(cell, "?"): // the lead is not sure
	case namesTrust.MatchString(said):
		return core.PayerTrust
	case namesGuest.MatchString(said):
		return core.PayerGuest
	}
	return core.PayerUnset
}

const unknownPayer = "Settle has not recorded who pays (“%s”). Enter Guest or Trust, or record it on the Bookings page."

// readPayer records who will pay an arrival's rent.
func (r *arrivalReader) readPayer() {
	said := r.answer("rent_payer")
	terms := core.PaymentTerms{Payer: payerIn(said)}
	if terms.Payer == core.PayerUnset {
		if said != "" {
			r.warn(unknownPayer, spreadsheet.Short(said))
		}
		return
	}
	caution := "Your list says that the guest pays the rent (%s)."
	if terms.Payer == core.PayerTrust {
		caution = "Your list says that the trust pays the rent (%s). " +
			"It pays for every night, unless you set a limit in Settings, under “Scheme details”."
	}
	r.followUps = []followUp{{
		caution: caution, change: "Who pays is now “" + said + "”, even if you undo the import.",
		command: func(arrival core.ID) command.Command { return payment.Set{Arrival: arrival, Terms: terms} },
	}}
}

// readPayments reads who pays for stays, if the list says so too.
func (l *stayList) readPayments() error {
	if !l.plan.Reading.says("payer") {
		return nil
	}
	return l.readAllPayments()
}

func (l *stayList) readAllPayments() error {
	defaults, errDefaults := l.view.Statements(core.PaymentDefaultSet{}.Kind())
	own, err := l.view.Statements(core.PaymentSet{}.Kind())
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
	if payer == core.PayerUnset {
		r.warn(unknownPayer, spreadsheet.Short(said))
		return
	}
	l.setPayer(r, payer, said)
}

func (l *stayList) setPayer(r *stayRow, payer core.Payer, said string) {
	f := &r.Stay
	r.Payer = payer
	booking := bookings.BookingRow{GuestOrg: f.Org, Dates: f.Nights}
	if b := r.ownBooking(); b != nil {
		booking.Booking = b.ID
	}
	facts := bookings.PaymentFactsOf(l.view.System(), l.view.Actor(), l.payments, f.Org, l.today)
	was := payment.StayOf(facts, &bookings.BookingDetail{BookingRow: booking}, nil)
	byHand := slices.ContainsFunc(facts.Entries, func(e *core.Entry) bool {
		set, ok := e.Fact.(*core.PaymentSet)
		return ok && set.Booking == booking.Booking && !l.wrote(e.Ref)
	})
	switch {
	case was.Terms.Payer == payer:
	case byHand:
		r.warn("Settle has kept a different record of who pays for this stay. Check it on the Bookings page.")
	default:
		r.Pays = &core.PaymentSet{Org: f.Org, Booking: booking.Booking, Terms: core.PaymentTerms{Payer: payer}}
		usual := payment.StayOf(facts, &bookings.BookingDetail{BookingRow: bookings.BookingRow{GuestOrg: f.Org, Dates: f.Nights}}, nil)
		if usual.Terms.Payer == payer {
			r.Pays.Terms = core.PaymentTerms{}
		}
		if !booking.Booking.IsZero() {
			r.change = Change{Line: r.row.Line, Subject: booking.Booking, Name: r.fullName(), What: r.change.What}
			r.change.add("Who pays is now “%s”, even if you undo the import.", said)
		}
	}
}
