package sqlite

import (
	"cmp"
	"context"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite/db"
	"settle.example/settle/marketplace/today"
)

// settingUpgraded holds the clock for [helpIndex.Upgraded].
const settingUpgraded = "access.upgraded"

// noteUpgrade remembers where the history of a file from an older version ends. tables are its projections.
func noteUpgrade(c *db.Conn, tables []string) error {
	if slices.Contains(tables, "arrival_access") {
		return nil
	}
	return c.Exec("INSERT OR IGNORE INTO setting (key, value) SELECT ?, CAST(clock AS TEXT) FROM meta", []any{settingUpgraded})
}

// projectArrivalAccess lists the entries of an arrival that belong in the access log.
func projectArrivalAccess(ctx context.Context, t *tx, a *aggregate, arrival *core.Arrival, isNew bool) error {
	if !isNew {
		if err := t.exec(ctx, "DELETE FROM arrival_access WHERE arrival = ?", a.id); err != nil {
			return err
		}
	}
	if arrival == nil {
		return nil
	}
	movedAt := make([]core.Clock, len(arrival.Former))
	for i := range a.entries {
		if move := slices.IndexFunc(arrival.Former, func(f core.FormerOrg) bool { return f.Move == a.entries[i].entry.Ref }); move >= 0 {
			movedAt[move] = a.entries[i].entry.Clock
		}
	}
	for i := range a.entries {
		e, org, isMove := &a.entries[i], arrival.Facts.Org, false
		// An entry is judged by the trust that the arrival was at when it was written.
		if next := slices.IndexFunc(movedAt, func(at core.Clock) bool { return e.entry.Clock <= at }); next >= 0 {
			org, isMove = arrival.Former[next].Org, arrival.Former[next].Move == e.entry.Ref
		}
		if !isMove && !members.IsAboutArrival(t.sys, e.entry, org) {
			continue
		}
		if err := t.exec(ctx, "INSERT INTO arrival_access (arrival, entry, org) VALUES (?, ?, ?)", a.id, e.row, org); err != nil {
			return err
		}
	}
	return nil
}

// accessRows returns the entries that are or may have been in effect, and that want selects.
func accessRows(entries []storedEntry, want func(*core.Entry) bool) (rows []command.AccessRow) {
	for i := range entries {
		e := &entries[i]
		if void := e.outcome != core.Applied; e.entry.Fact != nil && (!void || members.OnceInEffect(e.why)) && want(e.entry) {
			rows = append(rows, command.AccessRow{Entry: e.entry, Void: void})
		}
	}
	return rows
}

// Membership implements [command.Index]. The rows are cached with the system that they belong to.
func (x helpIndex) Membership() ([]command.AccessRow, error) {
	if f := x.a.s.foldOf(x.a.querier, x.a.sys); f != nil {
		return f.accessRows(), nil
	}
	entries, err := x.a.s.systemEntries(x.ctx, x.a.querier)
	return accessRows(entries, members.IsMembership), err
}

// Stated implements [command.Index].
func (x helpIndex) Stated(kind string, about core.ID) ([]command.AccessRow, error) {
	inEffect, args := "SELECT entry FROM statement WHERE kind = ?2", []any{[]byte(kind), kind}
	switch kind {
	case core.MemberContact{}.Kind():
		inEffect, args[1] = "SELECT entry FROM member_contact WHERE person = ?2", about
	case core.MemberChecked{}.Kind(), core.ChecksSet{}.Kind(), core.MemberMerged{}.Kind():
		inEffect, args = "SELECT s.entry FROM safety s CROSS JOIN entry e ON e.id = s.entry WHERE instr(e.body, ?1)", args[:1]
	}
	entries, err := entriesWhere(x.ctx, x.a.querier, `id IN (`+inEffect+`
		UNION ALL SELECT id FROM entry WHERE outcome <> {outcome: applied} AND instr(body, ?1))`, args...)
	return accessRows(entries, func(e *core.Entry) bool {
		contact, ok := e.Fact.(*core.MemberContact)
		return e.Kind == kind && (!ok || contact.Person == about)
	}), err
}

// AboutArrivals implements [command.Index].
func (x helpIndex) AboutArrivals(orgs []string) (all []command.AccessRow, _ error) {
	rule, err := safety.Guards{}.OrdersReceived(trialView(x))
	if err != nil {
		return nil, err
	}
	// Someone who is kept from a guest is not asked to question their own replacement.
	shown := func(e *core.Entry) bool {
		named, ok := e.Fact.(*core.TeamNamed)
		return !ok || !slices.ContainsFunc(rule.Orders[named.Arrival], func(o safety.Order) bool { return o.Keeps(x.a.me) })
	}
	if orgs == nil {
		orgs, err = collectColumn[string](x.ctx, x.a, "SELECT DISTINCT org FROM arrival_access", nil)
	}
	for _, org := range orgs {
		entries, err := entriesWhere(x.ctx, x.a.querier, "id IN (SELECT entry FROM arrival_access WHERE org = ?)", org)
		if err != nil {
			return nil, err
		}
		for _, row := range accessRows(entries, shown) {
			row.Org = org
			all = append(all, row)
		}
	}
	slices.SortStableFunc(all, func(a, b command.AccessRow) int { return cmp.Compare(a.Clock, b.Clock) })
	return all, err
}

// ErasedParts implements [command.Index].
func (x helpIndex) ErasedParts() ([]command.AccessRow, error) {
	entries, err := entriesWhere(x.ctx, x.a.querier, "aggregate IN (SELECT id FROM aggregate WHERE kind = ?)", core.AggregateErasure)
	rows := accessRows(entries, func(e *core.Entry) bool { return e.Kind == core.PartsErased{}.Kind() })
	for i := range rows {
		for _, ref := range rows[i].Fact.(*core.PartsErased).Refs {
			row, err := entryRow(x.ctx, x.a.querier, ref)
			if err != nil {
				return nil, err
			}
			target, found, err := entryAt(x.ctx, x.a.querier, row)
			if err != nil {
				return nil, err
			}
			if found {
				rows[i].Targets = append(rows[i].Targets, target.entry)
			}
		}
	}
	return rows, err
}

// ArrivalName implements [command.Index].
func (x helpIndex) ArrivalName(id core.ID) (string, error) { return x.a.newcomer(x.ctx, id) }

// FirstArrival implements [command.Index].
func (x helpIndex) FirstArrival(orgs []string) (first core.Clock, err error) {
	_, err = one(x.ctx, x.a, `SELECT coalesce(min(clock), 0) FROM entry
		WHERE aggregate = (SELECT min(arrival) FROM arrival WHERE org IN (SELECT value FROM json_each(?)))`, []any{list(orgs)}, &first)
	return first, err
}

// Upgraded implements [command.Index].
func (x helpIndex) Upgraded() (clock core.Clock, err error) {
	_, err = one(x.ctx, x.a, "SELECT CAST(value AS INTEGER) FROM setting WHERE key = ?", []any{settingUpgraded}, &clock)
	return clock, err
}

func (a *asking) readAccess(ctx context.Context, rows *today.Rows) (err error) {
	rows.Access, err = accesslog.Alerts(trialView{ctx, a}, a.affairs(ctx).Orgs)
	return err
}
