package sqlite

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/today"
)

// tracker looks up who holds which entries, during one query.
type tracker struct {
	computer.Standing
	a         *asking
	computers map[core.ID][]computer.Computer
	receipts  map[core.DeviceID]computer.Receipt
}

func (a *asking) tracker(ctx context.Context) (*tracker, error) {
	if a.cachedTracker != nil {
		return a.cachedTracker, nil
	}
	s, err := a.delivery(ctx)
	if err != nil {
		return nil, err
	}
	t := &tracker{s, a, map[core.ID][]computer.Computer{}, map[core.DeviceID]computer.Receipt{}}
	me, _ := a.sys.ActorOf(a.self)
	for _, c := range s.Others {
		unread := c.AlwaysOn && a.sys.WasNamed(c.Device) // nobody sits at it
		if !s.Since.IsZero() && c.Person != me.Person && !unread {
			t.computers[c.Person] = append(t.computers[c.Person], c)
		}
	}
	a.cachedTracker = t
	return t, nil
}

func (t *tracker) progress(ctx context.Context, person core.ID, at core.Instant, entries []core.Ref) (
	computer.Delivery, error,
) {
	change := computer.Change{At: at}
	for _, e := range entries {
		if e.Device == t.a.self {
			change.Own = max(change.Own, e.Seq)
		}
	}
	for _, c := range t.computers[person] {
		held, err := t.holds(ctx, c.Device, entries)
		if err != nil {
			return 0, err
		}
		change.Held = change.Held || held
	}
	return t.DeliveryOf(change, t.computers[person]), nil
}

func (t *tracker) holds(ctx context.Context, computer core.DeviceID, entries []core.Ref) (_ bool, err error) {
	if _, known := t.receipts[computer]; !known {
		if t.receipts[computer], err = receiptOf(ctx, t.a, computer); err != nil {
			return false, err
		}
	}
	for _, e := range entries {
		log, err := deviceNumber(ctx, t.a, e.Device)
		if err != nil {
			return false, err
		}
		if e.Device == computer || t.receipts[computer].Logs[log].Seq >= e.Seq {
			continue
		}
		if isRecorded, err := wasDelivered(ctx, t.a, computer, e); err != nil || !isRecorded {
			return false, err
		}
	}
	return len(entries) > 0, nil
}

// fillDelivery finds how far each piece of news has got, and reports whether any is awaited.
func (a *asking) fillDelivery(ctx context.Context, g *notice.Agreement) (awaited bool, _ error) {
	if g.Delivery == nil {
		return false, nil
	}
	t, err := a.tracker(ctx)
	if err != nil {
		return false, err
	}
	times := []core.Instant{g.Since, g.Moved, g.GuestsAt, g.CorrectedAt, g.PayerAt, g.LeadChanged, g.TermsAt}
	if g.Stage == notice.Withdrawn {
		times = append(times, g.AskedAt)
	}
	for _, change := range g.Changes {
		times = append(times, change.Asked)
	}
	for _, change := range g.Closed {
		times = append(times, change.At)
	}
	for _, at := range times {
		if at.IsZero() || !t.Tracks(at, t.computers[g.Person]) {
			continue
		}
		entries, err := a.entriesOfNews(ctx, g, at)
		if err != nil {
			return false, err
		}
		if g.Delivery[at], err = t.progress(ctx, g.Person, at, entries); err != nil {
			return false, err
		}
		awaited = awaited || g.Delivery[at].IsAwaited()
	}
	return awaited, nil
}

// entriesOfNews returns the entries behind one of an agreement's times. Projections keep only the second, so this
// includes any others about the same record in that second.
func (a *asking) entriesOfNews(ctx context.Context, g *notice.Agreement, at core.Instant) ([]core.Ref, error) {
	var arrival core.ID
	var kinds []string
	if at == g.Moved || at == g.TermsAt {
		arrival = g.Arrival
	}
	if at == g.PayerAt || at == g.LeadChanged || at == g.TermsAt {
		kinds = []string{core.PaymentDefaultSet{}.Kind(), core.PaymentSet{}.Kind(), core.MemberLeft{}.Kind()}
	}
	return collect(ctx, a, `SELECT d.key, e.id - (d.id << 40) FROM entry e CROSS JOIN device d ON d.id = e.id >> 40
		WHERE instant(e.clock) = :at AND e.aggregate IN (SELECT room FROM booking WHERE id = :id
			UNION ALL SELECT offer FROM pairing WHERE id = :id UNION ALL SELECT id FROM aggregate WHERE subject = :arrival
			UNION ALL SELECT statement FROM statement WHERE kind IN list(:kinds))`,
		params{"id": g.ID, "arrival": orNull(arrival), "kinds": list(kinds), "at": at}.Args(), func(r *core.Ref) []any { return []any{&r.Device, &r.Seq} })
}

// readDelivery must follow readSafety.
func (a *asking) readDelivery(ctx context.Context, rows *today.Rows) (err error) {
	if rows.Delivery, err = a.delivery(ctx); err != nil || len(rows.Safety.OwnStops) == 0 {
		return err
	}
	t, err := a.tracker(ctx)
	if err != nil {
		return err
	}
	for _, stop := range rows.Safety.OwnStops {
		unheard := today.UnheardStop{Subject: stop.Subject, Name: stop.Name}
		for person := range t.computers {
			places := a.sys.Persons[person].Roles.Has(core.RoleLead | core.RoleCoordinator)
			if !places || slices.Contains(stop.HiddenFrom, person) {
				continue
			}
			progress, err := t.progress(ctx, person, stop.Since, stop.Entries)
			if err != nil {
				return err
			}
			if progress.IsAwaited() {
				unheard.Leads = append(unheard.Leads, person)
			}
		}
		slices.SortFunc(unheard.Leads, func(x, y core.ID) int { return slices.Compare(x[:], y[:]) })
		same := func(s today.UnheardStop) bool {
			return s.Subject == stop.Subject && slices.Equal(s.Leads, unheard.Leads)
		}
		if len(unheard.Leads) > 0 && !slices.ContainsFunc(rows.UnheardStops, same) {
			rows.UnheardStops = append(rows.UnheardStops, unheard)
		}
	}
	return nil
}

// readIdle follows readDelivery. It looks at the whole system, because a guest of any trust may need the user's room or help.
func (a *asking) readIdle(ctx context.Context, rows *today.Rows) error {
	if !rows.Delivery.IsStale(a.now) {
		return nil
	}
	_, err := one(ctx, a, `SELECT NOT EXISTS (SELECT 1 FROM booking WHERE state = {booking: arrived})
		AND NOT EXISTS (SELECT 1 FROM booking WHERE state = {booking: confirmed} AND starts <= :today + 7 AND ends >= :today)
		AND NOT EXISTS (SELECT 1 FROM arrival WHERE at >= :midnight AND at < :weekEnd AND closed = 0)`,
		params{"today": a.today, "midnight": startOf(a.today), "weekEnd": startOf(a.today + 8)}.Args(), &rows.Idle)
	return err
}
