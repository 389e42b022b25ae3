package staycmd

import (
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/phonecall"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/sqlite"
)

// book accepts and confirms. It succeeds once the acceptance is saved, and its answer has the state that was reached.
func (c *bookAcceptCmd) book(e *cli.Env, s *sqlite.Store) error {
	id, err := e.Booking(s, c.Booking)
	if err != nil {
		return err
	}
	if err := prepareToAnswer(e, s, id); err != nil {
		return err
	}
	yes := bookings.BookByPhone{Booking: id}
	var plan bookings.PhonePlan
	err = s.WithView(e.Ctx, func(v command.View) (err error) {
		plan, err = yes.Plan(v)
		return err
	})
	if err == nil {
		_, err = e.Do(s, yes)
	}
	if err != nil {
		e.Say("Nothing has been changed on this booking.")
		return err
	}
	result, err := phonecall.AfterHost(e.Ctx, s, id, plan.Stop)
	if err != nil {
		return err
	}
	e.Warn(result.Words)
	if c.Told {
		if err := cli.EndCall(e, s, result); err != nil {
			return err
		}
	}
	after, err := s.BookingDetail(e.Ctx, id)
	if err != nil {
		return err
	}
	e.Warned = append(e.Warned, after.Cautions...) // they were said before confirming, in other words
	return printBooking(e, &after, "")
}
