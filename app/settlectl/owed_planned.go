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
	From     string            `json:"first_night"`
}

// doubtfulRentOut is a stay that the list pays for, although its guest may not have been there.
type doubtfulRentOut struct {
	Booking string            `json:"booking"`
	Guest   string            `json:"guest"`
	Host    string            `json:"host"`
	Owed    marketplace.Pence `json:"owed_pence"`
	Doubt   string            `json:"doubt"`
	Ways    []wayOut          `json:"ways"`
}

// exportChecks is what an export found out about the month's stays.
type exportChecks struct {
	Planned  []plannedRentOut  `json:"as_planned,omitzero"`
	Doubtful []doubtfulRentOut `json:"paid_in_doubt,omitzero"`
	Emails   []rentEmailOut    `json:"rent_emails,omitzero"`
}

func warnOfAbsences(e *env, absent []asplanned.Absent) (out []doubtfulRentOut) {
	for _, stay := range absent {
		out = append(out, doubtfulRentOut{
			stay.Booking.String(), stay.Guest, stay.Host, stay.Owed, stay.Doubt, waysOut(stay.Ways()),
		})
		if stay.Owed > 0 {
			e.warn("This list pays " + stay.Owed.String() + " for " + line(stay.Who()) + ". " + stay.Doubt +
				" Check before you send it, and export it again if you correct the stay.")
		} else {
			e.warn("Rent has already been exported for " + line(stay.Who()) + ". " + stay.Doubt +
				" If you correct the stay, the next export will adjust it.")
		}
		if stay.Word != nil {
			e.say("    %s", line(stay.Word.Excerpt()))
		}
		for _, way := range stay.Ways() {
			e.say("    %s: %s", way.Label, wayLine(way))
		}
	}
	return out
}

// exportAsPlanned exports the list with the stays that have probably begun, and returns the month as it then is.
func (c *owedCmd) exportAsPlanned(e *env, s *sqlite.Store, me marketplace.Me, m *payment.Month) (*payment.Month, []plannedRentOut, error) {
	stays, err := asplanned.CheckRent(e.ctx, s, m.Additions)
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
		out = append(out, plannedRentOut{
			stay.Booking.String(), stay.Guest, stay.Host, stay.Owed, stay.Doubt == "", stay.Doubt, stay.FirstNight.String(),
		})
		if stay.Doubt == "" {
			e.say("%s  Arrival recorded: %s, from %s (%s).", short(stay.Booking), line(stay.Who()), stay.FirstNight.Long(), stay.Owed)
		} else {
			e.say("%s  Left out: %s (%s). %s", short(stay.Booking), line(stay.Who()), stay.Owed, stay.Doubt)
		}
	}
	return then, out, nil
}
