package sqlite

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/safety"
)

var stageOf = map[notice.NewsKind]notice.Stage{
	notice.NewsQuestion: notice.Asked, notice.NewsUpdates: notice.Accepted, notice.NewsConfirmation: notice.Confirmed,
	notice.NewsCancellation: notice.Cancelled, notice.NewsWithdrawal: notice.Withdrawn,
}

// These find whether a later request for the same guest is under way, and whether its host or volunteer knew of one.
const (
	laterBookings = `SELECT max(n.state IN ({booking: confirmed, arrived}) OR n.deadline >= :now),
			max(n.accepted_at > 0 OR n.state = {booking: declined} OR EXISTS (SELECT 1 FROM notice WHERE about = n.id))
		FROM booking b CROSS JOIN booking n ON n.room = b.room AND n.starts < b.ends AND n.ends > b.starts
		WHERE b.id = :id AND n.asked_at > b.asked_at AND n.arrival = b.arrival GROUP BY b.id`
	laterPairings = `SELECT max(n.state = {pairing: asked} AND n.deadline >= :now),
			max(n.answered_at > 0 OR EXISTS (SELECT 1 FROM notice WHERE about = n.id))
		FROM pairing p CROSS JOIN pairing n ON n.arrival = p.arrival AND +n.offer = p.offer
		WHERE p.id = :id AND n.asked_at > p.asked_at GROUP BY p.id`
)

const (
	// withSameHost joins booking b to each other booking n of its guest with its host.
	withSameHost = `booking b CROSS JOIN booking_person p ON p.arrival = b.arrival CROSS JOIN booking n ON n.booking = p.booking
		WHERE b.id = ?1 AND n.id <> b.id AND p.left_on IS NULL AND (n.room = b.room OR ifnull(n.host, n.owner) = ifnull(b.host, b.owner))`

	// sameHostBookings finds whether one of those replaces b, and whether one is confirmed.
	sameHostBookings = `SELECT max(n.asked_at > b.asked_at AND n.arrival = b.arrival AND n.starts < b.ends AND n.ends > b.starts
				AND (n.state IN ({booking: confirmed, arrived}) OR n.deadline >= ?2)),
			max(n.state IN ({booking: confirmed, arrived}) AND n.ends > ?3)
		FROM ` + withSameHost + ` GROUP BY b.id`

	replacingPairing = `SELECT 1 FROM pairing p CROSS JOIN pairing n ON n.offer = p.offer
		WHERE p.id = ? AND n.id <> p.id AND n.arrival = p.arrival AND n.asked_at >= max(p.called_off, p.asked_at)
			AND (n.state IN ({pairing: accepted, done}) OR n.state = {pairing: asked} AND n.deadline >= ?)`
)

// stageBooking gathers what package notice needs to know about a booking.
func (a *asking) stageBooking(ctx context.Context, g *notice.Agreement, state core.BookingState, facts notice.Circumstances) error {
	if !g.Deadline.IsZero() && g.Deadline < a.now {
		state, g.Since = core.StateExpired, g.Deadline
	} else if state.In(core.StateExpired, core.StateNoShow) {
		_, b, err := a.keptBooking(ctx, g.ID)
		if b == nil {
			return err
		}
		if state == core.StateExpired { // its nights may have been released much later
			g.Since = b.ConfirmBy
		} else {
			step, _ := b.LastSurprise()
			g.ByThem = step.By == g.Person
		}
	}
	if state == core.StateDeclined {
		facts.Agreed, g.ByThem = g.Clashed, !g.Clashed
	}
	if notice.VerdictOf(state, facts).Cause == notice.CauseExpired {
		var underWay, known bool
		if _, err := one(ctx, a, laterBookings, params{"id": g.ID, "now": a.now}.Args(), &underWay, &known); err != nil {
			return err
		}
		facts.AskedAgain = underWay || known
	}
	v := notice.VerdictOf(state, facts)
	if v.IsEnding() {
		if _, err := one(ctx, a, sameHostBookings, []any{g.ID, a.now, a.today}, &g.Replaced, &g.HasAnother); err != nil {
			return err
		}
	}
	g.Stage, g.Cause, g.GuestCame = stageOf[v.Kind], v.Cause, facts.GuestCame
	g.Staying = state == core.StateArrived && g.Dates.To > a.today
	if g.Stage == notice.Asked {
		return a.fillAnswerBy(ctx, g)
	}
	return nil
}

// pairingState is what a pairing's row says of its state.
type pairingState struct {
	state                        core.PairingState
	reason                       core.Reason
	consented, calledOff, byLead bool
}

