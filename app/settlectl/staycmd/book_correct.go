package staycmd

import (
	"errors"
	"slices"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/phonecall"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/sqlite"
)

// bookCorrectCmd puts a slip right.
type bookCorrectCmd struct {
	bookingArg
	Arrive core.Date   `year:"nearest" placeholder:"DATE" help:"The correct first night."`
	Leave  core.Date   `year:"nearest" placeholder:"DATE" help:"The correct leaving date."`
	Rent   *core.Pence `placeholder:"AMOUNT" help:"The correct weekly rent, such as £95 (or 9500 in pence). It also applies to nights that have passed."`
	From   core.Date   `year:"nearest" placeholder:"DATE" help:"With --rent, the first night at that rent. Default: the whole stay."`
	stayTermsFlags
	NotArrived bool `help:"Undo an arrival that was recorded by mistake."`
	Reinstate  bool `help:"Undo a mistaken cancellation, refusal, withdrawal, departure or no-show. The first 3 make a new booking with the same terms, and record any past nights as stayed."`
	Mistake    bool `help:"Remove a stay that never happened. Its nights and rent no longer count."`
	Agreed     bool `help:"Record that the host has already agreed. Otherwise they are asked or told."`
	DryRun     bool `help:"Show the nights and rent before and after, without saving."`
}

// Run shows the totals before and after, and saves the correction.
func (c *bookCorrectCmd) Run(e *cli.Env) error {
	return e.WithID(e.Booking, c.Booking, func(s *sqlite.Store, id core.ID) error {
		d, err := s.BookingDetail(e.Ctx, id)
		if err != nil {
			return err
		}
		pay, err := payment.ReadStay(e.Ctx, s, &d)
		if err != nil {
			return err
		}
		command, err := c.command(id, pay)
		if err != nil {
			return err
		}
		preview, err := phonecall.PreviewCorrection(e.Ctx, s, command, pay)
		if err != nil {
			return err
		}
		if c.DryRun {
			e.WarnOnce(preview.Cautions...)
		} else if d, err = saveCorrection(e, s, command); err != nil {
			return err
		}
		return c.print(e, &d, preview)
	})
}

func (c *bookCorrectCmd) command(id core.ID, pay payment.Stay) (command bookings.CorrectBooking, err error) {
	command = bookings.CorrectBooking{
		Booking: id, Dates: core.Range{From: c.Arrive, To: c.Leave}, From: c.From,
		NotArrived: c.NotArrived, Reinstate: c.Reinstate, Mistake: c.Mistake, Agreed: c.Agreed,
	}
	if c.Rent != nil {
		command.Week = *c.Rent
	}
	command.Pays, err = c.change(pay)
	switch {
	case err != nil:
	case c.Rent != nil && *c.Rent == 0:
		err = cli.UsageError{Err: errors.New("--rent must be more than 0. If the host has waived the rent, enter £0.01")}
	case command == bookings.CorrectBooking{Booking: id, Agreed: c.Agreed}:
		err = cli.UsageError{Err: errors.New("enter what to correct, such as --rent, --arrive, --leave, --payer, --reinstate or --mistake")}
	}
	return command, err
}

// saveCorrection saves a correction, and returns the booking or the one that has taken its place.
func saveCorrection(e *cli.Env, s *sqlite.Store, c bookings.CorrectBooking) (bookings.BookingDetail, error) {
	if _, err := e.Do(s, c); err != nil {
		return bookings.BookingDetail{}, err
	}
	d, err := s.BookingDetail(e.Ctx, c.Booking)
	if next := d.Fold.Corrected.ReinstatedAs; c.Reinstate && !next.IsZero() {
		return s.BookingDetail(e.Ctx, next)
	}
	e.WarnOnce(d.Fold.NotReopened(core.InstantOf(e.Time())))
	if d.Fold.AwaitsCalendar() {
		e.Say("The booking will be updated when the computer that manages this room’s calendar connects.")
	}
	return d, err
}

func (c *bookCorrectCmd) print(e *cli.Env, d *bookings.BookingDetail, preview phonecall.CorrectionPreview) error {
	saved := preview.Changes && !c.DryRun
	return e.Answer(struct {
		Booking string                  `json:"booking"`
		State   string                  `json:"state"`
		Saved   bool                    `json:"saved"`
		Waits   bool                    `json:"awaits_answer"`
		Before  phonecall.BookingTotals `json:"before"`
		After   phonecall.BookingTotals `json:"after"`
	}{d.Booking.String(), d.State.String(), saved, preview.Waits, preview.Before, preview.After}, func(p *cli.Paper) {
		p.Printf("%s  %s: %s\n", cli.ShortID(d.Booking), d.Words(), cli.OneLine(d.RoomTitle))
		for _, row := range preview.Rows() {
			if row.Before == row.After {
				p.Printf("%s: %s\n", row.Label, row.After)
			} else {
				p.Printf("%s: %s (before: %s)\n", row.Label, row.After, row.Before)
			}
		}
		for _, note := range preview.Notes {
			p.Printf("%s\n", note)
		}
		if !saved {
			p.Printf("Nothing has been changed.\n")
		}
	})
}

// sayPastRent says which rent a request used for nights that have passed.
func sayPastRent(e *cli.Env, s *sqlite.Store, request bookings.RequestBooking) error {
	rows, err := s.Bookings(e.Ctx, bookings.BookingFilter{Room: request.Room, Arrival: request.Arrivals[0]})
	i := slices.IndexFunc(rows, func(b bookings.BookingRow) bool {
		return b.ArrivedOn == request.Dates.From && b.LeftOn != b.ArrivedOn
	})
	if err != nil || i < 0 {
		return err
	}
	stay := rows[i].Booking
	d, err := s.BookingDetail(e.Ctx, stay)
	if err != nil {
		return err
	}
	e.Say("The rent from %s is %s (%s in total). If that is wrong, run: settlectl book correct %s --rent AMOUNT",
		d.WholeStay(), d.Week.Week(), d.Total, cli.ShortID(stay))
	return nil
}
