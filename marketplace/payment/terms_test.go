package payment_test

import (
	"errors"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/payment"
)

func TestOnlyATrustsOwnLeadsSetItsDefault(t *testing.T) {
	w := markettest.NewWorld(t)
	set := payment.SetDefault{Org: "RA2", Terms: trustPays(28)}
	for _, other := range []*markettest.Device{w.Join("Ruth Vale", "RXX", core.RoleLead), w.Join("Sam Reed", "RA2", core.RoleHost)} {
		_, err := other.Try(set)
		expect.Equal(t, core.CodeOf(err), core.NotAllowed)
	}
	expect.Len(t, w.Join("Tom Price", "RA2", core.RoleLead).Do(set).Refs, 1)
}

func TestChangingWhoPays(t *testing.T) {
	w := markettest.NewWorld(t)
	host, lead := w.Join("Sam Reed", "RA2", core.RoleHost), w.Join("Ruth Vale", "RXX", core.RoleLead)
	hostsLead, dates := w.Join("Tom Price", "RA2", core.RoleLead), w.Stay(35, 28)
	id := lead.Booked(host, host.Room(), lead.Arrival(), dates) // at £110 a week
	until := func(last core.Date) core.PaymentTerms { return core.PaymentTerms{Payer: core.PayerTrust, Until: last} }
	for name, c := range map[string]struct {
		by      *markettest.Device
		command command.Command
		code    core.Code
		field   string
	}{
		"by the host":            {host, payment.Set{Booking: id, Terms: trustPays(0)}, core.NotAllowed, ""},
		"by the host's own lead": {hostsLead, payment.Set{Booking: id, Terms: trustPays(0)}, core.NotAllowed, ""},
		"a deposit over 5 weeks": {lead, payment.Set{Booking: id, Deposit: 55001}, core.Invalid, "deposit"},
		"a negative deposit":     {lead, payment.Set{Booking: id, Deposit: -1}, core.Invalid, "deposit"},
		"until before the stay":  {lead, payment.Set{Booking: id, Terms: until(dates.From - 1)}, core.Invalid, "until"},
		"too many nights":        {lead, payment.Set{Booking: id, Terms: trustPays(732)}, core.Invalid, "nights"},
		"nights without a payer": {lead, payment.Set{Booking: id, Terms: core.PaymentTerms{Nights: 7}}, core.Invalid, "payer"},
		"nights for a guest":     {lead, payment.Set{Booking: id, Terms: core.PaymentTerms{Payer: core.PayerGuest, Nights: 7}}, core.Invalid, "payer"},
		"a default with an end":  {lead, payment.SetDefault{Org: "RXX", Terms: until(dates.To)}, core.Invalid, "until"},
		"an unknown trust":       {w.Founder, payment.SetDefault{Org: "ZZZ", Terms: trustPays(0)}, core.NotFound, "org"},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := c.by.Try(c.command)
			refusal, ok := errors.AsType[*core.Error](err)
			expect.Equal(t, ok, true, err)
			expect.Equal(t, refusal.Code, c.code)
			expect.Equal(t, refusal.Field, c.field)
		})
	}
	most := payment.Set{Booking: id, Terms: until(dates.From), Deposit: 55000}
	expect.Len(t, lead.Do(most).Refs, 1)
	expect.Len(t, w.Founder.Do(most).Refs, 0, "the same terms again")
}

func TestAListIsRefusedIfAnotherWasJustExported(t *testing.T) {
	w, o := markettest.NewWorld(t), newOffice(t, trustPays(0))
	o.stay(0, nightsFrom(january, 7), 7000)
	_, err := w.Join("Ruth Vale", "RXX", core.RoleLead).Try(o.List(january))
	expect.Equal(t, core.CodeOf(err), core.NotAllowed)
	w.Founder.Do(o.List(january))
	_, err = w.Founder.Try(o.List(february))
	expect.Equal(t, core.CodeOf(err), core.Changed)
}

func TestOneGuestsPayerCanBeSetUntilARoomIsRequested(t *testing.T) {
	x := newTrust(t)
	guest := x.lead.Arrival()
	expect.Len(t, x.lead.Do(payment.Set{Arrival: guest, Terms: trustPays(0)}).Refs, 0, "the default")
	expect.Len(t, x.lead.Do(payment.Set{Arrival: guest, Terms: guestPays}).Refs, 1)
	x.lead.Request(x.Founder.Room(), guest, x.Stay(35, 28))
	_, err := x.lead.Try(payment.Set{Arrival: guest, Terms: trustPays(0)})
	expect.Equal(t, core.CodeOf(err), core.Refused)
}

func TestSavingAFormUnchangedKeepsCarriedTerms(t *testing.T) {
	carried := &core.TermsCarried{Booking: core.ID{1}, Arrival: core.ID{9}, First: core.ID{2}, Terms: trustPays(21)}
	own := &core.PaymentSet{Booking: core.ID{1}, Terms: guestPays}
	for name, c := range map[string]struct {
		facts []core.Fact
		saved core.PaymentTerms
		keeps bool
	}{
		"unchanged":             {[]core.Fact{carried}, core.PaymentTerms{}, true},
		"new terms":             {[]core.Fact{carried}, guestPays, false},
		"unchanged, of its own": {[]core.Fact{own, carried}, trustPays(21), true},
		"back to the default":   {[]core.Fact{own, carried}, core.PaymentTerms{}, false},
		"nothing was carried":   {[]core.Fact{own}, guestPays, false},
	} {
		stay := payment.StayOf(statements(t, c.facts...), &bookings.BookingDetail{BookingRow: booking(1, core.StateConfirmed, first, 28)}, nil)
		expect.Equal(t, stay.Change(c.saved, 0).DepositOnly, c.keeps, name)
	}
}

func TestADefaultNeedsARealDateAndIsSavedOnce(t *testing.T) {
	lead, set := markettest.NewWorld(t).Founder, payment.SetDefault{Org: "RA2", Terms: trustPays(28)}
	lead.Do(set)
	expect.Len(t, lead.Do(set).Refs, 0)
	set.From = core.MaxDate + 1
	_, err := lead.Try(set)
	expect.Equal(t, core.CodeOf(err), core.Invalid)
}
