package sqlite

import (
	"context"
	"maps"
	"reflect"
	"slices"

	"settle.example/settle/assets"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/region"
	"settle.example/settle/marketplace/rentcap"
	"settle.example/settle/marketplace/today"
)

// localView keeps a view, and so its indexes, for as long as the system records the same things.
type localView struct {
	local assets.Local
	ref   *assets.Reference

	revision int64 // when it was last found to be current
	day      core.Date
}

// Reference returns the reference data with this system's employers, workplaces and corrections. It returns the same
// pointer until one of them changes.
func (s *Store) Reference(ctx context.Context) (*assets.Reference, error) {
	return get(ctx, s.askEvenIfRemoved, func(a *asking) (*assets.Reference, error) {
		return a.localReference(ctx)
	})
}

func (a *asking) localReference(ctx context.Context) (*assets.Reference, error) {
	if a.local != nil {
		return a.local, nil
	}
	view := a.s.localView.Load()
	if view != nil && a.revision != 0 && view.revision == a.revision && view.day == a.today {
		a.local = view.ref
		return a.local, nil
	}
	var orgs []members.OrgRow
	for _, code := range slices.Sorted(maps.Keys(a.sys.Orgs)) {
		name, err := a.org(ctx, code)
		if err != nil {
			return nil, err
		}
		orgs = append(orgs, members.OrgRow{Org: *a.sys.Orgs[code], NameText: name})
	}
	var statements []command.Statement
	for _, kind := range []string{core.SiteRecorded{}.Kind(), core.OutcodeSet{}.Kind()} {
		some, err := a.s.statements(ctx, a.querier, kind)
		if err != nil {
			return nil, err
		}
		statements = append(statements, some...)
	}
	policy, _ := a.sys.CapOn(a.today)
	local := region.LocalOf(orgs, statements, policy)
	if view == nil || !reflect.DeepEqual(view.local, local) {
		builtin, err := assets.Builtin()
		if err != nil {
			return nil, err
		}
		view = &localView{ref: builtin.With(local)}
	}
	a.s.localView.Store(&localView{local, view.ref, a.revision, a.today})
	a.local = view.ref
	return a.local, nil
}

// AreaMismatches returns the live and paused rooms whose rental area does not fit their postcode.
func (s *Store) AreaMismatches(ctx context.Context) (all []region.Mismatch, err error) {
	err = s.askAbout(ctx, visibility.Planning, func(a *asking) error {
		all, err = a.areaMismatches(ctx, 0)
		return err
	})
	return all, err
}

// areaMismatches reads at least limit rooms, if there are that many. A limit of 0 reads all.
func (a *asking) areaMismatches(ctx context.Context, limit int) ([]region.Mismatch, error) {
	ref, err := a.localReference(ctx)
	if err != nil {
		return nil, err
	}
	var odd [][2]string
	err = a.each(ctx, "SELECT DISTINCT outcode, area FROM room", nil, func(scan scanner) error {
		var outcode, area string
		err := scan(&outcode, &area)
		if !region.Fits(ref, outcode, area) {
			odd = append(odd, [2]string{outcode, area})
		}
		return err
	})
	if err != nil || len(odd) == 0 {
		return nil, err
	}
	return a.mismatchesWhere(ctx, "(r.outcode, r.area) IN (SELECT value ->> 0, value ->> 1 FROM json_each(?))", list(odd), limit)
}

func (a *asking) mismatchesWhere(ctx context.Context, condition string, arg any, limit int) ([]region.Mismatch, error) {
	policy, capped := a.sys.CapOn(a.today)
	confirmations, err := a.s.statements(ctx, a.querier, core.AreaConfirmed{}.Kind())
	if err != nil || !capped {
		return nil, err
	}
	if limit, _ = page(limit, 0); limit > 0 {
		limit += len(confirmations)
	}
	// The plus sign keeps SQLite from choosing the index of states, which holds nearly every room.
	rooms, err := collect(ctx, a, "SELECT r.id, r.host, r.outcode, r.area, r.week, r.included, r.supply, t.value"+roomFrom+
		" WHERE "+condition+" AND +r.state IN ({room: live, paused}) LIMIT ?", []any{arg, limit},
		func(r *region.Room) []any {
			return []any{&r.ID, &r.Host, &r.Outcode, &r.Area, &r.Week, &r.Included, &r.Supply, &r.Title}
		})
	if err != nil || len(rooms) == 0 {
		return nil, err
	}
	for i, r := range rooms {
		rooms[i].Title = titleOf(r.Title, r.Outcode)
	}
	ref, err := a.localReference(ctx)
	if err != nil {
		return nil, err
	}
	return region.Mismatches(ref, policy, rooms, confirmations), nil
}

func (a *asking) readAreas(ctx context.Context, rows *today.Rows) (err error) {
	rows.OwnMismatches, err = a.mismatchesWhere(ctx, "r.host = ?", a.me.Person, today.MismatchesCounted)
	if err != nil || !a.me.Roles.Has(core.RoleCoordinator) {
		return err
	}
	ref, err := a.localReference(ctx)
	if err != nil {
		return err
	}
	rows.CapShortfall = rentcap.ShortfallOf(ref, a.sys.Caps, a.today)
	rows.NewerRents = rentcap.NewerThan(ref, a.sys.Caps, a.today)
	rows.AreaMismatches, err = a.areaMismatches(ctx, today.MismatchesCounted)
	return err
}

// OverLocalCap implements [cohort.Records].
func (l *lookups) OverLocalCap(rooms []core.ID) map[core.ID]bool {
	all, err := l.a.mismatchesWhere(l.ctx, "r.room IN (SELECT id FROM aggregate WHERE subject IN ids(?))", list(rooms), 0)
	l.Keep(err)
	over := map[core.ID]bool{}
	for _, m := range all {
		for _, room := range m.Rooms {
			over[room.ID] = room.OverCap
		}
	}
	return over
}
