package payment

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// SetDefault records an organisation's usual terms. Terms without a payer end the default.
type SetDefault struct {
	Org   string
	From  core.Date // for people whose first night is this day or later; zero is [UsualStart]
	Terms core.PaymentTerms
}

// Decide implements [command.Command].
func (c SetDefault) Decide(v command.View) ([]core.Draft, error) {
	if _, known := v.System().Orgs[c.Org]; !known {
		return nil, core.Errorf(core.NotFound, "This organisation is not in the system. Check its code.").On("org")
	}
	fact := core.PaymentDefaultSet{Org: c.Org, Terms: c.Terms}
	facts, err := factsToChange(v, c.Org, fact.Kind())
	if err = cmp.Or(err, checkTerms(c.Terms)); err != nil {
		return nil, err
	}
	fact.From = cmp.Or(c.From, UsualStart(facts, core.DateOf(v.Now())))
	switch latest := LatestDefault(facts); {
	case !c.Terms.Until.IsZero():
		return nil, core.Errorf(core.Invalid, "The trust’s default arrangement cannot have an end date. "+
			"Enter the number of nights that the trust pays for instead.").On("until")
	case !fact.From.Valid():
		return nil, core.Errorf(core.Invalid, "Enter a date between 2000 and 2199.").On("from")
	case latest.From <= fact.From && latest.Terms == c.Terms && cmp.Or(latest.Org, c.Org) == c.Org:
		return nil, nil
	}
	return []core.Draft{{Fact: &fact}}, nil
}

// Set records who pays for one stay. Terms without a payer return it to the trust's default.
type Set struct {
	Booking core.ID
	Terms   core.PaymentTerms
	Deposit core.Pence
	// Arrival, in place of Booking, sets only the payer, for all the stays of someone who has no booking yet.
	Arrival core.ID
	// DepositOnly leaves each guest's terms as they are, including those from another booking.
	DepositOnly bool
}

// Change returns the command for a form that showed this stay. Saving it unchanged keeps any terms from another booking.
func (s Stay) Change(terms core.PaymentTerms, deposit core.Pence) Set {
	keepsOwnTerms := s.Own && terms == s.Terms
	keepsDefault := !s.Own && terms.Payer == core.PayerUnset
	unchanged := keepsOwnTerms || keepsDefault
	return Set{Booking: s.Booking, Terms: terms, Deposit: deposit, DepositOnly: unchanged && s.isCarried()}
}

// Decide implements [command.Command].
func (c Set) Decide(v command.View) ([]core.Draft, error) {
	if !c.Arrival.IsZero() {
		return c.forGuest(v)
	}
	room, err := v.RoomOfBooking(c.Booking)
	if err != nil {
		return nil, err
	}
	i := slices.IndexFunc(room.Bookings, func(b *core.Booking) bool { return b.ID == c.Booking })
	if i < 0 {
		return nil, core.Errorf(core.NotFound, "This computer has not received this booking yet. "+
			"Connect to the other computers, then try again.")
	}
	b := room.Bookings[i]
	fact := core.PaymentSet{Org: b.Facts.GuestOrg, Booking: b.ID, Terms: c.Terms, Deposit: c.Deposit}
	facts, err := bookings.AgreedTerms(v, fact.Org)
	if err = cmp.Or(err, checkMayChange(facts, fact.Org), checkTerms(c.Terms)); err != nil {
		return nil, err
	}
	was, first := facts.SetFor(b.ID), cmp.Or(b.ArrivedOn, b.Dates.From)
	var carried []core.Draft // a new statement ends these, unless it repeats them
	for _, guest := range b.Facts.People {
		if agreed := facts.Agreed(b.ID, guest); agreed.First != b.ID {
			carried = append(carried, core.Draft{Fact: &agreed})
		}
	}
	sameTerms := c.DepositOnly || was.Terms == c.Terms && len(carried) == 0
	limit := command.RuleOn("deposit_cap", core.DateOf(v.Now()))
	switch most := b.Week * core.Pence(limit.Number); {
	case sameTerms && was.Deposit == c.Deposit:
		return nil, nil
	case c.Deposit < 0 || c.Deposit > most && c.Deposit != was.Deposit:
		return nil, core.Errorf(core.Invalid, "The deposit must be between £0 and %s (the rent for %s).", most, limit).On("deposit")
	case c.DepositOnly:
		fact.Terms = was.Terms
		return append([]core.Draft{{Fact: &fact}}, carried...), nil
	case !c.Terms.Until.IsZero() && c.Terms.Until < first:
		return nil, core.Errorf(core.Invalid, "The trust cannot stop paying before the stay starts. "+
			"Enter a last night on or after %s.", first.Long()).On("until")
	}
	return []core.Draft{{Fact: &fact}}, nil
}

