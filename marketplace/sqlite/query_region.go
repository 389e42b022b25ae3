package sqlite

import (
	"context"
	"maps"
	"reflect"
	"slices"

	"settle.example/settle/assets"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/internal/taskrows"
	"settle.example/settle/marketplace/region"
	"settle.example/settle/marketplace/rents"
)

var _ marketplace.ReferenceSource = (*Store)(nil)

// localView keeps a view, and so its indexes, for as long as the system records the same things.
type localView struct {
	local assets.Local
	ref   *assets.Reference
}

// Reference returns the reference data with this system's employers, workplaces and corrections. It returns the same
// pointer until one of them changes.
func (s *Store) Reference(ctx context.Context) (ref *assets.Reference, err error) {
	err = s.ask(ctx, func(a *asking) error {
		ref, err = a.localReference(ctx)
		return err
	})
	return ref, err
}

func (a *asking) localReference(ctx context.Context) (*assets.Reference, error) {
	if a.local != nil {
		return a.local, nil
	}
	var orgs []marketplace.OrgRow
	for _, code := range slices.Sorted(maps.Keys(a.sys.Orgs)) {
		name, err := a.org(ctx, code)
		if err != nil {
			return nil, err
		}
		orgs = append(orgs, marketplace.OrgRow{Org: *a.sys.Orgs[code], NameText: name})
	}
	var statements []marketplace.Statement
	for _, kind := range []string{marketplace.SiteRecorded{}.Kind(), marketplace.OutcodeSet{}.Kind()} {
		some, err := a.s.statements(ctx, a.querier, kind)
		if err != nil {
			return nil, err
		}
		statements = append(statements, some...)
	}
	policy, _ := a.sys.CapOn(a.today)
	local, view := region.LocalOf(orgs, statements, policy), a.s.localView.Load()
	if view == nil || !reflect.DeepEqual(view.local, local) {
		builtin, err := assets.Builtin()
		if err != nil {
			return nil, err
		}
		view = &localView{local, builtin.With(local)}
		a.s.localView.Store(view)
	}
	a.local = view.ref
	return a.local, nil
}

// AreaMismatches returns the live and paused rooms whose rental area does not fit their postcode.
func (s *Store) AreaMismatches(ctx context.Context) (all []region.Mismatch, err error) {
	err = s.ask(ctx, func(a *asking) error {
		all, err = a.areaMismatches(ctx)
		return err
	})
	return all, err
}

func (a *asking) areaMismatches(ctx context.Context) ([]region.Mismatch, error) {
	policy, capped := a.sys.CapOn(a.today)
	ref, err := a.localReference(ctx)
	if err != nil || !capped {
		return nil, err
	}
	const listed = "r.state IN ({room: live, paused})"
	var odd [][2]string
	err = a.each(ctx, "SELECT DISTINCT r.outcode, r.area FROM room r WHERE "+listed, nil, func(scan scanner) error {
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
	var rooms []region.Room
	err = a.each(ctx, `SELECT r.id, r.host, r.outcode, r.area, r.week, r.included, t.value`+roomFrom+`
		WHERE (r.outcode, r.area) IN (SELECT value ->> 0, value ->> 1 FROM json_each(?)) AND `+listed+`
		ORDER BY r.week DESC, r.id`, []any{list(odd)}, func(scan scanner) error {
		var r region.Room
		err := scan(&r.ID, &r.Host, &r.Outcode, &r.Area, &r.Week, &r.Included, &r.Title)
		r.Title = titleOf(r.Title, r.Outcode)
		rooms = append(rooms, r)
		return err
	})
	if err != nil {
		return nil, err
	}
	confirmations, err := a.s.statements(ctx, a.querier, marketplace.AreaConfirmed{}.Kind())
	return region.Mismatches(ref, policy, rooms, confirmations), err
}

func (a *asking) readAreas(ctx context.Context, rows *taskrows.Rows) error {
	if !a.me.Roles.Has(marketplace.RoleCoordinator | marketplace.RoleHost) {
		return nil
	}
	ref, err := a.localReference(ctx)
	if err != nil {
		return err
	}
	rows.CapShortfall = rents.ShortfallOf(ref, a.sys.Caps, a.today)
	rows.AreaMismatches, err = a.areaMismatches(ctx)
	return err
}
