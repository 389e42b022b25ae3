package sqlite

import (
	"context"
	"slices"
	"strings"

	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/sync/oplog"
)

// readComputer reads what this device has observed about itself and its peers.
func (a *asking) readComputer(ctx context.Context, rows *today.Rows) (err error) {
	c := &rows.Computer
	if c.Clock, err = a.clockOff(ctx); err != nil {
		return err
	}
	compared, err := readNote[computer.ClockOff](ctx, a, settingClock)
	if err != nil {
		return err
	}
	again, err := readNote[today.Reissue](ctx, a, settingAgain)
	if err != nil {
		return err
	}
	c.Connected, c.Reissue, c.ReissuedAt = compared.At > 0, again.What, again.at()
	if c.Rejoined, err = a.rejoined(ctx); err != nil {
		return err
	}
	dates, err := readNote[computer.ClockDates](ctx, a, settingDates)
	if err != nil {
		return err
	}
	c.DateJumped = !a.sys.Rehearsal && unconfirmedJump(dates.What, compared) > longestAbsence
	if c.Stalled, err = a.stalled(ctx); err != nil {
		return err
	}
	if c.Missing, err = a.missingWork(ctx); err != nil {
		return err
	}
	if c.SetAside, err = a.setAside(ctx); err != nil {
		return err
	}
	silent, err := readNote[[]oplog.DeviceID](ctx, a, settingSilent)
	for _, node := range silent.What {
		s := today.SilentNode{Device: core.DeviceID(node), Tried: silent.at()}
		if s.Heard, _, err = a.lastActive(ctx, s.Device); err != nil {
			return err
		}
		c.Silent = append(c.Silent, s)
	}
	return err
}

// setAside returns the entries that a fork removed at least a day ago and that nobody has reissued.
func (a *asking) setAside(ctx context.Context) (all []today.SetAside, err error) {
	devices, err := a.devices(ctx, `SELECT key FROM device WHERE id IN (SELECT device FROM taken WHERE at <= ?) ORDER BY key`, a.now-day)
	for _, id := range devices {
		taken, err := takenOf(ctx, a.querier, a.sys, id)
		if err != nil {
			return nil, err
		}
		if len(taken) == 0 {
			continue
		}
		s := today.SetAside{Device: id, Entries: len(taken), Since: taken[0].entry.Clock.Instant()}
		for _, e := range taken {
			s.About = withTopic(s.About, e.entry.Kind)
		}
		all = append(all, s)
	}
	return all, err
}

// readMembers reads what removed devices have left behind.
func (a *asking) readMembers(ctx context.Context, rows *today.Rows) (err error) {
	if !a.me.Roles.Has(core.RoleRegistrar | core.RoleCoordinator) {
		return nil
	}
	m := &rows.Members
	m.Stored = map[core.DeviceID]uint64{}
	for _, r := range a.sys.Undated() {
		var seq uint64
		if _, err := one(ctx, a, "SELECT seq FROM device WHERE key = ?", []any{r.Device}, &seq); err != nil {
			return err
		}
		m.Stored[r.Device] = seq
	}
	if m.Void, err = a.voidEntries(ctx); err != nil {
		return err
	}
	if m.Outsiders, err = a.outsiders(ctx); err != nil {
		return err
	}
	if len(a.sys.Removals()) > 0 {
		if m.Callers, err = a.callsFromRemoved(ctx); err != nil {
			return err
		}
	}
	gone := slices.DeleteFunc(a.sys.Known(), func(id core.DeviceID) bool { return admissionOf(a.sys, id) != AdmissionRevoked })
	if len(gone) > 0 {
		m.Kept, err = a.keptBy(ctx, gone)
	}
	return err
}

// voidEntries returns a lost device's recent entries about membership that witnesses held but its remover did not.
// Membership never depends on a witness, so they are void.
func (a *asking) voidEntries(ctx context.Context) (all []today.VoidEntry, err error) {
	void, err := entriesWhere(ctx, a.querier, `aggregate IN (SELECT id FROM aggregate WHERE subject = ?)
		AND outcome <> {outcome: applied} AND why = 'revoked' AND instant(clock) >= ?`, a.sys.ID, a.now-today.LeftOutDays*day)
	for _, e := range void {
		v := today.VoidEntry{Entry: e.entry}
		switch f := v.Fact.(type) {
		case *core.MemberInvited:
			v.Invitee, err = a.invitee(ctx, v.Entry)
		case *core.MemberRevokedV2:
			v.LastGood, err = heldBy(ctx, a.querier, f.Device, v.Clock.Instant())
		}
		if err != nil {
			return nil, err
		}
		all = append(all, v)
	}
	return all, err
}

// invitee returns the invited person's name, even if the invitation is void.
func (a *asking) invitee(ctx context.Context, e *core.Entry) (string, error) {
	if f, ok := e.Fact.(*core.MemberInvited); ok && !f.Person.IsZero() {
		return a.person(ctx, f.Person)
	}
	text, err := a.s.text(ctx, a.querier, e.Ref)
	return text[core.FieldName], err
}

