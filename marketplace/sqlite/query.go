package sqlite

import (
	"context"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"time"

	"settle.example/settle/assets"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/sqlite/db"
)

// scanner copies the columns of the current row.
type scanner = db.Scanner

// querier reads one consistent snapshot, in a write or a read transaction. An error from f ends the iteration and is
// returned; errStop ends it without an error.
type querier interface {
	each(ctx context.Context, query string, args []any, f func(scan scanner) error) error
}

// one reads the first row and reports whether there is one.
func one(ctx context.Context, q querier, query string, args []any, dest ...any) (found bool, err error) {
	err = q.each(ctx, query, args, func(scan scanner) error {
		found = true
		if err := scan(dest...); err != nil {
			return err
		}
		return errStop
	})
	return found, err
}

var errStop = db.ErrStop

// asking is the context of one query: a consistent snapshot, the time and the user.
type asking struct {
	querier
	s     *Store
	now   core.Instant
	today core.Date
	sys   *core.System
	me    core.Actor
	self  core.DeviceID

	removed  bool                // see isRemoved
	partial  bool                // see settingPartial
	packText []command.Statement // see paragraphs

	revision, members int64 // of the snapshot and of its system; zero within a command

	openedRefs map[core.Ref]map[core.Field]string // nil within a command, which may erase or edit them

	people        map[core.ID]string // names looked up so far
	orgs          map[string]string
	local         *assets.Reference
	cachedAffairs *core.Affairs

	cachedDelivery  *computer.Standing
	cachedTracker   *computer.Tracker
	receipts        map[core.DeviceID]computer.Receipt // see Holds
	cachedCallsFrom *callDays
	cachedFirstDays *arrivals.FirstDays

	journeys   []command.Statement // see journeySets
	templates  map[templateKey]arrivals.Template
	bedCalls   map[core.ID][]bookings.CallStatus
	free       *cohort.Market
	folded     map[core.ID]*core.Arrival  // see foldArrivals
	reasonsIn  map[core.ID]*core.Offer    // see offerForReasons
	folds      map[aggregateOfKind]folded // set by a query that asks for the same records many times, and changes none
	plans      planCache
	safety     *safetyCache
	memo       map[any]any // see [command.SafetyIndex]
	mask       *mask
	guestsGone []core.ID // see findGuestsGone
}

// ask runs f on one consistent snapshot of the store. It refuses on a computer that has been removed.
func (s *Store) ask(ctx context.Context, f func(a *asking) error) error {
	return s.askEvenIfRemoved(ctx, func(a *asking) error {
		if a.removed {
			return visibility.ErrRemoved
		}
		m, err := a.maskForUser(ctx)
		if err != nil {
			return err
		}
		if err := a.findGuestsGone(ctx); err != nil {
			return err
		}
		if m == nil { // a mask changes what a fold shows
			a.joinSeries(ctx)
		}
		return f(a.behind(m))
	})
}

// askEvenIfRemoved is for what a removed computer needs to explain itself and to join again.
func (s *Store) askEvenIfRemoved(ctx context.Context, f func(a *asking) error) error {
	return s.readers.look(ctx, func(q querier) error {
		m, err := readMeta(ctx, q)
		if err != nil {
			return err
		}
		sys, err := s.systemAt(ctx, q)
		if err != nil {
			return err
		}
		if r, ok := q.(reader); ok {
			q = reader{Conn: r.Conn, sys: sys, members: m.members}
		}
		now := core.InstantOf(s.now())
		a := &asking{
			querier: q, s: s, now: now, today: now.Date(), sys: sys, self: m.self, revision: m.revision, members: m.members,
			people: map[core.ID]string{}, orgs: map[string]string{}, templates: map[templateKey]arrivals.Template{},
			openedRefs: map[core.Ref]map[core.Field]string{}, partial: m.partial,
		}
		a.me, _ = m.user(sys, m.self)
		if a.removed, err = isRemoved(ctx, q, sys, m.self); err != nil {
			return err
		}
		if a.removed {
			a.me.Roles = 0
		}
		return f(a)
	})
}

// get returns what read finds in a snapshot. open is ask, askEvenIfRemoved or look.
func get[Q, T any](ctx context.Context, open func(context.Context, func(Q) error) error, read func(Q) (T, error)) (value T, err error) {
	err = open(ctx, func(q Q) (err error) {
		value, err = read(q)
		return err
	})
	return value, err
}

