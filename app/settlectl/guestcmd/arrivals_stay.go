package guestcmd

import (
	"cmp"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/sqlite"
)

// stayOut is what Arrivals shows under Tonight, Until and Rent.
type stayOut struct {
	When  arrivals.StayTime `json:"when"`
	Kind  string            `json:"kind"`
	Place string            `json:"place,omitempty"`
	From  string            `json:"from"`
	Until string            `json:"until,omitempty"`
	Week  core.Pence        `json:"week_pence,omitempty"`
	Night core.Pence        `json:"night_pence,omitempty"`
	Payer string            `json:"payer,omitempty"`
}

// readStays has no stay for a guest whose bed the user's list may not name.
func readStays(e *cli.Env, s *sqlite.Store, rows []guests.ArrivalRow) (map[core.ID]roster.Stay, error) {
	f := roster.Filter{Group: roster.Chosen, Closed: true, Private: true}
	for i := range rows {
		f.InView = append(f.InView, rows[i].Arrival)
	}
	list, err := s.Roster(e.Ctx, f)
	stays := map[core.ID]roster.Stay{}
	for _, p := range list.People {
		stays[p.Arrival] = p.ShownStay()
	}
	return stays, err
}

func stayOutOf(stay roster.Stay) *stayOut {
	if stay.When == "" {
		return nil
	}
	out := &stayOut{When: stay.When, Kind: stayKind(stay), From: stay.Nights.From.String()}
	out.Place = cmp.Or(stay.HostName, stay.Room, cli.If(stay.Place.Address != "", stay.Place.Name()))
	out.Until = cli.If(!stay.Nights.To.IsZero(), stay.Nights.To.String())
	if stay.When != arrivals.StayLeft {
		out.Week = stay.Week
		out.Night = stay.Place.Night
		out.Payer = cli.If(stay.Place.Payer != core.PayerUnset, guests.PayerCodes[stay.Place.Payer])
	}
	return out
}

func stayKind(stay roster.Stay) string {
	switch {
	case stay.OwnHome:
		return "own_home"
	case !stay.Booking.IsZero():
		return "room"
	}
	return cmp.Or(string(stay.Place.Kind), "other")
}
