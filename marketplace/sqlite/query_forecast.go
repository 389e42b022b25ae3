package sqlite

import (
	"context"
	"maps"
	"slices"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/forecast"
	"settle.example/settle/marketplace/visibility"
)

// BedForecast returns the rooms on offer, and the nights from today on that are taken, booked or still needed.
// It ignores where they are: see [Store.BedShortages].
func (s *Store) BedForecast(ctx context.Context) (beds forecast.Beds, err error) {
	err = s.askAbout(ctx, visibility.Planning, func(a *asking) error {
		anyRoom, err := newFinder(ctx, a, marketplace.RoomSearch{})
		if err != nil {
			return err
		}
		stopped, err := a.stoppedRooms(ctx)
		if err != nil {
			return err
		}
		stoppedRows := list(slices.AppendSeq([]int64{}, maps.Keys(stopped)))
		const offered = spotMatches + " AND s.room NOT IN (SELECT value FROM json_each(?15))"
		args := slices.Concat([]any{a.today}, anyRoom.args, []any{stoppedRows})
		if _, err := one(ctx, a, "SELECT count(*) FROM spot s WHERE "+offered, args, &beds.Rooms); err != nil {
			return err
		}
		if beds.Taken, err = collect(ctx, a, `SELECT x.starts, x.ends, count(*) FROM spot s CROSS JOIN busy x ON x.room = s.room
			WHERE x.ends > ?1 AND `+offered+" GROUP BY 1, 2", args, runFields); err != nil {
			return err
		}
		return a.forecastGuests(ctx, &beds)
	})
	return beds, err
}

func runFields(r *forecast.Run) []any { return []any{&r.Nights.From, &r.Nights.To, &r.Count} }

// forecastGuests counts the nights of guests' plans that are booked, and those that still need a bed.
func (a *asking) forecastGuests(ctx context.Context, beds *forecast.Beds) error {
	if _, err := a.recheckAll(ctx); err != nil {
		return err
	}
	guests, err := a.ids(ctx, `SELECT DISTINCT p.arrival FROM booking b CROSS JOIN booking_person p ON p.booking = b.booking
		WHERE b.state IN ({booking: accepted, confirmed, arrived}) AND b.ends > ?`, a.today)
	if err != nil {
		return err
	}
	booked, err := a.journeyBeds(ctx, guests...)
	if err != nil {
		return err
	}
	for _, guest := range guests {
		plan := marketplace.PlanOf(marketplace.JourneyInput{Now: a.now, Beds: booked[guest]})
		if p := a.plans.rechecked[guest]; p != nil {
			plan = p.GuestPlan
		}
		for _, b := range plan.OpenBeds() {
			if b.State != marketplace.StateRequested && b.Dates.To > a.today {
				beds.Booked = append(beds.Booked, forecast.Run{Nights: b.Dates, Count: 1})
			}
		}
	}
	needs, err := a.bedNeeds(ctx, marketplace.MaxDate)
	for _, need := range needs {
		beds.Needed = append(beds.Needed, forecast.Run{Nights: need.Nights, Count: 1})
	}
	return err
}

// ClosedNights returns the nights in a period that the hosts of some rooms have marked as unavailable.
func (s *Store) ClosedNights(ctx context.Context, rooms []marketplace.ID, period marketplace.Range) (map[marketplace.ID][]marketplace.Range, error) {
	closed := map[marketplace.ID][]marketplace.Range{}
	err := s.ask(ctx, func(a *asking) error {
		return a.each(ctx, `SELECT j.key, k.starts, k.ends FROM json_each(?) j CROSS JOIN aggregate x ON x.subject = unhex(j.value)
			CROSS JOIN block k ON k.room = x.id WHERE k.starts < ? AND k.ends > ?
			AND (? OR (SELECT ifnull(r.host, r.owner) FROM room r WHERE r.room = k.room) = ?)`,
			[]any{list(rooms), period.To, period.From, a.seesAll(visibility.Stays), a.me.Person}, func(scan scanner) error {
				var i int
				var nights marketplace.Range
				err := scan(&i, &nights.From, &nights.To)
				closed[rooms[i]] = append(closed[rooms[i]], nights)
				return err
			})
	})
	return closed, err
}