// person returns a member's display name, or "" if it is not stored.
func (a *asking) person(ctx context.Context, id core.ID) (string, error) {
	if name, ok := a.people[id]; ok || id.IsZero() {
		return name, nil
	}
	kept, err := a.kept(ctx, id)
	p, ok := a.sys.Persons[kept]
	if !ok || err != nil {
		return "", err
	}
	text, err := a.s.text(ctx, a.querier, p.Name)
	a.people[id] = text[core.FieldName]
	return a.people[id], err
}

// org returns an organisation's name, or its code if it has none.
func (a *asking) org(ctx context.Context, code string) (string, error) {
	if name, ok := a.orgs[code]; ok {
		return name, nil
	}
	name := code
	if o, ok := a.sys.Orgs[code]; ok {
		text, err := a.s.text(ctx, a.querier, o.Name)
		if err != nil {
			return "", err
		}
		if t := text[core.FieldName]; t != "" {
			name = t
		}
	}
	a.orgs[code] = name
	return name, nil
}

// myOrgs returns the codes of the user's organisation and its predecessors, or nil unless they are a lead or
// coordinator.
func (a *asking) myOrgs() []string {
	if !a.me.Roles.Has(core.RoleLead | core.RoleCoordinator) {
		return nil
	}
	return a.orgCodes(a.me.Org)
}

// affairs returns the people and organisations that the user acts for today.
func (a *asking) affairs(ctx context.Context) *core.Affairs {
	if a.cachedAffairs == nil {
		all := members.AffairsOf(trialView{ctx, a})
		a.cachedAffairs = &all
	}
	return a.cachedAffairs
}

// orgCodes returns the codes that mean the same organisation as code today.
func (a *asking) orgCodes(code string) []string { return command.OrgCodes(a.sys, code, a.today) }

// opened returns the sealed fields that this device may read of the entry with that row id.
func (a *asking) opened(ctx context.Context, entry int64) (map[core.Field]string, error) {
	ref, err := refOfRow(ctx, a.querier, entry)
	if err != nil || ref.IsZero() {
		return nil, err
	}
	return a.s.opened(ctx, a.querier, ref)
}

// where gathers the conditions of a statement and their arguments.
type where struct {
	conditions []string
	args       []any
}

// and adds a condition.
func (w *where) and(condition string, args ...any) {
	w.conditions = append(w.conditions, condition)
	w.args = append(w.args, args...)
}

// either adds the OR of the parts. With no parts the condition is false.
func (w *where) either(parts ...where) {
	var all []string
	for _, p := range parts {
		if len(p.conditions) > 0 {
			all = append(all, "("+strings.Join(p.conditions, " AND ")+")")
			w.args = append(w.args, p.args...)
		}
	}
	if len(all) == 0 {
		all = []string{"0"}
	}
	w.conditions = append(w.conditions, "("+strings.Join(all, " OR ")+")")
}

// String returns the WHERE clause, with a space before it; empty for no condition.
func (w *where) String() string {
	if len(w.conditions) == 0 {
		return ""
	}
	return " WHERE " + strings.Join(w.conditions, " AND ")
}

// list encodes values as a JSON array for json_each. Ids become hexadecimal.
func list[T any](values []T) string {
	if values == nil {
		return "[]"
	}
	b, err := json.Marshal(values)
	if err != nil { // callers pass only types that JSON can encode
		return "[]"
	}
	return string(b)
}

// page converts limit and offset for SQLite. A limit of 0 means all rows.
func page(limit, offset int) (int, int) {
	if limit <= 0 {
		limit = -1
	}
	return limit, max(offset, 0)
}

// startOf returns the instant at which a date begins in the United Kingdom.
func startOf(d core.Date) core.Instant {
	y, m, day := d.Time().Date()
	return core.InstantOf(time.Date(y, m, day, 0, 0, 0, 0, core.London))
}

// reader is a querier on one of the readers' connections.
type reader struct {
	*db.Conn
	sys     *core.System // of the snapshot, once it has been read
	members int64        // the revision of sys
	mask    *mask
}

// readers is the pool of read-only connections.
type readers struct{ *db.Pool }

// look runs f on one snapshot of the file.
func (r readers) look(ctx context.Context, f func(q querier) error) error {
	return r.Read(ctx, func(c *db.Conn) error { return f(reader{Conn: c}) })
}

