package sqlite

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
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

// guardPairing adds whether an open pairing's volunteer is cleared, or else why it ended.
func (a *asking) guardPairing(ctx context.Context, r *volunteers.PairingRow, volunteer core.ID) (err error) {
	if r.State != core.PairingAsked && r.State != core.PairingAccepted {
		return a.fillPairingReason(ctx, r)
	}
	if r.Clearance, err = a.helpClearance(ctx, volunteer, r.Kind); r.State == core.PairingAccepted || volunteer == a.me.Person {
		r.Clearance.Unapproved = ""
	}
	return err
}
