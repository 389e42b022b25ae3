package sqlite

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

const (
	isLive    = "state = {room: live} AND lapses > ?"
	isDormant = "(state = {room: paused} OR state = {room: live} AND lapses <= ?) AND NOT host_left"

	maxDormantASite = 50 // more hosts than a lead would phone
)

// saidNotAgain reports whether the user can read that the host's last stay put them off hosting.
func saidNotAgain(v command.View, r *core.Room) (bool, error) {
	for _, b := range slices.Backward(r.Bookings) {
		if !b.ArrivedOn.IsZero() && !b.Facts.People[0].IsZero() { // zero if the user is kept from the guest
			said, err := safety.FeedbackOn(v, b.ID)
			return said.HostsLatest().Again == core.WishNo, err
		}
	}
	return false, nil
}

// fillDormant adds the nearest paused and lapsed rooms, with the nights that they would have if they were live.
func (a *asking) fillDormant(ctx context.Context, m *cohort.Market) error {
	near, err := a.roomsNear(ctx, m.People, isDormant, maxDormantASite)
	if err != nil || len(near) == 0 {
		return err
	}
	v := trialView{ctx, a}
	avoided, err := safety.Guards{}.Avoided(v)
	if err != nil {
		return err
	}
	away, err := a.hostsAway(ctx, nil)
	if err != nil {
		return err
	}
	for _, id := range near {
		r, err := v.Room(id)
		if err != nil {
			return err
		}
		clearance, err := command.RoomClearance(v, r)
		if err != nil {
			return err
		}
		declined, err := saidNotAgain(v, r)
		if err != nil {
			return err
		}
		if clearance.Stopped || declined {
			continue
		}
		live := *r
		live.State, live.ConfirmedOn, live.CheckedUntil = core.RoomLive, a.today, 0
		room := cohort.Room{
			Room: r, Free: bookings.Vacancies(&live, a.sys, a.now), AwayUntil: away[id], Avoided: slices.Concat(avoided[r.HostPerson()], avoided[id]),
		}
		if err := a.fillMarketWords(ctx, &room); err != nil {
			return err
		}
		m.Dormant = append(m.Dormant, room)
	}
	return nil
}
