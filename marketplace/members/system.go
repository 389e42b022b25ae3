package members

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// AffairsOf is [core.System.StandsFor] for a view's user today. A coordinator also covers each trust whose leads are all kept
// from a guest by a stop, because that guest's tasks and details would otherwise be passed to nobody.
func AffairsOf(v command.View) core.Affairs {
	sys, today := v.System(), core.DateOf(v.Now())
	all := sys.StandsFor(v.Actor(), today)
	if !v.Actor().Roles.Has(core.RoleCoordinator) {
		return all
	}
	if kept := v.Index().Safeguards().KeptFromGuests(v); len(kept) > 0 {
		led, _ := sys.LedOrgs(today, kept)
		all.Covered = slices.DeleteFunc(sys.Codes(), func(code string) bool {
			return led[sys.OrgOn(code, today)] || slices.Contains(all.Orgs, code)
		})
		all.Orgs = append(all.Orgs, all.Covered...)
	}
	return all
}

// ChangedDevices returns, in no order, the devices whose rights differ between the two states. The aggregates that they
// wrote to must be folded again. It returns all devices if an organisation's end or successors changed, or a cap
// version lost its effect.
func ChangedDevices(before, after *core.System) []core.DeviceID {
	rules := !maps.EqualFunc(before.Orgs, after.Orgs, sameSuccession) || hasCapBeyond(before, after)
	var changed []core.DeviceID
	all := core.Union(before, after)
	maps.Copy(all, before.Candidates)
	maps.Copy(all, after.Candidates)
	for id := range all {
		if rules || !before.JudgesAlike(after, id) {
			changed = append(changed, id)
		}
	}
	return changed
}

// hasCapBeyond reports whether s has a cap version that o lacks. The opposite case voids nothing, because entries that
// need a missing version wait.
func hasCapBeyond(s *core.System, o *core.System) bool {
	return slices.ContainsFunc(s.Caps, func(c core.Cap) bool {
		_, ok := o.CapByRef(c.Ref)
		return !ok
	})
}

func sameSuccession(a, b *core.Org) bool {
	return a.ValidTo == b.ValidTo && slices.Equal(a.Successors, b.Successors)
}

// MaxNodeAddresses limits the addresses that a node announces.
const MaxNodeAddresses = 8

// reannounceAfter is the interval at which a node repeats its announcement, to show that it still exists.
const reannounceAfter = 30 * 24 * time.Hour

// PlaceNode announces the addresses of this always-on device. It writes nothing if they were announced recently.
type PlaceNode struct {
	Addresses []string // as host:port, the best first
}

// Decide implements [command.Command].
func (c PlaceNode) Decide(v command.View) ([]core.Draft, error) {
	said := strings.Join(c.Addresses[:min(len(c.Addresses), MaxNodeAddresses)], " ")
	if said == "" {
		return nil, nil
	}
	for _, n := range v.System().NodesInner {
		if n.Device != v.Actor().Device || v.Now().Sub(n.At.Time()) > reannounceAfter {
			continue
		}
		if text, err := v.Text(n.Placed); err != nil || text[core.FieldAddress] == said {
			return nil, err
		}
	}
	return []core.Draft{{Fact: &core.NodePlaced{}, Private: core.Private{Text: map[core.Field]string{core.FieldAddress: said}}}}, nil
}

// The clock offsets above which the user is warned, and above which commands with a deadline ask first.
const (
	ClockWarnAbove = 5 * time.Minute
	ClockAskAbove  = time.Hour
	ClockHeldAbove = 24 * time.Hour // other computers hold back entries that are further ahead
)

// Roughly returns a duration in the largest unit of which it has about two or more.
func Roughly(d time.Duration) string {
	const day = 24 * time.Hour
	unit, name := time.Minute, "minutes"
	switch {
	case d >= 700*day:
		unit, name = 365*day, "years"
	case d >= 2*day:
		unit, name = day, "days"
	case d >= 2*time.Hour:
		unit, name = time.Hour, "hours"
	}
	return fmt.Sprintf("%d %s", d.Round(unit)/unit, name)
}
