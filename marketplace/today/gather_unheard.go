package today

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/safety"
)

// These find what was said on this computer, and has not got as far as it must. A computer that is missing something
// cannot know that itself.

// addUnheardStops adds the user's stops that some lead is not known to have received.
func (g *gatherer) addUnheardStops() {
	for _, stop := range g.rows.Safety.OwnStops {
		leads := g.leadsAwaiting(&stop)
		isListed := slices.ContainsFunc(g.rows.UnheardStops, func(other UnheardStop) bool {
			return other.Subject == stop.Subject && slices.Equal(other.Leads, leads)
		})
		if len(leads) > 0 && !isListed {
			g.rows.UnheardStops = append(g.rows.UnheardStops, UnheardStop{Subject: stop.Subject, Name: stop.Name, Leads: leads})
		}
	}
}

func (g *gatherer) leadsAwaiting(stop *safety.OwnStop) (leads []core.ID) {
	for person := range g.store.Tracker().Computers {
		placesGuests := g.Sys.Persons[person].Roles.Has(core.RoleLead | core.RoleCoordinator)
		if !placesGuests || slices.Contains(stop.HiddenFrom, person) {
			continue
		}
		if g.notices.Progress(person, stop.Since, stop.Entries).IsAwaited() {
			leads = append(leads, person)
		}
	}
	slices.SortFunc(leads, func(x, y core.ID) int { return slices.Compare(x[:], y[:]) })
	return leads
}

// Cancellation is a booking or pairing that its host or volunteer called off.
type Cancellation struct {
	ID core.ID
	At core.Instant
}

// addUnheard adds what was said by or for a host or volunteer, and how far that has got towards the guest's lead.
func (g *gatherer) addUnheard() {
	standing := &g.rows.Delivery
	if !standing.HasUnconfirmed() {
		return
	}
	if !standing.Since.IsZero() { // without receipts, everything is assumed to arrive
		g.addOwnCancellations()
	}
	if standing.IsPartial {
		g.addOwnAnswers()
	}
}

func (g *gatherer) addOwnCancellations() {
	isFromHere := func(e core.Ref) bool { return e.Device == g.store.Device() }
	for _, c := range g.store.CancelledByHelpers() {
		entries := g.store.WrittenAt(c.At, notice.Subjects{Agreement: c.ID})
		if slices.ContainsFunc(entries, isFromHere) {
			g.addSaid(c.ID, Unheard{Said: SaidCancelled, At: c.At}, entries)
		}
	}
}

// addOwnAnswers reads the user's entries, the latest first, so that each booking or match gets its last word. An entry
// that a full computer holds may still not have reached the lead, so recent ones are read too.
func (g *gatherer) addOwnAnswers() {
	copied := g.rows.Delivery.Copied
	for _, e := range slices.Backward(g.store.OwnEntries(copied, g.since)) {
		said, about := SaidIn(e.Fact)
		at, isOnlyHere := e.Clock.Instant(), e.Ref.Seq > copied
		switch {
		case said == SaidReport && isOnlyHere:
			g.rows.UnheardReport = at
		case said == SaidOffer && isOnlyHere:
			g.rows.UnheardOffer = at
		case !about.IsZero() && at > g.since:
			g.addSaid(cmp.Or(g.store.BookingOfChange(about), about), Unheard{Said: said, At: at}, []core.Ref{e.Ref})
		}
	}
}

func (g *gatherer) addSaid(agreement core.ID, u Unheard, entries []core.Ref) {
	u.Plan = g.notices.PlanOf(agreement)
	hasLaterWord := slices.ContainsFunc(g.rows.Unheard, func(later Unheard) bool { return later.ID == u.ID })
	if u.ID.IsZero() || hasLaterWord || len(g.store.Tracker().Computers[u.Lead]) == 0 {
		return
	}
	u.Progress = g.notices.Progress(u.Lead, u.At, entries)
	g.notices.DescribeLead(&u.Plan)
	g.rows.Unheard = append(g.rows.Unheard, u)
}
