package staycmd

import (
	"errors"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
)

// bookLeftCmd records that the guest left.
type bookLeftCmd struct {
	bookingArg
	On     core.Date    `year:"nearest" placeholder:"DATE" help:"The date they left. You need this unless the booking ends today, or a date has already been recorded."`
	Reason *core.Reason `placeholder:"REASON" help:"${reasons} If you correct the date, the earlier reason is kept."`
	Undo   bool         `help:"Undo a departure or move that was recorded by mistake. The booking continues if its nights are still available."`
}

// Run marks it.
func (c *bookLeftCmd) Run(e *cli.Env) error {
	if c.Undo && (!c.On.IsZero() || c.Reason != nil) {
		return cli.UsageError{Err: errors.New("--undo cannot be used with --on or --reason")}
	}
	if c.Undo {
		return c.simply(e, func(id core.ID) command.Command { return bookings.UndoDeparture{Booking: id} })
	}
	return c.act(e, func(s *sqlite.Store, id core.ID) (_ command.Command, err error) {
		left := bookings.MarkLeft{Booking: id, On: c.On}
		if c.Reason != nil {
			left.Reason = *c.Reason
			left.DropReason = *c.Reason == core.ReasonOther
		}
		if left.On.IsZero() {
			left.On, err = leavingDate(e, s, left)
		}
		return left, err
	})
}

// leavingDate is zero if no arrival is recorded, because the command has its own advice for that.
func leavingDate(e *cli.Env, s *sqlite.Store, left bookings.MarkLeft) (core.Date, error) {
	b, err := s.BookingDetail(e.Ctx, left.Booking)
	if err != nil || b.ArrivedOn.IsZero() {
		return 0, err
	}
	if known := bookings.KnownLeavingDate(&b.Fold, core.DateOf(e.Time())); !known.IsZero() {
		return known, nil
	}

	refusal := "Settle does not know when the guest left, so the departure has not been recorded. Add --on with the date they left."
	if left.Reason == core.ReasonSafety {
		refusal += " The safety concern has not been saved either. To report it without a date, run: " +
			cli.ShellLine("incident add --booking", cli.ShortID(left.Booking), "--kind safety")
	}
	return askForLeavingDate(e, &b.Fold, refusal)
}

// askForLeavingDate suggests the last day that the booking allows.
func askForLeavingDate(e *cli.Env, b *core.Booking, refusal string) (core.Date, error) {
	latest := min(core.DateOf(e.Time()), b.Dates.To)
	return latest, e.AskOrRefuse("Did they leave on "+latest.Long()+"?", refusal)
}

// bookMoveCmd records that the guest goes on to another booking.
type bookMoveCmd struct {
	bookingArg
	To string    `required:"" placeholder:"BOOKING" help:"The ID of the guest's next booking."`
	On core.Date `year:"nearest" placeholder:"DATE" help:"The date they moved. Once they have arrived in the first room, you need this unless its booking ends today, the next one starts today, or their arrival there is recorded."`
}

// Run marks it.
func (c *bookMoveCmd) Run(e *cli.Env) error {
	return c.act(e, func(s *sqlite.Store, id core.ID) (command.Command, error) {
		to, err := e.Booking(s, c.To)
		move := bookings.MoveBooking{Booking: id, To: to, On: c.On}
		if err == nil && move.On.IsZero() {
			move.On, err = movingDate(e, s, move)
		}
		return move, err
	})
}

func movingDate(e *cli.Env, s *sqlite.Store, move bookings.MoveBooking) (core.Date, error) {
	from, err := s.BookingDetail(e.Ctx, move.Booking)
	if err != nil {
		return 0, err
	}
	to, err := s.BookingDetail(e.Ctx, move.To)
	if err != nil {
		return 0, err
	}
	if known := bookings.KnownMovingDate(&from.Fold, &to.Fold, core.DateOf(e.Time())); !known.IsZero() {
		return known, nil
	}
	return askForLeavingDate(e, &from.Fold,
		"Settle does not know when the guest moved, so the move has not been recorded. Add --on with the date they moved.")
}