// stagePairing is stageBooking for a pairing.
func (a *asking) stagePairing(ctx context.Context, g *notice.Agreement, p pairingState) error {
	facts := notice.Circumstances{Agreed: p.calledOff || p.consented && p.state == core.PairingAsked}
	isLate := p.state == core.PairingAsked && g.Deadline < a.now
	if p.state == core.PairingWithdrawn && !p.calledOff {
		_, last, err := a.clocksOf(ctx, g.ID)
		if err != nil {
			return err
		}
		facts.ByThem, g.Since, isLate = !p.byLead, last.Instant(), last.Instant() > g.Deadline
	}
	if isLate {
		var underWay, known bool
		if _, err := one(ctx, a, laterPairings, params{"id": g.ID, "now": a.now}.Args(), &underWay, &known); err != nil {
			return err
		}
		p.state, g.Since, facts.AskedAgain = core.PairingExpired, g.Deadline, underWay || known
	}
	v := notice.VerdictOf(p.state, facts)
	g.Stage, g.Cause, g.ByThem = stageOf[v.Kind], v.Cause, v.Kind == notice.NewsConfirmation
	g.Ended = g.Stage == notice.Cancelled && p.reason == core.ReasonLeft && !g.Help.OneOff()
	return nil
}

// fillChanges adds the changes that wait for the host, and those that have closed.
func (a *asking) fillChanges(ctx context.Context, g *notice.Agreement) error {
	room, b, err := a.keptBooking(ctx, g.ID)
	if b == nil || b.StateAt(a.now).In(core.StateConflict, core.StateExpired) {
		return err
	}
	g.Dates, g.Week = b.Agreed()
	rule, err := safety.Guards{}.KeptAway(trialView{ctx, a}) // a node has this, but cannot read stops
	if err != nil {
		return err
	}
	stopped := rule.KeepsFromAnyone(core.Actor{Person: g.Person})
	for _, c := range b.Changes {
		i := slices.IndexFunc(b.Trail, func(s core.Step) bool { return core.SubjectOf(s.Ref) == c.ID })
		if i < 0 || !b.CanTake(&c) || room.RequestBehind(&c) != nil {
			continue
		}
		f, state := c.Facts, c.StateAt(a.now)
		closed := notice.ClosedChange{ID: c.ID, At: f.Deadline, Circumstances: notice.Circumstances{Agreed: f.Side == core.SideHost}}
		if state != core.ChangeOpen && state != core.ChangeLapsed {
			if err := a.fillAnswer(ctx, g, &closed, b.Trail[i].At); err != nil {
				return err
			}
		}
		closed.Verdict = notice.VerdictOf(state, closed.Circumstances)
		if closed.Kind == notice.NewsQuestion {
			g.Changes = append(g.Changes, notice.Change{
				ID: c.ID, Dates: f.Dates, Week: f.Week, RentFrom: c.RentFrom, Asked: b.Trail[i].At, Deadline: f.Deadline,
			})
		} else if state != core.ChangeOpen && !stopped { // someone who is stopped hears no new plans
			g.Closed = append(g.Closed, closed)
		}
	}
	slices.SortStableFunc(g.Closed, func(x, y notice.ClosedChange) int { return int(x.At - y.At) })
	return nil
}

// fillAnswer finds when a change was decided, and whether the host refused it in Settle. The fold keeps neither.
func (a *asking) fillAnswer(ctx context.Context, g *notice.Agreement, c *notice.ClosedChange, proposed core.Instant) error {
	entries, err := a.appliedSince(ctx, g.Room, proposed)
	if err != nil {
		return err
	}
	for _, e := range entries {
		answer := core.ChangeAnswered{Agree: true}
		switch f := e.Fact.(type) {
		case *core.ChangeAnswered:
			answer = *f
		case *core.RepricingAnswered:
			answer.Change, answer.Agree = f.Change, f.Agree
		case *core.KeeperChanged:
			answer.Change = f.Change
		}
		if answer.Change == c.ID {
			_, author := a.sys.StandingOf(e.Ref)
			c.At, c.ByThem = e.Clock.Instant(), !answer.Agree && author.Person == g.Person
		}
	}
	return nil
}

// appliedSince returns the entries of a room that count, from a time on, oldest first.
func (a *asking) appliedSince(ctx context.Context, room core.ID, since core.Instant) ([]*core.Entry, error) {
	entries, err := entriesWhere(ctx, a.querier, "aggregate = record(?) AND +outcome = {outcome: applied} AND instant(clock) >= ?",
		room, since)
	if err != nil {
		return nil, err
	}
	return foldable(entries), nil
}

// lateCancellations returns when the hosts of some reinstated bookings were told of the cancellation that had been undone.
func (a *asking) lateCancellations(ctx context.Context, bookings []core.ID) (map[core.ID]core.Instant, error) {
	return collectMap[core.ID, core.Instant](ctx, a, `SELECT b.id, max(n.at)
		FROM booking b CROSS JOIN booking old ON old.room = b.room CROSS JOIN notice n ON n.about = old.id
		WHERE b.id IN ids(:bookings) AND b.state = {booking: confirmed} AND old.reinstated_until > 0 AND old.arrival = b.arrival
			AND n.kind = 'cancelled' AND n.outcome IN (:noticeMailed, :noticePhoned) AND n.at > b.confirmed_at AND old.ended_at <= b.asked_at
		GROUP BY b.id`, params{"bookings": list(bookings), "noticeMailed": core.NoticeMailed, "noticePhoned": core.NoticePhoned}.Args())
}