// outsiders finds devices whose work has no effect, because their inviter was removed or another device was chosen
// for their invitation.
func (a *asking) outsiders(ctx context.Context) ([]today.Outsider, error) {
	devices, err := a.devices(ctx, `SELECT key FROM device WHERE instant(clock) > ? AND (SELECT outcome FROM entry WHERE id = device.id << 40 | 1) <> 0
		AND EXISTS (SELECT 1 FROM entry CROSS JOIN aggregate ON aggregate.id = entry.aggregate
			WHERE entry.id BETWEEN device.id << 40 AND (device.id << 40 | device.seq) AND aggregate.kind <> {aggregate: system}) ORDER BY key`, a.now-today.LeftOutDays*day)
	if err != nil || len(devices) == 0 {
		return nil, err
	}
	facts, err := rewrites(ctx, a.querier)
	if err != nil {
		return nil, err
	}
	var all []today.Outsider
	for _, id := range devices {
		invitation, found, err := a.invitationOf(ctx, id)
		if err != nil {
			return nil, err
		}
		if !found || invitation.outcome != core.Void && admissionOf(a.sys, id) != AdmissionRevoked ||
			slices.ContainsFunc(facts, func(w *core.LogRewritten) bool { return w.Device == id }) {
			continue
		}
		name, err := a.invitee(ctx, invitation.entry)
		if err != nil {
			return nil, err
		}
		all = append(all, today.Outsider{Device: id, Invitee: name})
	}
	return all, nil
}

// invitationOf returns the entry of the invitation that a device used.
func (a *asking) invitationOf(ctx context.Context, id core.DeviceID) (storedEntry, bool, error) {
	ref, err := a.invitedBy(ctx, id)
	if err != nil {
		return storedEntry{}, false, err
	}
	row, err := entryRow(ctx, a.querier, ref)
	if err != nil {
		return storedEntry{}, false, err
	}
	return entryAt(ctx, a.querier, row)
}

// devices runs a query that selects device keys.
func (a *asking) devices(ctx context.Context, query string, args ...any) ([]core.DeviceID, error) {
	return collectColumn[core.DeviceID](ctx, a, query, args)
}

// readSetup reads how far a new system or member has got.
func (a *asking) readSetup(ctx context.Context, rows *today.Rows) error {
	s := &rows.Setup
	if a.me.Roles.Has(core.RoleGuardian) {
		guardians, err := a.guardiansAt(ctx, a.me.Org)
		if err != nil {
			return err
		}
		s.GuardianUnlisted = slices.ContainsFunc(guardians, func(g members.Guardian) bool { return g.Person == a.me.Person && !g.OwnDetails })
	}
	var hidden string
	_, err := one(ctx, a, `SELECT EXISTS (SELECT 1 FROM room), EXISTS (SELECT 1 FROM booking),
		EXISTS (SELECT 1 FROM arrival WHERE :isCoordinator OR org IN list(:trusts)),
		EXISTS (SELECT 1 FROM room WHERE host = :me),
		EXISTS (SELECT 1 FROM room WHERE host IS NULL AND owner = :me AND state <> {room: retired}),
		EXISTS (SELECT 1 FROM offer WHERE volunteer = :me),
		(SELECT group_concat(key, ' ') FROM setting WHERE :isOwner AND instr(key, :hiding) = 1 AND value <> '')`,
		params{
			"isCoordinator": a.me.Roles.Has(core.RoleCoordinator),
			"trusts":        list(a.affairs(ctx).Orgs),
			"me":            a.me.Person,
			"isOwner":       a.me.Device == a.self,
			"hiding":        today.HideSetting(""),
		}.Args(),
		&s.Rooms, &s.Bookings, &s.Arrivals, &s.OwnRooms, &s.RoomToClaim, &s.OwnOffers, &hidden)
	s.Hidden = strings.Fields(hidden)
	return err
}

// readAwaited reads what this computer cannot show yet, and what a stop hides from it.
func (a *asking) readAwaited(ctx context.Context, rows *today.Rows) (err error) {
	if a.mask != nil {
		rows.Frozen = a.mask.frozen
	}
	if rows.Granters, err = a.granters(ctx); err != nil {
		return err
	}
	rows.Awaited, err = a.countAwaited(ctx)
	return err
}

// readDelivery looks at the whole system to see if it is idle, because a guest of any trust may need the user's room or help.
func (a *asking) readDelivery(ctx context.Context, rows *today.Rows) (err error) {
	if rows.Delivery, err = a.delivery(ctx); err != nil || !rows.Delivery.IsStale(a.now) {
		return err
	}
	_, err = one(ctx, a, `SELECT NOT EXISTS (SELECT 1 FROM booking WHERE state = {booking: arrived})
		AND NOT EXISTS (SELECT 1 FROM booking WHERE state = {booking: confirmed} AND starts <= :today + 7 AND ends >= :today)
		AND NOT EXISTS (SELECT 1 FROM arrival WHERE at >= :midnight AND at < :weekEnd AND closed = 0)`,
		params{"today": a.today, "midnight": startOf(a.today), "weekEnd": startOf(a.today + 8)}.Args(), &rows.Idle)
	return err
}
