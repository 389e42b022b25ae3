package sqlite

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite/db"
)

// settingAccessUpgraded holds the clock for [storeIndex.Upgraded].
const settingAccessUpgraded = "access.upgraded"

// noteAccessUpgrade remembers where the history of a file from an older version ends. tables are its projections.
func noteAccessUpgrade(c *db.Conn, tables []string) error {
	if slices.Contains(tables, "arrival_access") {
		return nil
	}
	return c.Exec("INSERT OR IGNORE INTO setting (key, value) SELECT ?, CAST(clock AS TEXT) FROM meta", []any{settingAccessUpgraded})
}

// accessRows returns the entries that are or may have been in effect, and that want selects.
func accessRows(entries []storedEntry, want func(*core.Entry) bool) (rows []command.AccessRow) {
	for i := range entries {
		e := &entries[i]
		if void := e.outcome != core.Applied; e.entry.Fact != nil && (!void || accesslog.OnceInEffect(e.why)) && want(e.entry) {
			rows = append(rows, command.AccessRow{Entry: e.entry, Void: void})
		}
	}
	return rows
}

// Membership implements [command.Index]. The rows are cached with the system that they belong to.
func (x storeIndex) Membership() ([]command.AccessRow, error) {
	if f := x.a.s.foldOf(x.a.querier, x.a.sys); f != nil {
		return f.accessRows(), nil
	}
	entries, err := x.a.s.systemEntries(x.ctx, x.a.querier)
	return accessRows(entries, members.ChangesMembership), err
}

// Stated implements [command.Index].
func (x storeIndex) Stated(kind string, about core.ID) ([]command.AccessRow, error) {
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
func (x storeIndex) AboutArrivals(orgs []string) (all []command.AccessRow, _ error) {
	rule, err := safety.Guards{}.OrdersReceived(trialView(x))
	if err != nil {
		return nil, err
	}
	// Someone who is kept from a guest is not asked to question their own replacement.
	shown := func(e *core.Entry) bool {
		named, ok := e.Fact.(*core.TeamNamed)
		return !ok || !slices.ContainsFunc(rule.Orders[named.Arrival], func(o safety.KeptAwayOrder) bool { return o.Keeps(x.a.me) })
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
func (x storeIndex) ErasedParts() ([]command.AccessRow, error) {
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

// FirstArrival implements [command.Index].
func (x storeIndex) FirstArrival(orgs []string) (first core.Clock, err error) {
	_, err = one(x.ctx, x.a, `SELECT coalesce(min(clock), 0) FROM entry
		WHERE aggregate = (SELECT min(arrival) FROM arrival WHERE org IN list(?))`, []any{list(orgs)}, &first)
	return first, err
}

// Upgraded implements [command.Index].
func (x storeIndex) Upgraded() (clock core.Clock, err error) {
	_, err = one(x.ctx, x.a, "SELECT CAST(value AS INTEGER) FROM setting WHERE key = ?", []any{settingAccessUpgraded}, &clock)
	return clock, err
}
