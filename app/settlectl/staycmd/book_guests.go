package staycmd

import (
	"slices"
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
)

// bookAddCmd fills a free bed.
type bookAddCmd struct {
	bookingArg
	Arrival string    `required:"" placeholder:"ARRIVAL" help:"The ID of the new guest's arrival. You can enter just the first 6 characters."`
	From    core.Date `placeholder:"DATE" help:"Their first night. Default: the first remaining night of the booking that they need."`
}

// Run sends the request.
func (c *bookAddCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) (err error) {
		add := bookings.AddGuest{From: c.From}
		if add.Booking, err = e.Booking(s, c.Booking); err != nil {
			return err
		}
		if add.Arrival, err = e.Arrival(s, c.Arrival); err != nil {
			return err
		}
		receipt, err := e.Do(s, add)
		if err != nil {
			return err
		}
		return printBookingState(e, s, receipt.Began[0], "")
	})
}

// bookRemoveCmd changes who is on a shared booking.
type bookRemoveCmd struct {
	bookingArg
	Guest   string    `required:"" placeholder:"GUEST" help:"The guest's name as the booking shows it, or the ID of their arrival."`
	Left    core.Date `year:"past" placeholder:"DATE" xor:"left" help:"The date they left. Leave this out if they never stayed."`
	OwnHome bool      `xor:"home" help:"They have found their own home, so they do not need another bed."`
	Undo    bool      `xor:"left,home" help:"Put the guest back on the booking."`
}

// Run takes the guest off or puts them back.
func (c *bookRemoveCmd) Run(e *cli.Env) error {
	rises := false
	err := c.act(e, func(s *sqlite.Store, id core.ID) (command.Command, error) {
		d, err := s.BookingDetail(e.Ctx, id)
		if err != nil {
			return nil, err
		}
		guest, err := guestIn(&d, c.Guest)
		if c.Undo {
			return bookings.RestoreGuest{Booking: id, Arrival: guest}, err
		}
		rises = d.Fold.Left(guest) == nil
		return bookings.RemoveGuest{Booking: id, Arrival: guest, On: c.Left, OwnHome: c.OwnHome}, err
	})
	if err == nil && rises {
		e.Warn("The rent for the room stays the same, so each remaining guest’s part goes up. " +
			"Tell them, or propose a lower rent with settlectl book change.")
	}
	return err
}

// guestIn accepts a name too, because a host cannot list arrivals.
func guestIn(d *bookings.BookingDetail, typed string) (core.ID, error) {
	people := d.Fold.Facts.People
	named := func(name string) bool { // in full, or by whole words such as a first name
		return strings.Contains(" "+strings.ToLower(name)+" ", " "+strings.ToLower(strings.TrimSpace(typed))+" ")
	}
	if i := slices.IndexFunc(d.Names, named); i >= 0 && len(d.Names) == len(people) && !slices.ContainsFunc(d.Names[i+1:], named) {
		return people[i], nil
	}
	return cli.Pick("a guest on this booking", typed, func(int) ([]core.ID, error) { return people, nil })
}

// bookKeepCmd accepts a room that may no longer suit its guests.
type bookKeepCmd struct {
	bookingArg
	Checked bool `help:"Only record that you have checked the booking’s warnings about whether the room suits the guest."`
}

// Run records it.
func (c *bookKeepCmd) Run(e *cli.Env) error {
	return e.WithID(e.Booking, c.Booking, func(s *sqlite.Store, id core.ID) error {
		if _, err := e.Do(s, bookings.KeepRoom{Booking: id, Checked: c.Checked}); err != nil {
			return err
		}
		d, err := s.BookingDetail(e.Ctx, id)
		if err != nil {
			return err
		}
		// Keeping is not a step in the booking's history, and the cautions are about confirming.
		d.Steps, d.Cautions = nil, nil
		e.Warn("You have kept this room.")
		return printBooking(e, &d, "")
	})
}
