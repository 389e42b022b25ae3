package rentcap

import (
	"cmp"
	"maps"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// HomesOnlyNote says what it means to cap only homes.
const HomesOnlyNote = "University and trust rooms can be listed at any rent, and are marked “Not capped”. " +
	"Stays above the cap are reported separately from savings. A room in someone’s home is always capped."

// CapHomesOnly stops capping the rooms of universities and trusts, today and in the caps that are due to start.
// It changes nothing else.
type CapHomesOnly struct{}

// Decide implements [command.Command].
func (CapHomesOnly) Decide(v command.View) ([]core.Draft, error) {
	var batch command.Batch
	for _, day := range startsFrom(v.System().Caps, core.DateOf(v.Now())) {
		policy, ok := v.System().CapOn(day)
		if !ok || policy.HomesOnly {
			continue
		}
		text, err := v.Text(policy.Ref)
		if err != nil {
			return nil, err
		}
		batch.Commands = append(batch.Commands, rooms.SetCap{
			Percent: policy.Percent, From: day, Areas: sortedAreas(policy.Areas), Source: text[core.FieldSource],
			Services: policy.Services, HomesOnly: true,
		})
	}
	return batch.Decide(v)
}

func (p *Proposal) setScope(c Change, base *core.Cap) {
	p.Cap.HomesOnly = *cmp.Or(c.HomesOnly, &base.HomesOnly)
	switch {
	case p.Cap.HomesOnly && !base.HomesOnly:
		p.note("%s", HomesOnlyNote)
	case base.HomesOnly && !p.Cap.HomesOnly:
		p.note("University and trust rooms will be capped again. Those over the cap will be hidden from searches. " +
			"Their bookings will not change.")
	}
}

func sortedAreas(areas map[string]core.CapArea) []core.CapArea {
	return slices.SortedFunc(maps.Values(areas), func(a, b core.CapArea) int { return cmp.Compare(a.Area, b.Area) })
}
