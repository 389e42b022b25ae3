package guestcmd

import (
	"errors"
	"slices"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings/phonecall"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/sqlite"
)

// CloseCmd closes an arrival who will not come.
type CloseCmd struct {
	Arrival string      `arg:"" help:"The ID of the arrival. You can enter just the first 6 characters."`
	Reason  core.Reason `default:"arrival_cancelled" placeholder:"REASON" help:"${reasons} Every reason ends their support, even found_own_home. To record a home and continue their support, use: settlectl journey home ARRIVAL --own"`
	On      core.Date   `year:"past" placeholder:"DATE" help:"With --reason left, the date they left the trust. This is not encrypted. Default: today."`
	Because string      `enum:",pay,career,relocation,balance,treatment,other" default:"" placeholder:"REASON" help:"With --reason left, the main reason: pay, career, relocation, balance (work-life balance), treatment (at work) or other. This is encrypted. The trust's leads can count it in an internal board paper."`
	Why     string      `placeholder:"TEXT" help:"With --reason left, why they left. This is encrypted."`
}

// Run cancels their bookings and pairings, and prints who needs to know.
func (c *CloseCmd) Run(e *cli.Env) error {
	describesLeaving := !c.On.IsZero() || c.Why != "" || c.Because != ""
	if describesLeaving && c.Reason != core.ReasonLeft {
		return cli.UsageError{Err: errors.New("--on, --because and --why can only be used with --reason left")}
	}
	return e.WithID(e.Arrival, c.Arrival, func(s *sqlite.Store, id core.ID) error {
		d, err := s.ArrivalDetail(e.Ctx, id)
		if err != nil {
			return err
		}
		closing, told := d.Closing(c.Reason)
		var command command.Command = closing
		if c.Reason == core.ReasonLeft {
			command = arrivals.RecordLeaving{Arrival: id, On: c.On, Because: arrivals.LeavingReason(c.Because), Why: c.Why, Open: closing.Open}
		}
		if _, err := e.DoUnasked(s, command); err != nil {
			return err
		}
		if c.Reason == core.ReasonAddedByMistake {
			for _, stay := range phonecall.StaysLeftOnClosing(&d) {
				e.Say("Their stay in %s still counts in reports and rent owed. If it never happened, run:\n    %s",
					cli.OneLine(stay.Words), cli.CommandLine(stay.Remove))
			}
		}
		shared, err := sharedRooms(e, s, &d)
		if err != nil {
			return err
		}
		return e.Answer(struct {
			Arrival string   `json:"arrival"`
			Closed  bool     `json:"closed"`
			Told    []string `json:"told"`
		}{id.String(), true, cli.OrEmpty(told)}, func(p *cli.Paper) {
			switch c.Reason {
			case core.ReasonLeft:
				p.Printf("%s has left the trust. Their record has been closed.\n", cli.OneLine(d.Name))
			case core.ReasonFoundOwnHome:
				p.Printf("%s has found their own home. Their record has been closed.\n", cli.OneLine(d.Name))
				p.Printf("This ends their support, including any buddy. To record their home and continue their support instead, run:\n")
				p.Printf("    settlectl reopen %[1]s\n    settlectl journey home %[1]s --own\n", cli.ShortID(id))
				p.Printf("You will then need to ask their volunteers again.\n")
			case core.ReasonAddedByMistake:
				p.Printf("%s was added by mistake. Their record has been closed.\n", cli.OneLine(d.Name))
			default:
				p.Printf("%s is not coming. Their record has been closed.\n", cli.OneLine(d.Name))
			}
			continuing := slices.Concat(shared, d.ClosingWarnings())
			for _, sentence := range continuing {
				p.Printf("%s\n", cli.OneLine(sentence))
			}
			switch {
			case len(told) == 0:
				return
			case len(shared) > 0:
			case len(continuing) > 0:
				p.Printf("Their other arrangements have been cancelled.\n")
			default:
				p.Printf("Their requests, bookings and volunteer support have been cancelled.\n")
			}
			p.Printf("To see if you need to contact %s, run: settlectl today\n", cli.OneLine(plural.And(told)))
		})
	})
}

// sharedRooms says who is now on each booking that the arrival shared before they were closed.
func sharedRooms(e *cli.Env, s *sqlite.Store, before *arrivals.ArrivalDetail) (all []string, _ error) {
	for _, b := range before.Bookings {
		if b.People < 2 || !b.State.Open() || b.State == core.StateDraft {
			continue
		}
		now, err := s.BookingDetail(e.Ctx, b.Booking)
		if err != nil {
			return nil, err
		}
		if now.State.Open() {
			all = append(all, "The booking for “"+b.RoomTitle+"” continues for "+plural.And(now.GuestNames())+".")
		}
	}
	return all, nil
}

// ReopenCmd reopens a closed arrival.
type ReopenCmd struct {
	Arrival string `arg:"" help:"The ID of the arrival. You can enter just the first 6 characters."`
}

// Run opens the arrival and shows it.
func (c *ReopenCmd) Run(e *cli.Env) error {
	return e.WithID(e.Arrival, c.Arrival, func(s *sqlite.Store, id core.ID) error {
		if _, err := e.Do(s, guests.ReopenArrival{Arrival: id}); err != nil {
			return err
		}
		return showArrival(e, s, id)
	})
}
