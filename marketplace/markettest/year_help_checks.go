package markettest

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

// checkHelp checks the promises that apply once all computers are up to date. Computers wait 12 hours for each other, so
// a promise is broken only if the same thing was wrong yesterday too.
func (y *year) checkHelp() {
	yesterday := y.doubts
	y.doubts = map[string]string{}
	if slices.ContainsFunc(y.staff, func(c *colleague) bool { return !c.revoked && c.d.alone != nil }) {
		return
	}
	open := y.helpWhere(func(h help) bool { return y.isOpen(h.Pairing) && !h.by.gone })
	for _, c := range y.staff {
		own := slices.DeleteFunc(slices.Clone(open), func(h help) bool { return h.by != c })
		y.checkRequests(c, own)
		y.checkLoad(c, slices.DeleteFunc(own, func(h help) bool { return h.State != core.PairingAccepted }))
	}
	for n := range y.needs {
		y.checkNeed(n)
	}
	y.checkStopsKnown()
	for _, what := range slices.Sorted(maps.Keys(y.doubts)) {
		if promise := yesterday[what]; promise != "" {
			y.breaks(promise, "%s", what)
		}
	}
}

func (y *year) doubt(promise, format string, args ...any) {
	y.doubts[fmt.Sprintf(format, args...)] = promise
}

func (y *year) inWords(n need) string {
	if y.Arrival(n.who).Resident {
		return fmt.Sprintf("a colleague (%s)", n.kind)
	}
	return fmt.Sprintf("%s (%s)", y.newcomerOf(n.who).name, n.kind)
}

// checkRequests counts the unanswered requests that Settle chose to send. People who go together count once.
func (y *year) checkRequests(c *colleague, open []help) {
	requests := map[[2]any]bool{}
	for _, h := range open {
		switch {
		case !y.wasAskedInTurn(h) || h.State != core.PairingAsked || !h.ConsentAt.IsZero():
		case y.Arrival(h.Facts.Arrival).Closed:
			y.doubt("spare", "%s is still being asked for %s, who will not come", c.name, y.inWords(h.need()))
		case h.AskedAt <= y.Instant()-14*oneDay:
		case h.offer.Facts.Kind.OneOff():
			requests[[2]any{h.offer.ID, h.Facts.At}] = true
		default:
			requests[[2]any{h.offer.ID, h.ID}] = true
		}
	}
	if len(requests) > 3 {
		y.doubt("asked", "%s has more than 3 unanswered requests from the last 14 days", c.name)
	}
}

func (y *year) wasAskedInTurn(h help) bool {
	return slices.ContainsFunc(y.Arrival(h.Facts.Arrival).HelpCalls, func(call core.Call) bool {
		return slices.ContainsFunc(call.Asks, func(x core.CallAsk) bool { return x.Request == h.ID })
	})
}

// checkLoad checks that a volunteer can do all that they have accepted, or that they or their lead have been told.
func (y *year) checkLoad(c *colleague, accepted []help) {
	for _, h := range accepted {
		moment, pickup := max(y.spanOf(h).From, y.Instant()), h.offer.Facts.Kind == core.OfferPickup
		people, airports, parties, seats := map[core.ID]bool{}, map[string]bool{}, 0, 0
		for _, other := range accepted {
			if !y.spanOf(other).Has(moment) {
				continue
			}
			a := y.Arrival(other.Facts.Arrival)
			people[a.ID] = true
			if pickup && other.offer.Facts.Kind == core.OfferPickup && other.Facts.At > y.Instant() {
				airports[a.Facts.Airport] = true
				if other.offer == h.offer {
					parties, seats = parties+1, seats+y.headsOf(a)
				}
			}
		}
		if len(people) > c.limit && !y.isWarned(c, "over_limit", (*match.Workload).OverLimit) {
			y.doubt("limit", "%s supports %d people with a limit of %d, and nobody is told", c.name, len(people), c.limit)
		}
		impossible := len(airports) > 1 || parties > 1 && seats > h.offer.Means
		if impossible && moment < y.Instant()+guests.PickupAhead*oneDay &&
			!y.isWarned(c, "help_clashes", func(w *match.Workload) bool { return len(w.Clashes) > 0 }) {
			y.doubt("clash", "%s is to meet %d people at %d airports with %d seats on %s, and nobody is told", c.name, seats, len(airports), h.offer.Means, moment)
		}
	}
}

