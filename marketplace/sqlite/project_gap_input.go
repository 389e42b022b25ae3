package sqlite

import (
	"bytes"
	"cmp"
	"context"
	"maps"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// gapBatch is how many arrivals' agreements one statement reads.
const gapBatch = 512

// maxNewArrivals bounds the folded arrivals that a transaction keeps in memory.
const maxNewArrivals = 8192

// newArrival is an arrival that this transaction projected for the first time.
type newArrival struct {
	row    int64
	folded *core.Arrival
}

// rememberNewArrival saves a catch-up or an import from reading back each arrival that it has just written.
func (t *tx) rememberNewArrival(a *aggregate, folded *core.Arrival, isNew bool) {
	if !isNew || folded == nil || len(t.newArrivals) >= maxNewArrivals {
		delete(t.newArrivals, a.subject)
		return
	}
	if t.newArrivals == nil {
		t.newArrivals = map[core.ID]newArrival{}
	}
	t.newArrivals[a.subject] = newArrival{a.id, folded}
}

// forgetReusedRows drops the new arrivals that may have stored gaps after all: a fork frees row ids but leaves their gaps.
func (t *tx) forgetReusedRows(ctx context.Context) error {
	if len(t.newArrivals) == 0 {
		return nil
	}
	var last int64
	_, err := one(ctx, t, "SELECT max(arrival) FROM gap", nil, &last)
	maps.DeleteFunc(t.newArrivals, func(_ core.ID, a newArrival) bool { return a.row <= last })
	return err
}

// plansInRowOrder lists the marked arrivals so that the gaps of new ones are appended to their table, which is faster.
func (t *tx) plansInRowOrder() []core.ID {
	return slices.SortedFunc(maps.Keys(t.plans), func(a, b core.ID) int {
		return cmp.Compare(t.newArrivals[a].row, t.newArrivals[b].row)
	})
}

// arrivalWithGaps returns an arrival, its row id (zero if there is none) and its stored gaps.
func (t *tx) arrivalWithGaps(ctx context.Context, id core.ID) (*core.Arrival, int64, []command.Gap, error) {
	if a, ok := t.newArrivals[id]; ok {
		return a.folded, a.row, nil, nil
	}
	a, row, err := plannedArrival(ctx, t, id)
	if err != nil || row == 0 {
		return nil, 0, nil, err
	}
	gaps, err := gapsOf(ctx, t, row)
	return &a, row, gaps, err
}

// agreements are an arrival's bookings and pickups, each ordered by id.
type agreements struct {
	beds    []command.PlannedBed
	pickups []core.PlannedPickup
}

// readAgreements returns the agreements of each arrival.
func readAgreements(ctx context.Context, q querier, arrivals []core.ID) ([]agreements, error) {
	all, ids := make([]agreements, len(arrivals)), list(arrivals)
	err := eachPlannedBed(ctx, q, arrivals, "", func(i int, b command.PlannedBed) { all[i].beds = append(all[i].beds, b) })
	if err != nil {
		return nil, err
	}
	for i := range all {
		slices.SortFunc(all[i].beds, func(a, b command.PlannedBed) int { return bytes.Compare(a.Booking[:], b.Booking[:]) })
	}
	err = q.each(ctx, `SELECT j.key, p.id, p.state, p.deadline, p.at, p.asked_at, p.ended_by, o.volunteer_left
		FROM json_each(?) j CROSS JOIN pairing p ON p.arrival = unhex(j.value) CROSS JOIN offer o ON o.offer = p.offer
		WHERE o.kind = ? ORDER BY p.id`, []any{ids, core.OfferPickup}, func(scan scanner) error {
		var i int
		var p core.PlannedPickup
		err := scan(&i, &p.Pairing, &p.State, &p.Deadline, &p.At, &p.Asked, &p.By, &p.Gone)
		all[i].pickups = append(all[i].pickups, p)
		return err
	})
	return all, err
}

// eachPlannedBed reads the beds of some arrivals, with any more columns. f also gets the arrival's place in the list.
func eachPlannedBed(ctx context.Context, q querier, arrivals []core.ID, order string, f func(int, command.PlannedBed), more ...column) error {
	var (
		place    int
		b        command.PlannedBed
		room     core.RoomState
		hostLeft bool
		isOff    bool
		left     core.GuestLeft
	)
	columns := []column{
		{"j.key", &place},
		{"b.id", &b.Booking},
		{"b.state", &b.State},
		{"b.deadline", &b.Deadline},
		{"b.starts", &b.Dates.From},
		{"b.ends", &b.Dates.To},
		{"b.left_on", &b.LeftOn},
		{"b.ended_by", &b.By},
		{"b.reason", &b.Reason},
		{"b.ended_at", &b.Ended},
		{"r.state", &room},
		{"r.host_left", &hostLeft},
		{"r.id", &b.Room},
		{"b.arrived_on", &b.ArrivedOn},
		{"b.people > 1", &b.Shared},
		{"p.left_on IS NOT NULL", &isOff},
		{"p.left_on", &left.On},
		{"p.own_home", &left.OwnHome},
		{"ifnull(b.host, b.owner)", &b.Host},
		{"b.accepted_at", &b.Accepted},
		{"p.first_left", &b.FirstLeft},
		{"b.arrival_put_off", &b.ArrivalPutOff},
	}
	const from = `FROM json_each(?) j CROSS JOIN booking_person p ON p.arrival = unhex(j.value)
		CROSS JOIN booking b ON b.booking = p.booking CROSS JOIN room r ON r.room = b.room `
	return eachRow(ctx, q, append(columns, more...), from+order, []any{list(arrivals)}, func() error {
		bed := b
		bed.Reason = bed.Reason.Plain() // plans need no private reason, and more people see them
		bed.Out = guests.RoomOut(room, hostLeft)
		if isOff {
			bed = bed.For(&left)
		}
		f(place, bed)
		return nil
	})
}