// rowsBetween is the number of rows between two checks for cancellation.
const rowsBetween = 256

// each implements querier.
func (r reader) each(ctx context.Context, query string, args []any, f func(scan scanner) error) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	rows := 0
	return r.Each(r.mask.apply(query), args, func(scan scanner) error {
		if rows++; rows%rowsBetween == 0 {
			if err := ctx.Err(); err != nil {
				return err
			}
		}
		return f(scan)
	})
}

type aggregateOfKind struct {
	id   core.ID
	kind core.AggregateKind
}

// fold folds one aggregate from its entries, for detail pages, which show more than the projection holds. The result is
// zero if there is no such aggregate.
func (a *asking) fold(ctx context.Context, id core.ID, kind core.AggregateKind) (folded, error) {
	if f, ok := a.folds[aggregateOfKind{id, kind}]; ok {
		return f, nil
	}
	var aggregate int64
	found, err := one(ctx, a, "SELECT id FROM aggregate WHERE subject = ? AND kind = ?", []any{id, kind}, &aggregate)
	if !found || err != nil {
		return folded{}, err
	}
	entries, err := entriesWhere(ctx, a.querier, "aggregate = ?", aggregate)
	if err == nil {
		err = a.openReasons(ctx, entries)
	}
	if err != nil {
		return folded{}, err
	}
	f := a.mask.fold(a.sys, kind, entries)
	a.hideConcerns(&f)
	a.mask.hideGuests(&f)
	if a.folds != nil {
		a.folds[aggregateOfKind{id, kind}] = f
	}
	return f, nil
}

// merged merges the readable sealed fields of several entries. Later entries override earlier ones.
func (a *asking) merged(ctx context.Context, refs []core.Ref) (map[core.Field]string, error) {
	all := map[core.Field]string{}
	for _, ref := range refs {
		fields, err := a.s.opened(ctx, a.querier, ref)
		if err != nil {
			return nil, err
		}
		maps.Copy(all, fields)
	}
	return all, nil
}

// actsFor reports whether the user acts for an organisation today, directly or through its successor.
func (a *asking) actsFor(org string) bool { return a.sys.ActsFor(a.me, org, a.today) }

// notHere returns the error for an unknown id.
func notHere(what string) error {
	return core.Errorf(core.NotFound, "Settle cannot find this %s. This computer may not be up to date. "+
		"Check the list again.", what)
}

// day is a day in the seconds of an Instant.
const day = 86400

// collect returns a value for each row of a query. columns says where in the value each column goes.
func collect[T any](ctx context.Context, q querier, query string, args []any, columns func(*T) []any) (all []T, err error) {
	var row T
	into := columns(&row)
	err = q.each(ctx, query, args, func(scan scanner) error {
		row = *new(T)
		err := scan(into...)
		all = appendDoubling(all, row)
		return err
	})
	return all, err
}

// appendDoubling is append for a list that may be long, which append would copy 5 times over.
func appendDoubling[T any](all []T, row T) []T {
	if len(all) == cap(all) {
		all = slices.Grow(all, len(all))
	}
	return append(all, row)
}

// collectColumn is collect for a query of one column.
func collectColumn[T any](ctx context.Context, q querier, query string, args []any) ([]T, error) {
	return collect(ctx, q, query, args, func(value *T) []any { return []any{value} })
}

// collectMap reads a query of 2 columns as keys and values.
func collectMap[K comparable, V any](ctx context.Context, q querier, query string, args []any) (map[K]V, error) {
	all := map[K]V{}
	err := q.each(ctx, query, args, func(scan scanner) error {
		var key K
		var value V
		err := scan(&key, &value)
		all[key] = value
		return err
	})
	return all, err
}

// asking returns a query on the transaction.
func (t *tx) asking(me core.Actor) *asking {
	now := core.InstantOf(t.now)
	return &asking{
		querier: t, s: t.s, sys: t.sys, me: me, self: t.meta.self, now: now, today: now.Date(),
		people: map[core.ID]string{}, orgs: map[string]string{}, partial: t.meta.partial,
	}
}

func (a *asking) ids(ctx context.Context, query string, args ...any) ([]core.ID, error) {
	return collectColumn[core.ID](ctx, a, query, args)
}
