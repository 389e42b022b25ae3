package probable

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"settle.example/settle/assets"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/report"
)

// Nights says when the nights that are not recorded yet were, and whose they are. It includes doubtful stays, so that
// the figures reveal no doubt. Small numbers are not hidden.
type Nights struct {
	report.Caveats
	ByMonth map[core.Date]int // by its first day
	ByTrust map[string]int    // by the present code of the guest's organisation
}

// Whose names the trusts with the most nights to record. It is empty if there are none.
func (n Nights) Whose(name func(org string) string) string {
	const most = 4
	trusts := slices.SortedFunc(maps.Keys(n.ByTrust), func(a, b string) int {
		return cmp.Or(cmp.Compare(n.ByTrust[b], n.ByTrust[a]), cmp.Compare(a, b))
	})
	if len(trusts) == 0 {
		return ""
	}
	var parts []string
	for _, org := range trusts[:min(len(trusts), most)] {
		parts = append(parts, assets.ShortOrgName(name(org))+" ("+plural.Of(n.ByTrust[org], "night")+")")
	}
	if len(trusts) > most {
		parts = append(parts, plural.Of(len(trusts)-most, "other trust"))
	}
	return "The leads at " + plural.And(parts) + " can record them."
}

// NightsSource is the store.
type NightsSource interface {
	UnrecordedNights(ctx context.Context, f nights.Filter) (Nights, error)
}
