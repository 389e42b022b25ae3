package staycmd

import (
	"errors"
	"io"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
)

// bookCheckedCmd records a right to rent check.
type bookCheckedCmd struct {
	bookingArg
	cli.OnFlag
	ByHost    bool      `xor:"by" help:"Record that the host did the check. Without this option, the check is recorded in your name and is only valid if you are the host."`
	ByAgent   bool      `xor:"by" help:"Record that an agent did the check. They must have agreed this with the host in writing."`
	Adult     int       `placeholder:"N" help:"Which adult was checked, such as 1 for the first adult on the booking. Default: the next adult who needs a check."`
	Unlimited bool      `xor:"end" help:"Record that this adult has an unlimited right to rent."`
	Until     core.Date `xor:"end" placeholder:"DATE" help:"The last day of their permission to stay in the UK. Settle encrypts this date and uses it to work out when the follow-up check is due."`
	Misfiled  bool      `xor:"by,end" help:"Mark the latest check as a mistake, instead of recording one. If more than one adult has a check, use this with --adult."`
}

// Run records it.
func (c *bookCheckedCmd) Run(e *cli.Env) error {
	if c.Misfiled && !c.On.IsZero() {
		return cli.UsageError{Err: errors.New("--misfiled always takes the latest check, so leave out --on")}
	}
	return c.check(e, func(id core.ID) command.Command {
		if c.Misfiled {
			return bookings.MisfileRightToRent{Booking: id, Adult: c.Adult}
		}
		return bookings.RecordRightToRent{Booking: id, On: c.On, ByHost: c.ByHost, ByAgent: c.ByAgent, Adult: c.Adult, Unlimited: c.Unlimited, Until: c.Until}
	})
}

// bookAdultsCmd says how many adults move in.
type bookAdultsCmd struct {
	bookingArg
	Adults int `arg:"" help:"The number of people aged 18 or over, including any partner who is not on the booking."`
}

// Run records it.
func (c *bookAdultsCmd) Run(e *cli.Env) error {
	return c.check(e, func(id core.ID) command.Command {
		return bookings.CountAdults{Booking: id, Adults: c.Adults}
	})
}

// check runs a command and prints the state of the right to rent checks.
func (b *bookingArg) check(e *cli.Env, command func(core.ID) command.Command) error {
	return e.WithID(e.Booking, b.Booking, func(s *sqlite.Store, id core.ID) error {
		if _, err := e.Do(s, command(id)); err != nil {
			return err
		}
		d, r, err := bookingWithRoom(e, s, id)
		if err != nil {
			return err
		}
		law := lawOf(e, d, r)
		e.Say("%s", law.RightToRent)
		for _, adult := range law.Adults {
			e.Say("%s", cli.OneLine(adult.Note))
		}
		return printBookingState(e, s, id, "")
	})
}

// bookingWithRoom reads a booking with its room.
func bookingWithRoom(e *cli.Env, s *sqlite.Store, id core.ID) (*bookings.BookingDetail, *rooms.RoomDetail, error) {
	d, err := s.BookingDetail(e.Ctx, id)
	if err != nil {
		return nil, nil, err
	}
	r, err := s.RoomDetail(e.Ctx, d.Room)
	return &d, &r, err
}

// lawOut is what the law says of a booking.
type lawOut struct {
	Occupier    string     `json:"occupier"`
	Notice      string     `json:"notice"`
	Money       string     `json:"deposit_and_fees"`
	RightToRent string     `json:"right_to_rent"`
	Adults      []adultOut `json:"adults"`
}

// adultOut is the right to rent check of one adult.
type adultOut struct {
	Adult    int    `json:"adult"`
	On       string `json:"checked_on,omitempty"`
	Counts   bool   `json:"counts"`
	FollowUp string `json:"follow_up_by,omitempty"`
	Note     string `json:"note"`
}

func lawOf(e *cli.Env, d *bookings.BookingDetail, r *rooms.RoomDetail) lawOut {
	now := core.InstantOf(e.Time())
	today := now.Date()
	e.Warn(rooms.StaleRuleNote(today))
	occupier, notice := rooms.TenureNotes(&r.Room, today)
	out := lawOut{occupier.Title + ". " + occupier.Text, notice.Text, rooms.MoneyNote(&r.Room, d.Week, today).Text, bookings.RightToRentNote(&r.Room, &d.Fold, now), []adultOut{}}
	if !d.RTRNeeded {
		return out
	}
	if !bookings.RightToRentOf(&r.Room, &d.Fold, now).Seen {
		out.RightToRent += " " + rooms.RuleText(today, "right_to_rent_who", "right_to_rent_copy")
	}
	notes := bookings.AdultNotes(&d.Fold, d.Names, today)
	for i, c := range bookings.AdultChecks(&d.Fold, today) {
		out.Adults = append(out.Adults, adultOut{c.Adult, c.On.String(), c.Counts, c.FollowUp.String(), notes[i]})
	}
	return out
}

func (l lawOut) show(p *cli.Paper) {
	p.Printf("\n%s\n%s\n%s\n\n%s\n", l.Occupier, l.Notice, l.Money, l.RightToRent)
	for _, adult := range l.Adults {
		p.Printf("%d. %s\n", adult.Adult, cli.OneLine(adult.Note))
	}
}

// bookAgreementCmd writes an agreement to sign.
type bookAgreementCmd struct {
	bookingArg
	Out string `required:"" placeholder:"FILE" type:"path" help:"The name of the file to create. It must end in .pdf or .html."`
}

// Run writes it.
func (c *bookAgreementCmd) Run(e *cli.Env) error {
	write := map[string]func(io.Writer, report.Report) error{"pdf": report.WritePDF, "html": report.WriteHTML}[report.FormatOf(c.Out)]
	if write == nil {
		return cli.UsageError{Err: errors.New("the file name for --out must end in .pdf or .html")}
	}
	return e.WithStore(func(s *sqlite.Store, me command.Me) error {
		id, err := e.Booking(s, c.Booking)
		if err != nil {
			return err
		}
		d, r, err := bookingWithRoom(e, s, id)
		if err != nil {
			return err
		}
		if !r.TakesLodgers() {
			occupier, _ := rooms.TenureNotes(&r.Room, core.DateOf(e.Time()))
			return core.Errorf(core.Refused, "A lodger agreement is not suitable for this room. %s", occupier.Text)
		}
		pay, err := payment.ReadStay(e.Ctx, s, d)
		if err != nil {
			return err
		}
		agreement := report.Agreement(d, r, pay.ForAgreement(), me.System, e.Time()).MadeBy(me)
		if warning := report.PDFWarning(agreement); warning != "" && report.FormatOf(c.Out) == "pdf" {
			e.Say("%s", cli.OneLine(warning))
		}
		notices, err := s.Notices(e.Ctx, id)
		if err != nil {
			return err
		}
		if len(notices) > 0 && notices[0].LeftEarly {
			e.Say("%s", notice.CheckSafeToTell)
		}
		export := accesslog.OfAgreement(&d.Fold.Facts)
		if err := e.ExportFile(export, c.Out, func(w io.Writer) error { return write(w, agreement) }); err != nil {
			return err
		}
		e.Say("The agreement has been saved as %s. It is not encrypted, so only give it to the host and the guest.", cli.OneLine(c.Out))
		return printBookingState(e, s, id, "")
	})
}
