package payment_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

func TestAMergerChangesNobodysPayer(t *testing.T) {
	sys := &core.System{Orgs: map[string]*core.Org{"OLD": {ValidTo: first - 1, Successors: []string{"NEW"}}, "NEW": {}}}
	usual := func(org string, nights int) *core.Entry {
		return &core.Entry{Fact: &core.PaymentDefaultSet{Org: org, From: first - 100, Terms: trustPays(nights)}}
	}
	both := []*core.Entry{usual("NEW", 7), usual("OLD", 21)}
	for name, c := range map[string]struct {
		entries []*core.Entry
		org     string
		from    core.Date
		want    int
	}{
		"before, at the continuing trust": {both, "NEW", first - 10, 7},
		"before, at the old trust":        {both, "OLD", first - 10, 21},
		"before, with no default":         {both[1:], "NEW", first - 10, 0},
		"after, at the continuing trust":  {both, "NEW", first, 7},
		"after, at the old trust":         {both, "OLD", first, 7},
		"after, with only the old one":    {both[1:], "OLD", first, 21},
	} {
		b := bookings.BookingDetail{BookingRow: booking(1, core.StateConfirmed, c.from, 28)}
		b.GuestOrg = c.org
		for _, today := range []core.Date{first - 20, first + 20} {
			facts := bookings.PaymentFactsOf(sys, core.Actor{}, c.entries, c.org, today)
			expect.Equal(t, payment.StayOf(facts, &b, nil).Terms.Nights, c.want, name, today)
		}
	}
}
