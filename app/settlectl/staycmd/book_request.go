package staycmd

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/internal/email"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/phonecall"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/sqlite"
)

// bookRequestCmd asks for a room.
type bookRequestCmd struct {
	Room    string    `required:"" placeholder:"ROOM" help:"The ID of the room. You can enter just the first 6 characters."`
	Arrival []string  `required:"" placeholder:"ARRIVAL" help:"The ID of the arrival. You can enter just the first 6 characters. Repeat this option for each person who will share the room."`
	Arrive  core.Date `required:"" placeholder:"DATE" help:"The first night of the stay. If it is in the past, Settle records that the guest moved in then."`
	Leave   core.Date `required:"" placeholder:"DATE" help:"The leaving date."`
	Note    string    `help:"A note for the host."`
	Draft   bool      `help:"Save the request as a draft. Send it later with settlectl book send."`
	Instead string    `placeholder:"BOOKING" help:"The ID of the booking that this request replaces."`
	OwnRoom bool      `help:"Accept and confirm the booking too. The room must belong to the guest’s trust."`
	Told    bool      `help:"Record that you have told the host that the last guest left these nights early. Check first that it is safe."`

	LivesThere bool `help:"Book a stay that has begun without asking the host, even if the room could not be booked for a new guest."`

	Rent core.Pence `placeholder:"AMOUNT" help:"The weekly rent of nights in the past, such as £95. Default: the rent that was listed on the first night."`
}

// Run asks for it.
func (c *bookRequestCmd) Run(e *cli.Env) error {
	isPast := !c.Draft && c.Arrive < core.DateOf(e.Time())
	if c.Rent != 0 && !isPast {
		return cli.UsageError{Err: errors.New("--rent is only for nights in the past. A request uses the listed rent")}
	}
	if c.OwnRoom && (c.Draft || c.Instead != "") {
		return cli.UsageError{Err: errors.New("--own-room cannot be used with --draft or --instead")}
	}
	if c.LivesThere && (!isPast || c.Instead != "") {
		return cli.UsageError{Err: errors.New("--lives-there needs a first night in the past, and cannot be used with --draft or --instead")}
	}
	return e.WithStore(func(s *sqlite.Store, me command.Me) error {
		room, err := e.Room(s, c.Room)
		if err != nil {
			return err
		}
		request := bookings.RequestBooking{Room: room, Dates: core.Range{From: c.Arrive, To: c.Leave}, Note: c.Note, PastWeek: c.Rent}
		if request.Arrivals, err = cli.ResolveEach(s, c.Arrival, e.Arrival); err != nil {
			return err
		}
		if c.Instead != "" {
			if request.Instead, err = e.Booking(s, c.Instead); err != nil {
				return err
			}
		}
		if request.Told, err = c.tellHost(e, s, request); err != nil {
			return err
		}
		receipt, err := e.Do(s, c.command(request))
		if err != nil {
			return err
		}
		id := requestIn(e, s, receipt)
		if c.OwnRoom {
			return printOwnBooking(e, s, id)
		}
		if isPast {
			if err := sayPastRent(e, s, request); err != nil {
				return err
			}
		}
		mail := ""
		if !c.Draft && !c.LivesThere {
			if mail, err = mailto(e, s, me, id); err != nil {
				return err
			}
		}
		return printBookingState(e, s, id, mail)
	})
}

func (c *bookRequestCmd) command(request bookings.RequestBooking) command.Command {
	switch {
	case c.Draft:
		return bookings.DraftBooking{Room: request.Room, Arrivals: request.Arrivals, Dates: request.Dates, Note: c.Note}
	case c.LivesThere:
		return bookings.BookCurrentStay{Room: request.Room, Arrivals: request.Arrivals, Nights: request.Dates, Week: c.Rent, LivesThere: true}
	case c.OwnRoom:
		return bookings.BookOwnRoom{Room: request.Room, Request: request}
	}
	return request
}

// requestIn returns the booking that a command began. Two prices may come before it, if a lower rent was agreed.
func requestIn(e *cli.Env, s *sqlite.Store, receipt command.Receipt) core.ID {
	i := slices.IndexFunc(receipt.Began, func(id core.ID) bool {
		_, err := s.BookingDetail(e.Ctx, id)
		return err == nil
	})
	return receipt.Began[max(i, 0)]
}

// tellHost prints the news that has to come before a request, and returns its record if the user has given it.
func (c *bookRequestCmd) tellHost(e *cli.Env, s *sqlite.Store, request bookings.RequestBooking) (bookings.RecordNotices, error) {
	first, err := phonecall.DepartureBefore(e.Ctx, s, request)
	if err != nil || first.Told == nil || c.Draft {
		return nil, err
	}
	if !c.Told {
		e.Say("%s\n%s\nOnce you have told the host, run settlectl book request again with --told.", notice.CheckSafeToTell, first.Say)
		return nil, nil
	}
	e.Say("%s", first.Say)
	return first.Told, nil
}

func printOwnBooking(e *cli.Env, s *sqlite.Store, id core.ID) error {
	d, err := s.BookingDetail(e.Ctx, id)
	if err != nil {
		return err
	}
	if d.State == core.StateRequested {
		e.Say("This room is not booked yet. %s", phonecall.OwnRoomWaits)
	}
	e.Warned = append(e.Warned, d.Cautions...) // they were said before booking, in other words
	return printBooking(e, &d, "")
}

// mailto returns a ready message that asks the host to answer a request.
func mailto(e *cli.Env, s *sqlite.Store, me command.Me, booking core.ID) (string, error) {
	d, err := s.BookingDetail(e.Ctx, booking)
	if err != nil || d.State == core.StateCompleted { // noted: there is nothing to ask
		return "", err
	}
	ref, err := e.Reference()
	if err != nil {
		return "", err
	}
	letter := d.MailToHost(me, ref, core.InstantOf(e.Time()))
	pay, err := s.WhoPays(e.Ctx, d.Booking)
	letter.Pays = strings.Join(pay.ForReader(true), " ")
	notices, noticesErr := s.Notices(e.Ctx, booking)
	link, text := notice.MailToHost(notices, letter, core.InstantOf(e.Time()))
	if email.NeedsPasting(link) {
		e.Say("The email to the host is too long for a link, so paste this text into it:\n\n%s\n", text)
	}
	return link, cmp.Or(err, noticesErr)
}
