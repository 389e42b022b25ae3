package main

import (
	"settle.example/settle/app/internal/asplanned"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/sqlite"
)

// plannedRentOut is a stay that --as-planned recorded or left out.
type plannedRentOut struct {
	Booking  string            `json:"booking"`
	Guest    string            `json:"guest"`
	Host     string            `json:"host"`
	Owed     marketplace.Pence `json:"owed_pence"`
	Recorded bool              `json:"recorded"`
	Doubt    string            `json:"doubt,omitempty"`
}

// exportAsPlanned exports the list with the stays that have probably begun, and returns the month as it then is.
func (c *owedCmd) exportAsPlanned(e *env, s *sqlite.Store, me marketplace.Me, m *payment.Month) (*payment.Month, []plannedRentOut, error) {
	stays, err := asplanned.CheckRent(e.ctx, s, m.Additions, marketplace.InstantOf(e.time()))
	if err != nil {
		return nil, nil, err
	}
	var begun []marketplace.ID
	for _, stay := range stays {
		if stay.Doubt == "" {
			begun = append(begun, stay.Booking)
		}
	}
	then, record := m.AsPlanned(begun)
	if err := c.export(e, s, me, then, record); err != nil {
		return nil, nil, err
	}
	out := []plannedRentOut{}
	for _, stay := range stays {
		out = append(out, plannedRentOut{stay.Booking.String(), stay.Guest, stay.Host, stay.Owed, stay.Doubt == "", stay.Doubt})
		if stay.Doubt == "" {
			e.say("%s  Arrival recorded: %s, from %s (%s).", short(stay.Booking), line(stay.Who()), stay.Dates.From.Long(), stay.Owed)
		} else {
			e.say("%s  Left out: %s (%s). %s", short(stay.Booking), line(stay.Who()), stay.Owed, stay.Doubt)
		}
	}
	return then, out, nil
}
