package payment_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/payment"
)

func TestAMergerChangesNobodysPayer(t *testing.T) {
	sys := &m.System{Orgs: map[string]*m.Org{"OLD": {ValidTo: first - 1, Successors: []string{"NEW"}}, "NEW": {}}}
	usual := func(org string, nights int) *m.Entry {
		return &m.Entry{Fact: &m.PaymentDefaultSet{Org: org, From: first - 100, Terms: trustPays(nights)}}
	}
	both := []*m.Entry{usual("NEW", 7), usual("OLD", 21)}
	for name, c := range map[string]struct {
		entries []*m.Entry
		org     string
		from    m.Date
		want    int
	}{
		"before, at the continuing trust": {both, "NEW", first - 10, 7},
		"before, at the old trust":        {both, "OLD", first - 10, 21},
		"before, with no default":         {both[1:], "NEW", first - 10, 0},
		"after, at the continuing trust":  {both, "NEW", first, 7},
		"after, at the old trust":         {both, "OLD", first, 7},
		"after, with only the old one":    {both[1:], "OLD", first, 21},
	} {
		b := m.BookingDetail{BookingRow: booking(1, m.StateConfirmed, c.from, 28)}
		b.GuestOrg = c.org
		for _, today := range []m.Date{first - 20, first + 20} {
			facts := m.PaymentFactsOf(sys, m.Actor{}, c.entries, c.org, today)
			expect.Equal(t, payment.Of(facts, &b, nil).Terms.Nights, c.want, name, today)
		}
	}
}
