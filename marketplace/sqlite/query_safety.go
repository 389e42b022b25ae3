package sqlite

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
)

func (a *asking) roomClearance(ctx context.Context, r command.RoomPlace) (command.Clearance, error) {
	return safety.Guards{}.RowClearance(trialView{ctx, a}, r)
}

func (a *asking) helpClearance(ctx context.Context, volunteer core.ID, kind core.OfferKind) (command.Clearance, error) {
	return safety.Guards{}.HelpClearance(trialView{ctx, a}, command.OfferedHelp{Volunteer: volunteer, Kind: kind})
}

// stoppedRows is the row ids of the stopped rooms at one revision of the store.
type stoppedRows struct {
	revision int64
	rooms    map[int64]bool
}

// stoppedRooms returns the row ids of the stopped rooms. Queries share the result until the store changes.
func (a *asking) stoppedRooms(ctx context.Context) (map[int64]bool, error) {
	filter, err := safety.Guards{}.StoppedRooms(trialView{ctx, a})
	if filter == nil {
		return nil, err
	}
	if known := a.safety.stopped.Load(); known != nil && known.revision == a.revision {
		return known.rooms, nil
	}
	rooms := map[int64]bool{}
	err = a.each(ctx, roomsInFilter, filterParams(filter).Args(), func(scan scanner) error {
		var row int64
		err := scan(&row)
		rooms[row] = true
		return err
	})
	if err == nil {
		a.safety.stopped.Store(&stoppedRows{a.revision, rooms})
	}
	return rooms, err
}

// anyStopped reports whether a query returns the row id of a stopped room.
func (a *asking) anyStopped(ctx context.Context, query string, args ...any) (bool, error) {
	stopped, err := a.stoppedRooms(ctx)
	if len(stopped) == 0 {
		return false, err
	}
	rows, err := collectColumn[int64](ctx, a, query, args)
	return slices.ContainsFunc(rows, func(row int64) bool { return stopped[row] }), err
}

func (a *asking) isStopped(ctx context.Context, room core.ID) (bool, error) {
	return a.anyStopped(ctx, "SELECT record(?)", room)
}

// keptFrom returns the people who are kept from a guest. Only other leads and coordinators are told.
func (a *asking) keptFrom(ctx context.Context, guest core.ID) (people []core.ID, _ error) {
	if !a.me.Roles.Has(core.RoleLead | core.RoleCoordinator) {
		return nil, nil
	}
	if a.plans.keptAway == nil {
		rule, err := safety.Guards{}.KeptAway(trialView{ctx, a})
		if err != nil {
			return nil, err
		}
		a.plans.keptAway = rule
	}
	for _, o := range a.plans.keptAway.Orders[guest] {
		if !o.Keeps(a.me) {
			people = append(people, o.People...)
		}
	}
	return people, nil
}

// hideConcerns hides the reasons that the owner of this computer, or whoever a query is for, may not know.
func (a *asking) hideConcerns(f *folded) {
	owner, _ := a.sys.ActorOf(a.self)
	for _, reader := range slices.Compact([]core.Actor{a.me, owner}) {
		switch {
		case f.room != nil:
			f.room = f.room.WithoutConcerns(a.sys, reader, a.today)
		case f.offer != nil:
			f.offer = f.offer.WithoutConcerns(a.sys, reader, a.today)
		case f.arrival != nil:
			f.arrival = f.arrival.WithoutConcerns(a.sys, reader, a.today)
		}
	}
}

// guardBooking adds whether the booking's room is cleared, and a safety reason that only an incident holds.
func (a *asking) guardBooking(ctx context.Context, d *bookings.BookingDetail, r *core.Room) (err error) {
	v := trialView{ctx, a}
	if !d.State.Open() {
		unsafe, err := safety.Guards{}.EndedForSafety(v, d.Booking)
		if unsafe {
			d.Fold.Reason = core.ReasonSafety
		}
		return err
	}
	if d.Clearance, err = command.RoomClearance(v, r); !d.Fold.ConfirmedAt.IsZero() || r.HostPerson() == a.me.Person {
		d.Clearance.Unapproved = ""
	}
	return err
}

