package rentcap

import (
	"cmp"
	"slices"

	"settle.example/settle/assets"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// Shortfall describes a version of the cap that lacks some rental areas. As a command, it adds them.
type Shortfall struct {
	From core.Date // the day from which to add them; zero if nothing is missing
	Lost bool      // an earlier version had some of them
}

// ShortfallOf checks today's cap, then those to come. Versions that start on the same day must be oldest first.
func ShortfallOf(ref *assets.Reference, versions []core.Cap, today core.Date) Shortfall {
	for _, day := range startsFrom(versions, today) {
		current, ok := (&core.System{Caps: versions}).CapOn(day)
		if !ok {
			continue
		}
		lost := slices.ContainsFunc(versions, func(earlier core.Cap) bool {
			return earlier.CeilingOf.IsZero() && earlier.From <= day && hasLostAreas(current, &earlier)
		})
		lacks := func(area core.CapArea) bool { return current.Areas[area.Area].Average == 0 }
		if lost || slices.ContainsFunc(FirstCap(ref, day).Areas, lacks) {
			return Shortfall{From: day, Lost: lost}
		}
	}
	return Shortfall{}
}

// startsFrom returns today, and the later days on which a version starts.
func startsFrom(versions []core.Cap, today core.Date) []core.Date {
	days := []core.Date{today}
	for _, v := range versions {
		days = append(days, max(today, v.From))
	}
	slices.Sort(days)
	return slices.Compact(days)
}

func hasLostAreas(current, earlier *core.Cap) bool {
	for name := range earlier.Areas {
		if _, ok := current.Areas[name]; !ok {
			return true
		}
	}
	return false
}

// Words returns a heading, an explanation and the label of the action that mends the shortfall.
func (s Shortfall) Words() (title, detail, action string) {
	if s.Lost {
		return "Some rental areas are missing from the rent cap that starts on " + s.From.Long(),
			"This can happen if someone set the cap in an earlier version of Settle. " +
				"Restore the areas and their average rents so that hosts can offer rooms there.",
			"Restore the missing areas"
	}
	return "The rent cap does not cover all of England yet",
		"Add the other rental areas so that every new room gets the right cap. Your current average rents will not change.",
		"Add the other areas"
}

// Decide implements [command.Command].
func (s Shortfall) Decide(v command.View) ([]core.Draft, error) {
	ref, err := assets.Builtin()
	if err != nil {
		return nil, err
	}
	var versions []rooms.CapPolicy
	for _, version := range slices.Backward(v.System().Caps) {
		text, err := v.Text(version.Ref)
		if err != nil {
			return nil, err
		}
		if version.CeilingOf.IsZero() {
			versions = append(versions, rooms.CapPolicy{Cap: version, Source: text[core.FieldSource]})
		}
	}
	slices.SortStableFunc(versions, func(a, b rooms.CapPolicy) int { return cmp.Compare(b.From, a.From) })
	proposal, err := Propose(ref, versions, Change{From: max(s.From, core.DateOf(v.Now())), AllAreas: true})
	if err != nil {
		return nil, err
	}
	return proposal.Decide(v)
}