func (y *year) spanOf(h help) core.Span {
	return volunteers.CommitmentFor(y.Arrival(h.Facts.Arrival), h.offer.Facts.Kind, h.Facts.At, h.AskedAt).Span
}

// headsOf returns how many travel, as their lead sees it.
func (y *year) headsOf(a *core.Arrival) int {
	return readAt(y, y.leadOf(a.Facts.Org), func(v command.View, a *core.Arrival) (int, error) {
		opened, err := a.Opened(v.Opened)
		return a.Facts.Unsealed(opened).Needs.Heads(1), err
	}, a)
}

// isWarned looks for a task about a volunteer's load. In memory there are no tasks, so it reads what they are made from.
func (y *year) isWarned(c *colleague, kind core.TaskKind, shows func(*match.Workload) bool) bool {
	reader := c
	if c.revoked {
		reader = y.leadOf(c.org)
	}
	if reader.d.store == nil {
		load := readAt(y, reader, match.WorkloadOf, c.d.Person)
		return shows(&load)
	}
	return slices.ContainsFunc(y.tasksOf(reader), func(t command.Task) bool { return t.Kind == kind })
}

// tasksOf reads a store's tasks, once for as long as nothing changes.
func (y *year) tasksOf(c *colleague) []command.Task {
	if moment := [2]int{int(y.Instant()), len(y.written)}; moment != c.tasksAt {
		today, err := c.d.store.Today(context.Background())
		if err != nil {
			y.breaks("world", "%s has no list of today: %v", c.name, err)
		}
		c.tasks, c.tasksAt = today.Tasks, moment
	}
	return c.tasks
}

// checkNeed checks that a volunteer has accepted, that one was asked lately, or that a lead has been told.
func (y *year) checkNeed(n need) {
	all := y.helpWhere(func(h help) bool { return h.need() == n })
	if !slices.ContainsFunc(all, func(h help) bool { return h.ID == y.needs[n] }) { // the lead had lost their role without knowing
		delete(y.needs, n)
		return
	}
	a, now := y.Arrival(n.who), y.Instant()
	last := slices.MaxFunc(all, func(x, y help) int { return cmp.Compare(x.AskedAt, y.AskedAt) })
	moved := slices.ContainsFunc(all, func(h help) bool { return h.ID == y.needs[n] && volunteers.IsPickupOutdated(a, h.Pairing) })
	switch {
	case a.Closed, n.kind.OneOff() && (last.Facts.At <= now || last.Facts.At < a.Facts.At),
		n.kind == core.OfferPickup && (a.Facts.At <= now || a.ArrangedFor(core.GapPickup) || moved), // see checkPickup
		last.StoppedAt.IsZero() && !y.wasAskedInTurn(last),                                          // a lead has taken over
		n.kind == core.OfferBuddy && now > a.Facts.At+(volunteers.BuddyDays-7)*oneDay:
		delete(y.needs, n)
		return
	}
	history := ""
	for _, h := range all {
		const longestTurn = 7 * oneDay // 72 working hours over Easter
		if y.isOpen(h.Pairing) && !h.by.gone && (h.State == core.PairingAccepted || max(h.AskedAt, h.ConsentAt) > now-longestTurn) {
			return
		}
		history += fmt.Sprintf(" %s was asked on %s: %s.", h.by.name, h.AskedAt, h.StateAt(now))
	}
	if !y.isLeadTold(n) && !y.isProposedAgain(n, all) {
		y.doubt("stuck", "nobody is being asked for %s, and no lead is told.%s", y.inWords(n), history)
	}
}

