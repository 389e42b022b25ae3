package main

import (
	"errors"
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings/phonecall"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/sqlite"
)

// closeCmd closes an arrival who will not come.
type closeCmd struct {
	Arrival string      `arg:"" help:"The ID of the arrival. You can enter just the first 6 characters."`
	Reason  core.Reason `default:"arrival_cancelled" placeholder:"REASON" help:"${reasons} Every reason ends their support, even found_own_home. To record a home and continue their support, use: settlectl journey home ARRIVAL --own"`
	On      core.Date   `year:"past" placeholder:"DATE" help:"With --reason left, the date they left the trust. This is not encrypted. Default: today."`
	Why     string      `placeholder:"TEXT" help:"With --reason left, why they left. This is encrypted."`
}

// Run cancels their bookings and pairings, and prints who needs to know.
func (c *closeCmd) Run(e *env) error {
	if c.Reason != core.ReasonLeft && (!c.On.IsZero() || c.Why != "") {
		return usageError{errors.New("--on and --why can only be used with --reason left")}
	}
	return e.withID(e.arrival, c.Arrival, func(s *sqlite.Store, id core.ID) error {
		d, err := s.ArrivalDetail(e.ctx, id)
		if err != nil {
			return err
		}
		closing, told := d.Closing(c.Reason)
		var command command.Command = closing
		if c.Reason == core.ReasonLeft {
			command = arrivals.RecordLeaving{Arrival: id, On: c.On, Why: c.Why, Open: closing.Open}
		}
		if _, err := e.doUnasked(s, command); err != nil {
			return err
		}
		if c.Reason == core.ReasonAddedByMistake {
			for _, stay := range phonecall.StaysOf(&d) {
				e.say("Their stay in %s still counts in reports and rent owed. If it never happened, run:\n    %s",
					line(stay.Words), commandLine(stay.Remove))
			}
		}
		shared, err := e.sharedRooms(s, &d)
		if err != nil {
			return err
		}
		return e.answer(struct {
			Arrival string   `json:"arrival"`
			Closed  bool     `json:"closed"`
			Told    []string `json:"told"`
		}{id.String(), true, list(told)}, func(p *paper) {
			switch c.Reason {
			case core.ReasonLeft:
				p.f("%s has left the trust. Their record has been closed.\n", line(d.Name))
			case core.ReasonFoundOwnHome:
				p.f("%s has found their own home. Their record has been closed.\n", line(d.Name))
				p.f("This ends their support, including any buddy. To record their home and continue their support instead, run:\n")
				p.f("    settlectl reopen %[1]s\n    settlectl journey home %[1]s --own\n", short(id))
				p.f("You will then need to ask their volunteers again.\n")
			case core.ReasonAddedByMistake:
				p.f("%s was added by mistake. Their record has been closed.\n", line(d.Name))
			default:
				p.f("%s is not coming. Their record has been closed.\n", line(d.Name))
			}
			continuing := slices.Concat(shared, d.ClosingWarnings())
			for _, sentence := range continuing {
				p.f("%s\n", line(sentence))
			}
			switch {
			case len(told) == 0:
				return
			case len(shared) > 0:
			case len(continuing) > 0:
				p.f("Their other arrangements have been cancelled.\n")
			default:
				p.f("Their requests, bookings and volunteer support have been cancelled.\n")
			}
			p.f("To see if you need to contact %s, run: settlectl today\n", line(plural.And(told)))
		})
	})
}

// sharedRooms says who is now on each booking that the arrival shared before they were closed.
func (e *env) sharedRooms(s *sqlite.Store, before *arrivals.ArrivalDetail) (all []string, _ error) {
	for _, b := range before.Bookings {
		if b.People < 2 || !b.State.Open() || b.State == core.StateDraft {
			continue
		}
		now, err := s.BookingDetail(e.ctx, b.Booking)
		if err != nil {
			return nil, err
		}
		if now.State.Open() {
			all = append(all, "The booking for “"+b.RoomTitle+"” continues for "+plural.And(now.GuestNames())+".")
		}
	}
	return all, nil
}

// reopenCmd reopens a closed arrival.
type reopenCmd struct {
	Arrival string `arg:"" help:"The ID of the arrival. You can enter just the first 6 characters."`
}

// Run opens the arrival and shows it.
func (c *reopenCmd) Run(e *env) error {
	return e.withID(e.arrival, c.Arrival, func(s *sqlite.Store, id core.ID) error {
		if _, err := e.do(s, guests.ReopenArrival{Arrival: id}); err != nil {
			return err
		}
		return e.showArrival(s, id)
	})
}
