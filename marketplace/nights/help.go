package nights

import (
	"cmp"
	"context"
	"slices"

	"settle.example/settle/marketplace/core"
)

// HelpKind is a kind of help as it is reported.
type HelpKind int

// The kinds, in the order of a report's columns.
const (
	HelpPickups HelpKind = iota
	HelpBuddies
	HelpMentoring
	HelpCoaching
	HelpPractical
	// HelpKinds is the number of kinds.
	HelpKinds
)

// Label returns the heading of the kind's column.
func (k HelpKind) Label() string {
	return [HelpKinds]string{"Airport pickups", "Buddies", "Mentoring", "Career coaching", "Practical help"}[k]
}

func helpKindOf(offer core.OfferKind) (kind HelpKind, counted bool) {
	switch offer {
	case core.OfferWorship, core.OfferOther: // help of no stated kind could be counselling
		return 0, false
	case core.OfferPickup:
		return HelpPickups, true
	case core.OfferBuddy:
		return HelpBuddies, true
	case core.OfferMentor:
		return HelpMentoring, true
	case core.OfferCoach:
		return HelpCoaching, true
	default:
		return HelpPractical, true
	}
}

// HelpKey names a group. Whatever a report is not grouped by is zero.
type HelpKey struct {
	Month    core.Date // the first of the month
	HostOrg  string    // the volunteer's
	GuestOrg string
	Area     string // of the guest's workplace; empty if unknown
	Group    string // empty if unknown
}

// HelpPairing is a pairing as the store supplies it.
type HelpPairing struct {
	HelpKey                  // without the month
	Kind                     core.OfferKind
	Guest, Volunteer         core.ID
	State                    core.PairingState
	At, AnsweredAt           core.Instant
	FinishedOn, FirstContact core.Date // a missed contact is not a first contact
}

// givenOn returns the day on which the help counts, or zero if nothing shows that it was given.
func (p *HelpPairing) givenOn() core.Date {
	switch {
	case !p.Kind.OneOff():
		return p.FirstContact
	case p.State != core.PairingDone:
		return 0
	case p.At.IsZero():
		return p.FinishedOn
	}
	return min(p.At.Date(), p.FinishedOn) // people often mark a pickup as done days later
}

// occasion is equal for pairings that record the same help, as when two leads arranged it while offline.
type occasion struct {
	kind             core.OfferKind
	guest, volunteer core.ID
	day              core.Date
}

func (p *HelpPairing) occasionOn(day core.Date) occasion {
	if p.Kind.OneOff() {
		return occasion{kind: p.Kind, guest: p.Guest, day: day}
	}
	return occasion{kind: p.Kind, guest: p.Guest, volunteer: p.Volunteer}
}

// HelpSource supplies pairings. The store is one.
type HelpSource interface {
	// HelpPairings returns them in the same order on every computer. With follow, successors replace organisations.
	HelpPairings(ctx context.Context, follow bool) ([]HelpPairing, error)
}

// HelpFigure is how often help was given, and to and by how many different people.
type HelpFigure struct{ Given, People, Volunteers int }

// HelpRow holds the figures of one group.
type HelpRow struct {
	HelpKey
	Of [HelpKinds]HelpFigure
}

// HelpCounts is the help given in a period. The rows' Given add up to that of Whole.
type HelpCounts struct {
	Rows    []HelpRow
	Whole   HelpRow
	Waiting int // people whose agreed help is not yet recorded as given
}

// CountHelp counts the help that matches the dates, organisations, area and staff group of f, grouped by f.By.
func CountHelp(ctx context.Context, src HelpSource, f Filter) (HelpCounts, error) {
	all, err := src.HelpPairings(ctx, f.Follow)
	if err != nil {
		return HelpCounts{}, err
	}
	earliest := map[occasion]*HelpPairing{}
	for i := range all {
		if p, day := &all[i], all[i].givenOn(); !day.IsZero() {
			if other := earliest[p.occasionOn(day)]; other == nil || day < other.givenOn() {
				earliest[p.occasionOn(day)] = p
			}
		}
	}
	var given []*HelpPairing
	groups := map[HelpKey][]*HelpPairing{}
	for _, p := range earliest {
		if p.matches(f, p.givenOn()) {
			key := p.groupKey(f.By)
			given, groups[key] = append(given, p), append(groups[key], p)
		}
	}
	waiting := map[core.ID]bool{}
	for _, p := range all {
		day := cmp.Or(p.At, p.AnsweredAt).Date()
		awaited := day
		if !p.Kind.OneOff() || p.At.IsZero() { // otherwise those who have waited longest would drop out
			awaited = max(day, f.From)
		}
		if p.State == core.PairingAccepted && earliest[p.occasionOn(day)] == nil && p.matches(f, awaited) {
			waiting[p.Guest] = true
		}
	}
	counts := HelpCounts{Whole: HelpRow{Of: figuresOf(given)}, Waiting: len(waiting)}
	for key, group := range groups {
		counts.Rows = append(counts.Rows, HelpRow{key, figuresOf(group)})
	}
	slices.SortFunc(counts.Rows, func(a, b HelpRow) int {
		return cmp.Or(cmp.Compare(a.Month, b.Month), cmp.Compare(a.HostOrg, b.HostOrg),
			cmp.Compare(a.GuestOrg, b.GuestOrg), cmp.Compare(a.Area, b.Area), cmp.Compare(a.Group, b.Group))
	})
	return counts, nil
}

func (p *HelpPairing) matches(f Filter, day core.Date) bool {
	allows := func(wanted, value string) bool { return wanted == "" || wanted == value }
	_, counted := helpKindOf(p.Kind)
	return counted && day >= f.From && (f.To.IsZero() || day < f.To) &&
		allows(f.HostOrg, p.HostOrg) && allows(f.GuestOrg, p.GuestOrg) && allows(f.Area, p.Area) && allows(f.Group, p.Group)
}

func (p *HelpPairing) groupKey(by By) (k HelpKey) {
	if by&ByMonth != 0 {
		year, month, _ := p.givenOn().Time().Date()
		k.Month = core.NewDate(year, month, 1)
	}
	if by&ByHostOrg != 0 {
		k.HostOrg = p.HostOrg
	}
	if by&ByGuestOrg != 0 {
		k.GuestOrg = p.GuestOrg
	}
	if by&ByArea != 0 {
		k.Area = p.Area
	}
	if by&ByGroup != 0 {
		k.Group = p.Group
	}
	return k
}

func figuresOf(given []*HelpPairing) (figures [HelpKinds]HelpFigure) {
	for kind := range HelpKinds {
		n, people, volunteers := 0, map[core.ID]bool{}, map[core.ID]bool{}
		for _, p := range given {
			if k, _ := helpKindOf(p.Kind); k == kind {
				n++
				people[p.Guest], volunteers[p.Volunteer] = true, true
			}
		}
		figures[kind] = HelpFigure{n, len(people), len(volunteers)}
	}
	return figures
}
