package sqlite

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/rooms"
)

// overCap is [core.Cap.Forbids], for a room r and a row c of cap_area.
const overCap = `r.area = c.area AND r.included = c.included AND r.week > c.most
	AND NOT (c.exempts AND r.supply <> {supply: home} AND r.host IS NULL)`

const roomsOverCap = "cap_area c CROSS JOIN room r ON " + overCap

// capRow returns the row id of the current rent cap, or zero.
func (a *asking) capRow(ctx context.Context) (int64, error) {
	if c, ok := a.sys.CapOn(a.today); ok {
		return entryRow(ctx, a.querier, c.Ref)
	}
	return 0, nil
}

// capToday returns the current rent cap, or one without areas.
func (a *asking) capToday() *core.Cap {
	if c, ok := a.sys.CapOn(a.today); ok {
		return c
	}
	return &core.Cap{}
}

// CapPolicies implements [query.Queries]: the latest to come into force first.
func (s *Store) CapPolicies(ctx context.Context) ([]rooms.CapPolicy, error) {
	rows := []rooms.CapPolicy{}
	err := s.ask(ctx, func(a *asking) error {
		current, _ := a.sys.CapOn(a.today)
		for i := range a.sys.Caps {
			c := &a.sys.Caps[i]
			if !c.CeilingOf.IsZero() {
				continue
			}
			p, err := a.capPolicy(ctx, c)
			if err != nil {
				return err
			}
			p.Now = c == current
			rows = append(rows, p)
		}
		return nil
	})
	slices.Reverse(rows) // of two that start on the same day, the later entry wins
	slices.SortStableFunc(rows, func(a, b rooms.CapPolicy) int { return -cmp.Compare(a.From, b.From) })
	return rows, err
}

// RoomsOver counts the live rooms whose rent a new cap would forbid, the areas with the most first.
func (s *Store) RoomsOver(ctx context.Context, next rooms.SetCap) (rooms.CapPreview, error) {
	areas := map[string]core.CapArea{}
	for _, a := range next.Areas {
		areas[a.Area] = a
	}
	policy := core.Cap{Percent: next.Percent, Areas: areas, Services: next.Services, HomesOnly: next.HomesOnly}
	p := rooms.CapPreview{In: []rooms.AreaCount{}}
	err := s.askAbout(ctx, visibility.Totals, func(a *asking) error {
		const query = "SELECT r.area, r.included, r.week, iif(r.host IS NULL, r.supply, {supply: home}), count(*) FROM room r WHERE " +
			roomStateAt + " = {room: live} GROUP BY 1, 2, 3, 4"
		over := map[string]int{}
		err := a.each(ctx, query, []any{a.today}, func(scan scanner) error {
			var facts core.RoomFacts
			var week core.Pence
			var n int
			err := scan(&facts.Area, &facts.Included, &week, &facts.Supply, &n)
			p.Live += n
			if policy.Forbids(week, &facts) {
				over[facts.Area] += n
				p.Over += n
			}
			return err
		})
		for area, n := range over {
			p.In = append(p.In, rooms.AreaCount{Area: area, Rooms: n})
		}
		return err
	})
	slices.SortFunc(p.In, func(x, y rooms.AreaCount) int {
		return cmp.Or(cmp.Compare(y.Rooms, x.Rooms), cmp.Compare(x.Area, y.Area))
	})
	return p, err
}

func (a *asking) capPolicy(ctx context.Context, c *core.Cap) (rooms.CapPolicy, error) {
	p := rooms.CapPolicy{Cap: *c}
	p.Areas = maps.Clone(c.Areas)
	entry, err := entryRow(ctx, a.querier, c.Ref)
	if err != nil {
		return p, err
	}
	e, _, err := entryAt(ctx, a.querier, entry)
	if err != nil {
		return p, err
	}
	if e.entry != nil {
		p.At = e.entry.Clock.Instant()
	}
	text, err := a.s.text(ctx, a.querier, c.Ref)
	if err != nil {
		return p, err
	}
	p.Source = text[core.FieldSource]
	_, author := a.sys.StandingOf(c.Ref)
	if p.By, err = a.person(ctx, author.Person); err != nil {
		return p, err
	}
	_, err = one(ctx, a, "SELECT count(*) FROM "+roomsOverCap+" WHERE c.cap = ? AND r.state = {room: live}", []any{entry}, &p.Over)
	return p, err
}
