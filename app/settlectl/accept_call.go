package main

import (
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/phonecall"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
)

// book accepts and confirms. It succeeds once the acceptance is saved, and its answer has the state that was reached.
func (c *bookAcceptCmd) book(e *env, s *sqlite.Store) error {
	id, err := e.booking(s, c.Booking)
	if err != nil {
		return err
	}
	if err := e.prepareToAnswer(s, id); err != nil {
		return err
	}
	yes := bookings.BookByPhone{Booking: id}
	var plan bookings.PhonePlan
	err = s.WithView(e.ctx, func(v command.View) (err error) {
		plan, err = yes.Plan(v)
		return err
	})
	if err == nil {
		_, err = e.do(s, yes)
	}
	if err != nil {
		e.say("Nothing has been changed on this booking.")
		return err
	}
	result, err := phonecall.AfterHost(e.ctx, s, id, plan.Stop)
	if err != nil {
		return err
	}
	e.warn(result.Words)
	if c.Told {
		if err := e.endCall(s, result); err != nil {
			return err
		}
	}
	after, err := s.BookingDetail(e.ctx, id)
	if err != nil {
		return err
	}
	e.warned = append(e.warned, after.Cautions...) // they were said before confirming, in other words
	return e.printBooking(&after, "")
}

// tell follows a volunteer's acceptance.
func (c *pairAcceptCmd) tell(e *env, s *sqlite.Store, pairing core.ID) error {
	if !c.Told {
		return nil
	}
	result, err := phonecall.AfterVolunteer(e.ctx, s, pairing)
	if err != nil {
		return err
	}
	return e.endCall(s, result)
}

// endCall prints what to say, and records that it was said. Nobody counts as told of something that is not confirmed.
func (e *env) endCall(s *sqlite.Store, result phonecall.Result) error {
	n := result.ToTell
	switch {
	case result.State != phonecall.Booked:
		e.warnOnce("They have not been recorded as told. Only give them the guest’s details once it is confirmed.")
		return nil
	case n == nil:
		e.warnOnce(phonecall.NothingToTell)
		return nil
	}
	e.warn(n.ToPassOn())
	if _, err := e.do(s, n.Told(core.InstantOf(e.time()))); err != nil {
		return phonecall.NotRecorded(err)
	}
	return nil
}
