//go:build trials

package sqlite_test

import (
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// checkWishes checks that every wish is arranged, withdrawn or on a lead's list. Faith is on none.
func (w *week) checkWishes(lead *colleague, org string) {
	ctx := w.t.Context()
	rows := sure(lead.store.Gaps(ctx, arrivals.GapFilter{Within: guests.JourneyLasts})).Rows
	for _, g := range where(w.guests, func(g *weekGuest) bool { return g.Facts.Org == org && !g.Closed && !g.Erased }) {
		answers := sure(lead.store.Journey(ctx, g.ID)).Answers
		wishes := where(answers.Help(), func(kind string) bool { return kind != "worship" })
		if answers.Buddy == core.WishYes {
			wishes = append(wishes, "buddy")
		}
		if g.Resident && len(wishes) == 0 {
			wishes = []string{"any"}
		}
		unmet := where(wishes, func(kind string) bool {
			return !slices.ContainsFunc(w.matches(), func(p weekMatch) bool {
				volunteer := w.person(p.offer.Facts.Volunteer)
				helps := p.State == core.PairingAccepted && !volunteer.stopped && !volunteer.left
				return helps && p.Facts.Arrival == g.ID && (kind == "any" || p.offer.Facts.Kind.String() == kind)
			})
		})
		row := firstWhere(rows, func(r arrivals.GapRow) bool { return r.Arrival == g.ID })
		listed := where(row.Lacks, func(l arrivals.Lack) bool { return l.Want == arrivals.WantHelp || l.Want == arrivals.WantBuddy })
		most := len(wishes)
		hadBuddy := slices.ContainsFunc(w.matches(), func(p weekMatch) bool {
			saidYes := !p.AnsweredAt.IsZero() && p.State != core.PairingDeclined || !p.CalledOff.IsZero() // perhaps only to a lead
			return p.Facts.Arrival == g.ID && p.offer.Facts.Kind == core.OfferBuddy && saidYes
		})
		if hadBuddy && answers.Buddy == core.WishUnsaid { // someone who loses a buddy needs another, unless they have said no
			most++
		}
		most += len(where(w.matches(), func(p weekMatch) bool { // and so does a colleague whose volunteer leaves
			return g.Resident && p.Facts.Arrival == g.ID && p.State == core.PairingAccepted && w.person(p.offer.Facts.Volunteer).left
		}))
		if len(listed) < len(unmet) || len(listed) > most {
			w.breaks("wishes", "%s wants %v and lacks %v, but Gaps says %q", w.nameOf(g.ID), wishes, unmet, row.Summary())
		}
	}
}
