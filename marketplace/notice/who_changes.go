package notice

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/core"
)

// addChanges adds the proposed changes that wait for the host, and those that have closed.
func (d *Desk) addChanges(g *Agreement) {
	room, b := d.store.Booking(g.ID)
	if b == nil || b.StateAt(d.Now).In(core.StateConflict, core.StateExpired) {
		return
	}
	g.Dates, g.Week = b.Agreed()
	hearsNewPlans := !d.isKeptFromAnyone(g.Person)

	for _, c := range b.Changes {
		step := slices.IndexFunc(b.Trail, func(s core.Step) bool { return core.SubjectOf(s.Ref) == c.ID })
		if step < 0 || !b.CanTake(&c) || room.RequestBehind(&c) != nil {
			continue
		}
		proposed, state := b.Trail[step].At, c.StateAt(d.Now)

		outcome := ClosedChange{ID: c.ID, At: c.Facts.Deadline}
		outcome.Agreed = c.Facts.Side == core.SideHost
		if state != core.ChangeOpen && state != core.ChangeLapsed {
			d.addAnswer(g, &outcome, proposed)
		}
		outcome.Verdict = VerdictOf(state, outcome.Circumstances)

		switch {
		case outcome.Kind == NewsQuestion:
			g.Changes = append(g.Changes, Change{
				ID: c.ID, Dates: c.Facts.Dates, Week: c.Facts.Week, RentFrom: c.RentFrom, Asked: proposed, Deadline: c.Facts.Deadline,
			})
		case state != core.ChangeOpen && hearsNewPlans:
			g.Closed = append(g.Closed, outcome)
		}
	}
	slices.SortStableFunc(g.Closed, func(x, y ClosedChange) int { return cmp.Compare(x.At, y.At) })
}

// addAnswer finds when a change was decided, and whether the host refused it in Settle. The fold keeps neither.
func (d *Desk) addAnswer(g *Agreement, c *ClosedChange, proposed core.Instant) {
	for _, e := range d.store.AppliedSince(g.Room, proposed) {
		if change, isAgreed := answerIn(e.Fact); change == c.ID {
			c.At = e.Clock.Instant()
			c.ByThem = !isAgreed && d.authorOf(e) == g.Person
		}
	}
}

// answerIn returns a zero change for a fact that decides none.
func answerIn(fact core.Fact) (change core.ID, isAgreed bool) {
	switch f := fact.(type) {
	case *core.ChangeAnswered:
		return f.Change, f.Agree
	case *core.RepricingAnswered:
		return f.Change, f.Agree
	case *core.KeeperChanged:
		return f.Change, true
	}
	return core.ID{}, false
}
