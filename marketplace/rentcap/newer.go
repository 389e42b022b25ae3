package rentcap

import (
	"fmt"
	"maps"
	"slices"

	"settle.example/settle/assets"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// Newer describes built-in averages that are more recent than a cap's. A cap only takes them with [Change.Newer].
type Newer struct {
	From    core.Date  // the day from which to use them; zero if there are none
	Example Difference // in a local area, if possible
	rentsTo core.Date
}

// NewerThan finds the first cap, from today's on, that rests on the frozen allowance. The versions are as for [ShortfallOf].
func NewerThan(ref *assets.Reference, versions []core.Cap, today core.Date) Newer {
	for _, day := range startsFrom(versions, today) {
		policy, ok := (&core.System{Caps: versions}).CapOn(day)
		if !ok || CautionFor(policy) == "" {
			continue
		}
		names, _ := ref.AreasLocalFirst(slices.Collect(maps.Keys(policy.Areas)))
		for _, name := range names {
			limit, area, _ := policy.Limit(name)
			if builtin, _ := builtinArea(ref, name, day); rooms.IsAverageFrozen(area) && isOlder(area, builtin) {
				raised := builtin.Average * core.Pence(policy.Percent) / 100
				return Newer{From: day, Example: Difference{name, limit, raised}, rentsTo: rooms.AverageRentsTo(builtin)}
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
func isOlder(a, b core.CapArea) bool {
	return !rooms.AverageRentsTo(a).IsZero() && rooms.AverageRentsTo(a) < rooms.AverageRentsTo(b)
}

func yearTo(end core.Date) string { return "the year to " + end.Time().Format("January 2006") }
