package rents

import (
	"fmt"
	"maps"
	"slices"

	"settle.example/settle/assets"
	"settle.example/settle/marketplace"
)

// Newer describes built-in averages that are more recent than a cap's. A cap only takes them with [Change.Newer].
type Newer struct {
	From    marketplace.Date // the day from which to use them; zero if there are none
	Example Difference       // in a local area, if possible
	rentsTo marketplace.Date
}

// NewerThan finds the first cap, from today's on, that rests on the frozen allowance. The versions are as for [ShortfallOf].
func NewerThan(ref *assets.Reference, versions []marketplace.Cap, today marketplace.Date) Newer {
	for _, day := range startsFrom(versions, today) {
		policy, ok := (&marketplace.System{Caps: versions}).CapOn(day)
		if !ok || CautionFor(policy) == "" {
			continue
		}
		names, _ := ref.AreasLocalFirst(slices.Collect(maps.Keys(policy.Areas)))
		for _, name := range names {
			limit, area, _ := policy.Limit(name)
			if builtin, _ := builtinArea(ref, name, day); area.Frozen() && isOlder(area, builtin) {
				raised := builtin.Average * marketplace.Pence(policy.Percent) / 100
				return Newer{From: day, Example: Difference{name, limit, raised}, rentsTo: builtin.RentsTo()}
			}
		}
	}
	return Newer{}
}

// Words returns a heading and an explanation.
func (n Newer) Words() (title, detail string) {
	return "Newer average rents are available for the rent cap",
		fmt.Sprintf("Your cap uses rents up to September 2023. Settle now has estimates for %s. "+
			"In %s, for example, the cap would change from %s to %s. Nothing changes until you save a new cap.",
			yearTo(n.rentsTo), n.Example.Area, n.Example.Old, n.Example.New.Week())
}

// isOlder reports whether one average is known to rest on older rents than another.
func isOlder(a, b marketplace.CapArea) bool {
	return !a.RentsTo().IsZero() && a.RentsTo() < b.RentsTo()
}

func yearTo(end marketplace.Date) string { return "the year to " + end.Time().Format("January 2006") }