// guardPairing is guardBooking for a row of a list.
func (a *asking) guardPairing(ctx context.Context, r *volunteers.PairingRow, volunteer core.ID) (err error) {
	if r.State != core.PairingAsked && r.State != core.PairingAccepted {
		return a.fillPairingReason(ctx, r)
	}
	if r.Clearance, err = a.helpClearance(ctx, volunteer, r.Kind); r.State == core.PairingAccepted || volunteer == a.me.Person {
		r.Clearance.Unapproved = ""
	}
	return err
}

func (a *asking) readSafety(ctx context.Context, rows *today.Rows) (err error) {
	if a.mask != nil {
		rows.Frozen = a.mask.frozen
	}
	if rows.Safety, err = safety.AttentionOf(trialView{ctx, a}, a.affairs(ctx).Orgs); err != nil {
		return err
	}
	err = a.readDisplaced(ctx, rows)
	rows.Rehousing = map[core.ID]today.Rehousing{}
	for _, x := range rows.Safety.Displaced {
		if x.Booking != nil && err == nil {
			rows.Rehousing[x.Booking.ID], err = a.rehousing(ctx, &x, rows.Unhoused)
		}
	}
	return err
}

// readDisplaced reads the agreements that stops affect, and the nights that they leave without a bed.
func (a *asking) readDisplaced(ctx context.Context, rows *today.Rows) error {
	plans, err := a.recheckAll(ctx)
	rows.Unhoused = map[core.ID][]core.Range{}
	for _, p := range plans {
		if !p.IsBeingMoved() || p.arrival.Closed {
			continue
		}
		var nights []core.Range
		for _, run := range p.Runs() {
			if run.Why == command.CauseUnavailable {
				nights = append(nights, run.Nights)
			}
		}
		rows.Unhoused[p.arrival.ID] = nights
	}
	for _, x := range a.plans.displaced {
		if x.Booking != nil {
			rows.Stopped = append(rows.Stopped, x.Booking.ID)
			continue
		}
		rows.Stopped = append(rows.Stopped, x.Pairing.ID)
		if p := a.plans.rechecked[x.Guests[0]]; p != nil && p.HasHelp(x.Offer.Facts.Kind) {
			rows.Replaced = append(rows.Replaced, x.Pairing.ID)
		}
	}
	return err
}

// rehousing returns the next step for the guests of a booking. If sharers are moving separately, it is for those who
// are furthest from having another bed.
func (a *asking) rehousing(
	ctx context.Context, x *safety.Displaced, unhoused map[core.ID][]core.Range,
) (r today.Rehousing, _ error) {
	var least command.PlannedBed
	guests := slices.DeleteFunc(slices.Clone(x.Guests), func(id core.ID) bool { return len(unhoused[id]) == 0 })
	if len(guests) == 0 {
		guests = x.Guests
	}
	for i, guest := range guests {
		plan, err := a.plan(ctx, guest)
		if err != nil {
			return r, err
		}
		var best command.PlannedBed
		for _, b := range plan.OpenBeds() {
			if b.Booking != x.Booking.ID && b.Dates.Overlaps(x.Nights) && b.State >= best.State {
				best = b.PlannedBed
			}
		}
		if i == 0 || best.State < least.State {
			least, r.Guests = best, nil
		}
		if best.Booking == least.Booking {
			r.Guests = append(r.Guests, guest)
		}
	}
	switch {
	case least.State >= core.StateConfirmed:
		r.Confirmed = least.Booking
	case !least.Booking.IsZero():
		r.Asked = least.Booking
	default:
		rest := &core.Booking{Dates: x.Nights, Facts: core.BookingFacts{People: r.Guests}}
		search, _ := bookings.AlternativeSearch(x.Room, rest, a.today)
		hits, err := a.findRooms(ctx, search)
		r.Rooms = bookings.RankAlternatives(x.Room, x.Booking, hits)
		return r, err
	}
	warning, err := safety.KnownRoomWarning(trialView{ctx, a}, least.Booking)
	r.Warning = warning
	return r, err
}
