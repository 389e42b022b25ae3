package welcome

import (
	"cmp"
	"slices"

	"settle.example/settle/app/ui/listing"
	"settle.example/settle/internal/feature/outing"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace"
)

// group is the pairings that are shown and answered together: the people in one car or on one outing, or else one person.
type group []marketplace.PairingRow

// groupsOf returns the groups, soonest first, with ongoing help last.
func groupsOf(rows []marketplace.PairingRow, separate map[marketplace.ID]bool) (groups []group) {
	for _, p := range rows {
		i := slices.IndexFunc(groups, func(g group) bool {
			return (sharesCar(&g[0], &p) || outing.Together(&g[0], &p)) && !separate[g[0].Pairing]
		})
		if i < 0 || separate[p.Pairing] {
			groups = append(groups, group{p})
		} else {
			groups[i] = append(groups[i], p)
		}
	}
	slices.SortStableFunc(groups, func(a, b group) int {
		if a[0].At.IsZero() || b[0].At.IsZero() {
			return cmp.Compare(b[0].At, a[0].At)
		}
		return cmp.Compare(a[0].At, b[0].At)
	})
	return groups
}

func sharesCar(a, b *marketplace.PairingRow) bool {
	return a.Kind == marketplace.OfferPickup && a.Offer == b.Offer && a.State == b.State && a.Consented == b.Consented &&
		a.At == b.At && a.Lands == b.Lands && a.Airport == b.Airport && a.Flight == b.Flight &&
		(a.Flight != "" || !marketplace.MayLackTime(a.At))
}

func (g group) names() string {
	var names []string
	for _, p := range g {
		names = append(names, p.Guest)
	}
	return listing.And(names)
}

// leads names who a volunteer can ask about these people. Leads do not need to be told.
func (g group) leads() string {
	var names []string
	for _, p := range g {
		if p.Lead != "" && p.Side == marketplace.SideHost && !slices.Contains(names, p.Lead) {
			names = append(names, p.Lead)
		}
	}
	return listing.And(names)
}

func (g group) title() string {
	if g.isOuting() {
		return g[0].Kind.Label() + " for " + plural.Count(len(g), "person", "people")
	}
	return g[0].Kind.Label() + " for " + g.names()
}

func (g group) has(pairing marketplace.ID) bool {
	return slices.ContainsFunc(g, func(p marketplace.PairingRow) bool { return p.Pairing == pairing })
}

// deadlines returns when others may be asked too, and when the request expires.
func (g group) deadlines() (answerBy, expires marketplace.Instant) {
	answerBy, expires = g[0].Deadline, g[0].Deadline
	for _, p := range g {
		expires = min(expires, p.Deadline)
		answerBy = min(answerBy, expires, cmp.Or(p.AnswerBy, expires))
	}
	return answerBy, expires
}

// driverPhone returns the number that is in everyone's pack, if there is one.
func (g group) driverPhone() string {
	if slices.ContainsFunc(g, func(p marketplace.PairingRow) bool { return p.VolunteerPhone != g[0].VolunteerPhone }) {
		return ""
	}
	return g[0].VolunteerPhone
}

// command returns one command for the whole group.
func (g group) command(each func(pairing marketplace.ID) marketplace.Command) marketplace.Command {
	var all []marketplace.Command
	for _, p := range g {
		all = append(all, each(p.Pairing))
	}
	if len(all) == 1 {
		return all[0]
	}
	return marketplace.Batch{Commands: all}
}

func isOpen(p marketplace.PairingRow) bool {
	return p.State == marketplace.PairingAsked || p.State == marketplace.PairingAccepted
}

func needsAnswer(p marketplace.PairingRow) bool {
	return p.State == marketplace.PairingAsked && !p.Consented
}

func needsLeadsAnswer(p marketplace.PairingRow) bool {
	return needsAnswer(p) && p.WithoutSettle && p.MayAnswer
}

func countRows(rows []marketplace.PairingRow, counts func(marketplace.PairingRow) bool) (n int) {
	for _, p := range rows {
		if counts(p) {
			n++
		}
	}
	return n
}
