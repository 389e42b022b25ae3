//go:build trials

package main

import (
	"cmp"
	"math"
	"strings"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

// This file counts nights and money one night at a time, from the dates and rents of each booking. It uses nothing of
// the ledger.

// night is one night of one booking.
type night struct {
	on           core.Date
	of           *bookings.BookingDetail
	slept        bool // else planned
	rent, saving int
}

// rate is a weekly rent from a night on.
type rate struct {
	from core.Date
	week core.Pence
}

// averageOf is the area's average with what the room's rent includes.
func averageOf(policy core.Cap, room core.RoomFacts) core.Pence {
	average := policy.Areas[room.Area].Average
	if room.Included&core.IncludesBills != 0 {
		average += policy.Services.Bills
	}
	switch {
	case room.Included&core.IncludesMeals != 0:
		average += policy.Services.Meals
	case room.Included&core.IncludesBreakfast != 0:
		average += policy.Services.Breakfast
	}
	return average
}

func nightsOf(b *bookings.BookingDetail, agreed rate, average core.Pence, today core.Date) []night {
	holds := b.State == core.StateAccepted || b.State == core.StateConfirmed || b.State == core.StateArrived
	nth := func(week core.Pence, n int) int { // what the n-th night at a rent adds
		return int(math.Round(float64(week)*float64(n)/7) - math.Round(float64(week)*float64(n-1)/7))
	}
	var nights []night
	week, n := b.Fold.Facts.Week, 0
	for on := today - 400; on < today+400; on++ {
		if on == agreed.from {
			week, n = agreed.week, 0
		}
		slept := b.ArrivedOn != 0 && b.ArrivedOn <= on && on < cmp.Or(b.LeftOn, b.Dates.To) && on < today
		if slept || holds && on >= today && b.Dates.From <= on && on < b.Dates.To {
			n++
			nights = append(nights, night{on, b, slept, nth(week, n), nth(average, n) - nth(week, n)})
		}
	}
	return nights
}

// under is the row of a report, grouped as --by says, in which the night stands.
func (n night) under(by string) (key string) {
	words := map[string]string{"month": n.on.String()[:7], "host_org": n.of.HostOrg, "guest_org": n.of.GuestOrg, "area": n.of.Fold.Area, "staff_group": n.of.Group}
	for what := range strings.SplitSeq(by, ",") {
		key += words[what]
	}
	return key
}

// tally is the figures of a row, as JSON names them.
type tally struct {
	Nights, Planned, People int
	Rent                    int `json:"rent_pence"`
	Saving                  int `json:"saving_pence"`
}

// tallies adds nights up by a key.
func tallies(nights []night, key func(night) string) map[string]tally {
	all, seen := map[string]tally{}, map[string]bool{}
	for _, n := range nights {
		k := key(n)
		t := all[k]
		if n.slept {
			t.Nights, t.Rent, t.Saving = t.Nights+1, t.Rent+n.rent, t.Saving+n.saving
			for _, person := range n.of.Fold.Facts.People {
				if who := k + person.String(); !seen[who] {
					seen[who] = true
					t.People++
				}
			}
		} else {
			t.Planned++
		}
		all[k] = t
	}
	return all
}