func (c Set) forGuest(v command.View) ([]core.Draft, error) {
	a, err := v.Arrival(c.Arrival)
	if err != nil {
		return nil, err
	}
	fact := core.GuestPayerSet{Org: a.Facts.Org, Arrival: a.ID, Payer: c.Terms.Payer}
	own, errOwn := factsToChange(v, fact.Org, fact.Kind())
	usual, errUsual := factsToChange(v, fact.Org, core.PaymentDefaultSet{}.Kind())
	parts, err := v.Parts(a.ID)
	switch err = cmp.Or(errOwn, errUsual, err); {
	case err != nil:
		return nil, err
	case fact.Payer != core.PayerGuest && fact.Payer != core.PayerTrust:
		return nil, core.Errorf(core.Invalid, "Select whether the guest or the trust pays.").On("payer")
	case fact.Payer == cmp.Or(ownPayer(own.Entries, a.ID), defaultFor(usual, a.Facts.Org, a.Facts.At.Date()).Terms.Payer):
		return nil, nil
	case slices.ContainsFunc(parts, isRequest): // a host may have been told, and rent may have been paid
		return nil, core.Errorf(core.Refused, "Settle has not changed who pays, because a room has already "+
			"been requested for this person. Check their booking, and select “More”, then “Change who pays” if it is wrong.")
	}
	return []core.Draft{{Fact: &fact}}, nil
}

func isRequest(e *core.Entry) bool { return e.Kind == core.BookingRequested{}.Kind() }

func checkTerms(t core.PaymentTerms) error {
	switch {
	case t.Nights < 0 || t.Nights > core.MaxPaidNights:
		return core.Errorf(core.Invalid, "Enter a number of nights from 1 to %d.", core.MaxPaidNights).On("nights")
	case t.Payer == core.PayerUnset && !t.Valid():
		return core.Errorf(core.Invalid, "Select whether the guest or the trust pays.").On("payer")
	case !t.Valid():
		return core.Errorf(core.Invalid, "If the trust pays, enter either a number of nights or a last "+
			"night, but not both. If the guest pays, do not enter either.").On("payer")
	}
	return nil
}

// factsToChange returns the organisation's statements of one kind, if the actor may add to them.
func factsToChange(v command.View, org, kind string) (bookings.PaymentFacts, error) {
	statements, err := v.Statements(kind)
	if err != nil {
		return bookings.PaymentFacts{}, err
	}
	var entries []*core.Entry
	for _, s := range statements {
		entries = append(entries, s.Entry)
	}
	facts := bookings.PaymentFactsOf(v.System(), v.Actor(), entries, org, core.DateOf(v.Now()))
	return facts, checkMayChange(facts, org)
}

func checkMayChange(facts bookings.PaymentFacts, org string) error {
	if !facts.MayChange {
		return core.Errorf(core.NotAllowed, "Only a lead at %s or a coordinator can change who pays. "+
			"Ask one of them.", command.OrgLabel(org))
	}
	return nil
}
