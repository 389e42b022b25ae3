package amend_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/core"
)

// TestRewrite replaces ids and references that have others, in a slice and by value, and leaves the rest.
func TestRewrite(t *testing.T) {
	old, now := core.Ref{Seq: 1}, core.Ref{Seq: 9}
	ids, refs := map[core.ID]core.ID{{1}: {7}}, map[core.Ref]core.Ref{old: now}
	for _, c := range []struct {
		name       string
		fact, want core.Fact
	}{
		{"an id", &core.BookingConfirmed{Booking: core.ID{1}}, &core.BookingConfirmed{Booking: core.ID{7}}},
		{"another id", &core.BookingConfirmed{Booking: core.ID{2}}, &core.BookingConfirmed{Booking: core.ID{2}}},
		{
			"references in a list", &core.PartsErased{Refs: []core.Ref{{Seq: 2}, old}},
			&core.PartsErased{Refs: []core.Ref{{Seq: 2}, now}},
		},
		{
			"both", &core.KeeperAccepted{Booking: core.ID{1}, Consent: old},
			&core.KeeperAccepted{Booking: core.ID{7}, Consent: now},
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			amend.RewriteIDs(c.fact, ids, refs)
			expect.Equal(t, c.fact, c.want)
		})
	}
}
