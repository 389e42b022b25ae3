package staycmd

import (
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals/asplanned"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/sqlite"
)

// plannedRentOut is a stay that --as-planned recorded or left out.
type plannedRentOut struct {
	Booking  string     `json:"booking"`
	Guest    string     `json:"guest"`
	Host     string     `json:"host"`
	Owed     core.Pence `json:"owed_pence"`
	Recorded bool       `json:"recorded"`
	Doubt    string     `json:"doubt,omitempty"`
	From     string     `json:"first_night"`
}

// doubtfulRentOut is a stay that the list pays for, although its guest may not have been there.
type doubtfulRentOut struct {
	Booking string       `json:"booking"`
	Guest   string       `json:"guest"`
	Host    string       `json:"host"`
	Owed    core.Pence   `json:"owed_pence"`
	Doubt   string       `json:"doubt"`
	Ways    []cli.WayOut `json:"ways"`

	AsBooked bool `json:"paid_as_booked,omitempty"`
}

// exportChecks is what an export found out about the month's stays.
type exportChecks struct {
	Planned  []plannedRentOut  `json:"as_planned,omitzero"`
	Doubtful []doubtfulRentOut `json:"paid_in_doubt,omitzero"`
	Emails   []rentEmailOut    `json:"rent_emails,omitzero"`
}

// checkAndExport saves nothing until every empty room has an answer. It returns the month as it then is.
func (c *OwedCmd) checkAndExport(e *cli.Env, s *sqlite.Store, me command.Me, m *payment.Month) (_ *payment.Month, found exportChecks, _ error) {
	absent, err := asplanned.CheckOngoing(e.Ctx, s, m)
	if err != nil {
		return nil, found, err
	}
	chosen, err := c.askAboutEmptyRooms(e, absent)
	if err != nil {
		return nil, found, err
	}
	m = m.PayingAsBooked(chosen)
	if c.AsPlanned {
		m, found.Planned, err = c.exportAsPlanned(e, s, me, m)
	} else {
		err = c.export(e, s, me, m, m.List)
	}
	if err != nil {
		return nil, found, err
	}
	undecided, _ := asplanned.UndecidedWarning(e.Ctx, s) // the list is already saved
	e.Warn(undecided)
	found.Doubtful = warnOfAbsences(e, absent)
	return m, found, nil
}

func (c *OwedCmd) askAboutEmptyRooms(e *cli.Env, absent []asplanned.Absent) (chosen []core.PaidAsBooked, _ error) {
	for _, stay := range absent {
		if !stay.IsEmpty() {
			continue
		}
		chosen = append(chosen, stay.AsBooked())
		if !c.PayAsBooked {
			e.Say("%s  %s (%s). Check %s. %s", cli.ShortID(stay.Booking), cli.OneLine(stay.Who()), stay.Owed, stay.EmptyNights(),
				cli.OneLine(stay.Doubt+" "+stay.Caution()))
			sayWays(e, stay)
		}
	}
	if chosen == nil || c.PayAsBooked {
		return chosen, nil
	}
	refusal := "Nothing has been exported, because this list pays for " + plural.Of(len(chosen), "empty room") + ". " +
		"Record the dates that the guests stayed, or add --pay-as-booked."
	if e.IsAttended() {
		return chosen, e.Confirm("Do you want to pay as booked?", refusal)
	}
	return nil, core.Errorf(core.Refused, "%s", refusal)
}

// sayWays leaves the user to enter a leaving date, so that no line lowers the rent if it is run as given.
func sayWays(e *cli.Env, stay asplanned.Absent) []cli.WayOut {
	ways := stay.Ways()
	if left, ok := ways[0].Do.(bookings.MarkLeft); ok {
		ways[0].Do = bookings.MarkLeft{Booking: left.Booking}
	}
	for _, way := range ways {
		e.Say("    %s: %s", way.Label, cli.CommandLine(way.Do))
	}
	return cli.WaysOut(ways)
}

func warnOfAbsences(e *cli.Env, absent []asplanned.Absent) (out []doubtfulRentOut) {
	for _, stay := range absent {
		row := doubtfulRentOut{stay.Booking.String(), stay.Guest, stay.Host, stay.Owed, stay.Doubt, []cli.WayOut{}, stay.IsEmpty()}
		switch {
		case stay.IsEmpty():
			e.Say("%s  Paid as booked: %s (%s).", cli.ShortID(stay.Booking), cli.OneLine(stay.Who()), stay.Owed)
			out = append(out, row)
			continue
		case stay.Owed > 0:
			e.Warn("This list pays " + stay.Owed.String() + " for " + cli.OneLine(stay.Who()) + ". " + stay.Doubt +
				" Check before you send it, and export it again if you correct the stay.")
		default:
			e.Warn("Rent has already been exported for " + cli.OneLine(stay.Who()) + ". " + stay.Doubt +
				" If you correct the stay, the next export will adjust it.")
		}
		if stay.Word.Excerpt != "" {
			e.Say("    %s", cli.OneLine(stay.Word.Excerpt))
		}
		row.Ways = sayWays(e, stay)
		out = append(out, row)
	}
	return out
}

// exportAsPlanned exports the list with the stays that have probably begun, and returns the month as it then is.
func (c *OwedCmd) exportAsPlanned(e *cli.Env, s *sqlite.Store, me command.Me, m *payment.Month) (*payment.Month, []plannedRentOut, error) {
	stays, err := asplanned.CheckRent(e.Ctx, s, m.Additions)
	if err != nil {
		return nil, nil, err
	}
	var begun []core.ID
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
			e.Say("%s  Arrival recorded: %s, from %s (%s).", cli.ShortID(stay.Booking), cli.OneLine(stay.Who()), stay.FirstNight.Long(), stay.Owed)
		} else {
			e.Say("%s  Left out: %s (%s). %s", cli.ShortID(stay.Booking), cli.OneLine(stay.Who()), stay.Owed, stay.Doubt)
		}
	}
	return then, out, nil
}
