package volunteering

import (
	"cmp"
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/waiting"
)

// group is the pairings that are shown and answered together: the people in one car or on one outing, or else one person.
type group []volunteers.PairingRow

// groupsOf returns the groups, soonest first, with ongoing help last.
func groupsOf(rows []volunteers.PairingRow, separate map[core.ID]bool) (groups []group) {
	for _, p := range rows {
		i := slices.IndexFunc(groups, func(g group) bool {
			return (sharesCar(&g[0], &p) || waiting.SameOuting(&g[0], &p)) && !separate[g[0].Pairing]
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

func sharesCar(a, b *volunteers.PairingRow) bool {
	return a.Kind == core.OfferPickup && a.Offer == b.Offer && a.State == b.State && a.Consented == b.Consented &&
		a.At == b.At && a.Lands == b.Lands && a.Airport == b.Airport && a.Flight == b.Flight &&
		(a.Flight != "" || !core.MayLackTime(a.At))
}

func (g group) names() string {
	var names []string
	for _, p := range g {
		names = append(names, p.Guest)
	}
	return plural.And(names)
}

// leads names who a volunteer can ask about these people. Leads do not need to be told.
func (g group) leads() string {
	var names []string
	for _, p := range g {
		if p.Lead != "" && p.Side == core.SideHost && !slices.Contains(names, p.Lead) {
			names = append(names, p.Lead)
		}
	}
	return plural.And(names)
}

func (g group) title() string {
	if g.isOuting() {
		return g[0].Kind.Label() + " for " + plural.Count(len(g), "person", "people")
	}
	return g[0].Kind.Label() + " for " + g.names()
}

func (g group) has(pairing core.ID) bool {
	return slices.ContainsFunc(g, func(p volunteers.PairingRow) bool { return p.Pairing == pairing })
}

// deadlines returns when others may be asked too, and when the request expires.
func (g group) deadlines() (answerBy, expires core.Instant) {
	answerBy, expires = g[0].Deadline, g[0].Deadline
	for _, p := range g {
		expires = min(expires, p.Deadline)
		answerBy = min(answerBy, expires, cmp.Or(p.AnswerBy, expires))
	}
	return answerBy, expires
}

// driverPhone returns the number that is in everyone's pack, if there is one.
func (g group) driverPhone() string {
	if slices.ContainsFunc(g, func(p volunteers.PairingRow) bool { return p.VolunteerPhone != g[0].VolunteerPhone }) {
		return ""
	}
	return g[0].VolunteerPhone
}

// command returns one command for the whole group.
func (g group) command(each func(pairing core.ID) command.Command) command.Command {
	var all []command.Command
	for _, p := range g {
		all = append(all, each(p.Pairing))
	}
	if len(all) == 1 {
		return all[0]
	}
	return command.Batch{Commands: all}
}

func isOpen(p volunteers.PairingRow) bool {
	return p.State == core.PairingAsked || p.State == core.PairingAccepted
}

func needsAnswer(p volunteers.PairingRow) bool {
	return p.State == core.PairingAsked && !p.Consented
}

func needsLeadsAnswer(p volunteers.PairingRow) bool {
	return needsAnswer(p) && p.WithoutSettle && p.MayAnswer
}

func countRows(rows []volunteers.PairingRow, counts func(volunteers.PairingRow) bool) (n int) {
	for _, p := range rows {
		if counts(p) {
			n++
		}
	}
	return n
}
