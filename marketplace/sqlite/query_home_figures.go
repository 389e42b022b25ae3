package sqlite

import (
	"context"
	"maps"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/privacy/visibility"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/today"
)

// tally fills in the four figures of the home page.
func (a *asking) tally(ctx context.Context, today *query.Today) error {
	var err error
	if today.ArrivingIn7, err = a.countArrivals(ctx, guests.ArrivalFilter{Within7: true}); err != nil {
		return err
	}
	var staying where
	staying.and("b.state = ?", core.StateArrived)
	staying.either(a.myBookings()...)
	if _, err := one(ctx, a, "SELECT sum(b.people) FROM booking b"+staying.String(), staying.args, &today.StayingNow); err != nil {
		return err
	}
	if !a.seesAll(visibility.Figures) { // in a small scheme, the totals are one guest's
		return nil
	}
	if today.FreeTonight, err = a.freeTonight(ctx); err != nil {
		return err
	}
	today.NightsMonth, err = a.nightsThisMonth(ctx)
	return err
}

// tallyLists fills in the figures that open a list, with that list's own query.
func (a *asking) tallyLists(ctx context.Context, agenda *today.Agenda) (err error) {
	if agenda.ArrivingSoon = agenda.ArrivingIn7; a.me.Roles.Has(core.RoleCoordinator) {
		agenda.ArrivingSoon, err = a.countArrivals(ctx, guests.ArrivalFilter{Within7: true, EveryOrg: true})
	}
	if err != nil || !a.seesAll(visibility.Figures) {
		return err
	}
	f, err := newFinder(ctx, a, bookings.RoomSearch{Dates: today.NightsCounted(a.today), Limit: today.MostRoomsCounted})
	if err != nil {
		return err
	}
	f.countOnly = true
	err = f.find(ctx)
	agenda.RoomsToBook = f.found
	return err
}

// freeTonight counts the rooms that a search can find and that have nothing on their calendar tonight.
func (a *asking) freeTonight(ctx context.Context) (int, error) {
	stopped, err := a.stoppedRooms(ctx)
	if err != nil {
		return 0, err
	}
	policy, err := a.capRow(ctx)
	if err != nil {
		return 0, err
	}
	var live, taken int
	if _, err := one(ctx, a, "SELECT count(*) FROM spot WHERE lapses > ?", []any{a.today}, &live); err != nil {
		return 0, err
	}
	_, err = one(ctx, a, `SELECT count(*) FROM (SELECT room FROM block WHERE ends > :today AND starts <= :today
		UNION SELECT room FROM booking WHERE held_to > 0 AND held_to > :today AND held_from <= :today
		UNION SELECT r.room FROM `+roomsOverCap+`
			WHERE c.cap = :policy AND r.state = {room: live}
		UNION SELECT value FROM json_each(:stopped)) x CROSS JOIN room r ON r.room = x.room
		WHERE r.state = {room: live} AND r.host_left = 0 AND r.lapses > :today`,
		params{"today": a.today, "stopped": list(slices.Collect(maps.Keys(stopped))), "policy": policy}.Args(), &taken)
	return live - taken, err
}

// nightsThisMonth counts the nights slept since the first of the month, in the whole system.
func (a *asking) nightsThisMonth(ctx context.Context) (int, error) {
	y, m, _ := a.today.Time().Date()
	month := core.Range{From: core.NewDate(y, m, 1), To: core.NewDate(y, m+1, 1)}
	slept := 0
	err := a.eachStay(ctx, stayScope{since: month.From, held: true}, func(s *nights.Stay) {
		slept += max(0, s.Occupied().Clip(month).Nights())
	})
	return slept, err
}