// isProposedAgain allows for a second search that was ended by a computer that had not heard that a yes was withdrawn. Its
// entries are those of a lead who stops a search, so there is no task. The person must be in the next proposal.
func (y *year) isProposedAgain(n need, all []help) bool {
	a := y.Arrival(n.who)
	crossed := slices.ContainsFunc(a.HelpCalls, func(c core.Call) bool {
		return c.Facts.Help == n.kind.String() && c.Ended && slices.ContainsFunc(all, func(h help) bool {
			return !h.CalledOff.IsZero() && h.CalledOff < c.Began
		})
	})
	if !crossed || n.kind != core.OfferBuddy {
		return false
	}
	p := readAt(y, y.leadOf(a.Facts.Org), match.Propose, match.Choice{Kind: n.kind})
	return slices.ContainsFunc(slices.Concat(p.Matched, p.Unmatched), func(l match.Line) bool { return l.Arrival == n.who })
}

func (y *year) isLeadTold(n need) bool {
	lead, pickup := y.leadOf(y.Arrival(n.who).Facts.Org), n.kind == core.OfferPickup
	if pickup && slices.ContainsFunc(y.Gaps(n.who), func(g command.Gap) bool { return g.Kind == core.GapPickup && g.Shows.Has(y.Instant()) }) {
		return true // checkPlans finds its task
	}
	if lead.d.store != nil {
		return slices.ContainsFunc(y.tasksOf(lead), func(t command.Task) bool { return t.About == n.who && t.Kind == "find_volunteer" })
	}
	return slices.ContainsFunc(readAt(y, lead, match.Searches, []core.ID{n.who}), func(s match.Search) bool {
		// With every computer on, a search may stall only if the lead cannot read who it is for.
		return s.Kind == n.kind && (s.State == bookings.CallRanOut || s.Stalled && readAt(y, lead, match.Rank, s.Need).Name == y.Arrival(n.who).Facts.Alias())
	})
}

// wishToMove has a guest tell their volunteer. A lead must be able to read it, and the host in the diary must not.
func (y *year) wishToMove(n *newcomer) {
	host := y.hosts[y.slept[night{y.Today() - 1, n.n}]]
	told := y.helpWhere(func(h help) bool {
		return h.Facts.Arrival == n.id && y.isHelping(h) && !h.offer.Facts.Kind.OneOff() && h.by != host && h.by.d.alone == nil
	})
	if host == nil || n.booking.IsZero() || len(told) == 0 || !y.try(told[0].by, volunteers.NoteWishToMove{Pairing: told[0].ID}) {
		return
	}
	y.converge()
	p, _ := y.Offer(told[0].offer.ID).PairingByID(told[0].ID)
	reads := func(c *colleague) bool {
		return !c.revoked && readAt(y, c, func(v command.View, refs []core.Ref) (bool, error) {
			details, err := volunteers.ReadPairingDetails(v.Opened, refs)
			return !details.WantsToMove.IsZero(), err
		}, p.DetailsIn())
	}
	if host.d.alone == nil && reads(host) {
		y.breaks("secret", "%s can read that their guest %s wants to move", host.name, n.name)
	}
	if !slices.ContainsFunc(y.staff, func(c *colleague) bool {
		actor, ok := y.System().ActorOf(c.d.ID)
		return ok && actor.Speaks(y.Arrival(n.id).Facts.Org) && (c.d.alone != nil || reads(c) && (c.d.store == nil ||
			slices.ContainsFunc(y.tasksOf(c), func(t command.Task) bool { return t.Kind == "wants_to_move" && t.About == n.id })))
	}) {
		y.breaks("missed", "no lead is told that %s wants to move", n.name)
	}
}

// checkStores checks that all stores hold the same, and that a lead's does after a rebuild.
func (y *year) checkStores() {
	type rebuildable interface {
		Digest(context.Context) (string, error)
		Rebuild(context.Context) error
	}
	ctx, first := context.Background(), ""
	for _, c := range y.staff {
		store, ok := c.d.store.(rebuildable)
		if !ok || c.revoked {
			continue
		}
		if c == y.staff[1] {
			if err := store.Rebuild(ctx); err != nil {
				y.breaks("digest", "%s cannot rebuild: %v", c.name, err)
			}
		}
		digest, err := store.Digest(ctx)
		if first = cmp.Or(first, digest); err != nil || digest != first {
			y.breaks("digest", "%s’s computer holds something else than the first (%v)", c.name, err)
		}
	}
}
