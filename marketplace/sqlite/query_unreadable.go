package sqlite

import (
	"cmp"
	"context"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/sync/identity"
	"settle.example/settle/sync/oplog"
)

// granters returns who can grant a leads' ring that this computer belongs to and lacks.
func (a *asking) granters(ctx context.Context) (names notice.KeyGranters, _ error) {
	if !a.me.Roles.Has(core.RoleLead | core.RoleCoordinator) {
		return nil, nil
	}
	if _, err := a.s.ringKeys(ctx, a.querier); err != nil {
		return nil, err
	}
	for i := range a.sys.Rings {
		r := &a.sys.Rings[i]
		if r.For.Ring != core.RingLeads || !belongs(a.me, r.For) || a.s.keyring.has(r) {
			continue
		}
		holders, err := a.grantersOf(ctx, r)
		if err != nil {
			return nil, err
		}
		names = append(names, holders...)
	}
	slices.Sort(names)
	return slices.Compact(names), nil
}

// grantersOf names the people who may grant a ring, and have a computer with its key.
func (a *asking) grantersOf(ctx context.Context, r *core.Ring) (names []string, _ error) {
	granted := map[oplog.RingID]bool{}
	for _, ref := range append([]core.Ref{r.Made}, r.Grants...) {
		row, err := entryRow(ctx, a.querier, ref)
		if err != nil {
			return nil, err
		}
		p, _, err := a.s.private(ctx, a.querier, row)
		if err != nil {
			return nil, err
		}
		for _, box := range p.Sealed {
			for _, id := range box.Rings {
				granted[id] = true
			}
		}
	}
	for id, d := range a.sys.Devices {
		actor, member := a.sys.ActorOf(id)
		if !member || id == a.self || !actor.MayMakeRing(r.For) || !granted[identity.RingIDOf(d.Recipient)] {
			continue
		}
		if d.Person == a.me.Person {
			names = append(names, notice.OwnComputerGranter)
			continue
		}
		name, err := a.person(ctx, d.Person)
		if err != nil {
			return nil, err
		}
		names = append(names, cmp.Or(name, "your coordinator"))
	}
	return names, nil
}

func (a *asking) whyUnreadable(ctx context.Context, ref core.Ref) (notice.UnreadableCause, error) {
	row, err := entryRow(ctx, a.querier, ref)
	if err != nil || row == 0 {
		return 0, err
	}
	if fields, err := a.s.opened(ctx, a.querier, ref); err != nil || len(fields) > 0 {
		return 0, err
	}
	switch state, err := partState(ctx, a.querier, row); {
	case err != nil || state == oplog.Owed:
		return notice.UnreadableNotArrived, err
	case state == oplog.PastDate:
		return notice.UnreadableExpired, nil
	}
	if p, _, err := a.s.private(ctx, a.querier, row); err != nil || len(p.Sealed) == 0 {
		return 0, err
	}
	return notice.UnreadableNoKey, nil
}

// whyNoAddress looks at the newest details that were sent, because an older address may be wrong by now.
func (a *asking) whyNoAddress(ctx context.Context, b *core.Booking) (notice.UnreadableCause, error) {
	for _, ref := range []core.Ref{b.WayIn, b.Accepted, b.Consent} {
		if fields, err := a.s.opened(ctx, a.querier, ref); err != nil || len(fields) > 0 {
			return 0, err
		}
		if why, err := a.whyUnreadable(ctx, ref); err != nil || why != 0 {
			return why, err
		}
	}
	return 0, nil
}

// fillUnreadable says what was sent about a booking and cannot be shown.
func (a *asking) fillUnreadable(ctx context.Context, d *bookings.BookingDetail, r *core.Room) error {
	b := &d.Fold
	host, guest := r.Sides(a.sys, b, a.me, a.today)
	if !host && !guest {
		return nil
	}
	count, err := a.countUnreadable(ctx, b.ID, r.Facts.Host)
	if err != nil {
		return err
	}
	asLead := guest || r.Facts.Host.IsZero()
	var granters notice.KeyGranters
	switch {
	case asLead:
		if granters, err = a.granters(ctx); err != nil {
			return err
		}
	case r.Facts.Host != a.me.Person && count[notice.UnreadableNoKey] > 0:
		d.UnreadableMessages = notice.MessagesForOthers
		return nil
	case d.AwaitsGuest: // that explains them
		delete(count, notice.UnreadableNoKey)
	}
	request, err := a.whyUnreadable(ctx, b.Began) // messages within one team are not announced
	d.UnreadableMessages = granters.Messages(count, request == notice.UnreadableNoKey)
	ownRoom := r.Facts.Host == a.me.Person || host && r.Facts.Host.IsZero() && d.Address != ""
	if err != nil || !guest || b.ConfirmedAt.IsZero() || ownRoom {
		return err
	}
	why, err := a.whyNoAddress(ctx, b)
	d.UnreadableAddress = granters.Address(why)
	return err
}

func (a *asking) countUnreadable(ctx context.Context, booking, host core.ID) (map[notice.UnreadableCause]int, error) {
	letters, err := collectColumn[int64](ctx, a, "SELECT letter_entry FROM message WHERE booking = ?", []any{booking})
	count := map[notice.UnreadableCause]int{}
	for _, row := range letters {
		ref, err := refOfRow(ctx, a.querier, row)
		if err != nil {
			return nil, err
		}
		why, err := a.whyUnreadable(ctx, ref)
		if err != nil {
			return nil, err
		}
		withheld, err := a.isWithheld(ctx, ref, row)
		if err != nil {
			return nil, err
		}
		if !withheld && a.mayHaveActedFor(ref.Device, host) {
			count[why]++
		}
	}
	return count, err
}

// WhyNoAddress implements [today.Source].
func (l *lookups) WhyNoAddress(booking core.ID) notice.UnreadableCause {
	_, b := l.Booking(booking)
	if b == nil {
		return 0
	}
	why, err := l.a.whyNoAddress(l.ctx, b)
	l.Keep(err)
	return why
}

// WhyUnreadable implements [today.Source].
func (l *lookups) WhyUnreadable(entry core.Ref) notice.UnreadableCause {
	why, err := l.a.whyUnreadable(l.ctx, entry)
	l.Keep(err)
	return why
}
