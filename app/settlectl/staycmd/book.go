package staycmd

import (
	"errors"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/history"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
)

// BookCmd is the booking state machine.
type BookCmd struct {
	Request   bookRequestCmd   `cmd:"" help:"Send a host a request for their room."`
	Send      bookSendCmd      `cmd:"" help:"Send a draft request."`
	Accept    bookAcceptCmd    `cmd:"" help:"Accept a request as the host. The nights are then held for the guest."`
	Decline   bookDeclineCmd   `cmd:"" help:"Decline a request as the host. Never decline because of race, colour, nationality or origin. See settlectl about rules."`
	Offer     bookOfferCmd     `cmd:"" help:"Save a web page that shows the guest the room before you confirm. It does not include the address."`
	Choice    bookChoiceCmd    `cmd:"" help:"Record whether the guest agreed to the room after seeing it. The host never sees this."`
	Confirm   bookConfirmCmd   `cmd:"" help:"Confirm a booking as the lead. The room is then booked and you can see the address."`
	Withdraw  bookWithdrawCmd  `cmd:"" help:"Withdraw a request."`
	Cancel    bookCancelCmd    `cmd:"" help:"Cancel a booking for all its guests before they arrive. If the host cancels, the nights are blocked."`
	Release   bookReleaseCmd   `cmd:"" help:"Release the held nights if a booking was not confirmed in time."`
	Arrived   bookArrivedCmd   `cmd:"" help:"Record that the guest has arrived."`
	Left      bookLeftCmd      `cmd:"" help:"Record that the guest has left, either as planned or early."`
	NoShow    bookNoShowCmd    `cmd:"" help:"Record that the guest did not arrive."`
	Stayed    bookStayedCmd    `cmd:"" help:"Record whether the guest stayed, if their booking ended or changed before anyone recorded their arrival."`
	Move      bookMoveCmd      `cmd:"" help:"Record that the guest is moving to another room that has been booked for them."`
	Add       bookAddCmd       `cmd:"" help:"Ask the host to take another guest in a booked room that has a free bed. Check that the guests agree to share first."`
	Remove    bookRemoveCmd    `cmd:"" help:"Take one guest off a shared booking, or put them back. The booking continues for the others."`
	Keep      bookKeepCmd      `cmd:"" help:"Record that the room still suits the guest after their needs or the listing changed. The host sees the new needs."`
	Change    bookChangeCmd    `cmd:"" help:"Propose new dates or a new rent, or accept or decline a proposed change."`
	Correct   bookCorrectCmd   `cmd:"" help:"Correct the dates, the rent or who pays. You can also reinstate a booking, or remove a stay that never happened."`
	Checked   bookCheckedCmd   `cmd:"" help:"Record a right to rent check for one adult. The host must keep a dated copy of the evidence."`
	Adults    bookAdultsCmd    `cmd:"" help:"Record how many adults are moving in. Each adult needs a right to rent check."`
	Agreement bookAgreementCmd `cmd:"" help:"Create a lodger agreement for the host and guest to sign."`
	Pays      bookPaysCmd      `cmd:"" help:"Show or change the deposit for a stay, and who pays the rent."`
	Message   bookMessageCmd   `cmd:"" help:"Send a message to the host or lead about a booking."`

	EraseMessage bookEraseMessageCmd `cmd:"" help:"Erase one of your own messages on every computer."`
}

// bookingArg is the booking that a command is about.
type bookingArg struct {
	Booking string `arg:"" help:"The ID of the booking. You can enter just the first 6 characters."`
}

// act runs a command on the booking and prints its state.
func (b *bookingArg) act(e *cli.Env, command func(s *sqlite.Store, id core.ID) (command.Command, error)) error {
	return e.WithID(e.Booking, b.Booking, func(s *sqlite.Store, id core.ID) error {
		c, err := command(s, id)
		if err != nil {
			return err
		}
		if _, err := e.Do(s, c); err != nil {
			return err
		}
		if err := remindOfDeposit(e, s, id, c); err != nil {
			return err
		}
		if err := sayIfBlocked(e, s, id, c); err != nil {
			return err
		}
		return printBookingState(e, s, id, "")
	})
}

// sayIfBlocked says how to get back the nights that a host's cancellation blocks.
func sayIfBlocked(e *cli.Env, s *sqlite.Store, id core.ID, done command.Command) error {
	if _, isCancellation := done.(bookings.CancelBooking); !isCancellation {
		return nil
	}
	b, err := s.BookingDetail(e.Ctx, id)
	if err != nil || !rooms.IsWithdrawn(&b.Fold) {
		return err
	}
	room, err := s.RoomDetail(e.Ctx, b.Room)
	if err != nil || bookings.ReturnsNights(&room.Room, &b.Fold) {
		return err
	}
	unblock := rooms.OpenDates{Room: b.Room, Ranges: []core.Range{b.Dates}}
	e.Say("Nobody will be offered these nights. To make them available, run: %s", cli.CommandLine(unblock))
	return nil
}

// simply is act for a command that needs nothing but the booking.
func (b *bookingArg) simply(e *cli.Env, commandFor func(id core.ID) command.Command) error {
	return b.act(e, func(_ *sqlite.Store, id core.ID) (command.Command, error) { return commandFor(id), nil })
}

// printBookingState prints a booking's current state.
func printBookingState(e *cli.Env, s *sqlite.Store, id core.ID, mailto string) error {
	d, err := s.BookingDetail(e.Ctx, id)
	if err != nil {
		return err
	}
	return printBooking(e, &d, mailto)
}

func printBooking(e *cli.Env, d *bookings.BookingDetail, mailto string) error {
	e.WarnOnce(d.Cautions...)
	e.WarnOnce(d.Clearance.Warning(), d.Tenancy, d.UnreadableAddress, d.Fold.NotReopened(core.InstantOf(e.Time())))
	waits := d.Fold.PendingDates().Dates.Nights() > 0
	if waits {
		cli.SayCover(e, d.Turn.Cover)
	}
	return e.Answer(struct {
		Booking  string   `json:"booking"`
		State    string   `json:"state"`
		Mailto   string   `json:"mailto,omitempty"`
		Cautions []string `json:"cautions,omitempty"`
		cli.ClearanceOut
	}{d.Booking.String(), d.State.String(), mailto, d.Cautions, cli.ClearanceOf(d.Clearance)}, func(p *cli.Paper) {
		p.Printf("%s  %s: %s, from %s\n", cli.ShortID(d.Booking), d.Words(), cli.OneLine(d.RoomTitle), d.WholeStay())
		if steps := history.Steps(d); len(steps) > 0 && d.State != core.StateDraft {
			last := steps[len(steps)-1]
			p.Printf("%s %s.\n", cli.OneLine(last.Who), cli.OneLine(last.What))
		}
		if waits {
			p.Printf("These dates are not booked until the computer that manages the calendar has checked them.\n")
		}
		if mailto != "" {
			p.Printf("If the host rarely opens Settle, email them with this link:\n%s\n", mailto)
		}
	})
}

// bookSendCmd sends a draft.
type bookSendCmd struct{ bookingArg }

// Run sends it.
func (c *bookSendCmd) Run(e *cli.Env) error {
	return c.simply(e, func(id core.ID) command.Command { return bookings.RequestBooking{Booking: id} })
}

// bookAcceptCmd accepts a request.
type bookAcceptCmd struct {
	bookingArg
	ByPhone bool `help:"Record that the host accepted by phone."`
	Confirm bool `help:"Confirm the booking too. A move, or a booking that cannot be confirmed yet, stops at accepted."`
	Told    bool `help:"With --confirm, show what to tell the host and record that you have told them."`
	cli.DifferentPersonFlag
}

// Run accepts it.
func (c *bookAcceptCmd) Run(e *cli.Env) error {
	c.PassAnswer(e)
	if c.Confirm {
		return e.WithStore(func(s *sqlite.Store, _ command.Me) error { return c.book(e, s) })
	}
	if c.Told {
		return cli.UsageError{Err: errors.New("use --told with --confirm")}
	}
	return c.answerAsHost(e, func(id core.ID) command.Command {
		via := core.ViaApp
		if c.ByPhone {
			via = core.ViaPhone
		}
		return bookings.AcceptBooking{Booking: id, Via: via}
	})
}

// bookDeclineCmd declines a request.
type bookDeclineCmd struct {
	bookingArg
	cli.ReasonFlag
}

// Run declines it.
func (c *bookDeclineCmd) Run(e *cli.Env) error {
	return c.answerAsHost(e, func(id core.ID) command.Command {
		return bookings.DeclineBooking{Booking: id, Reason: c.Reason}
	})
}

// bookConfirmCmd confirms an accepted booking.
type bookConfirmCmd struct {
	bookingArg
	cli.DifferentPersonFlag
}

// Run confirms it.
func (c *bookConfirmCmd) Run(e *cli.Env) error {
	c.PassAnswer(e)
	return e.WithID(e.Booking, c.Booking, func(s *sqlite.Store, id core.ID) error {
		before, err := s.BookingDetail(e.Ctx, id)
		if err != nil {
			return err
		}
		if _, err := e.Do(s, bookings.ConfirmBooking{Booking: id}); err != nil {
			return err
		}
		after, err := s.BookingDetail(e.Ctx, id)
		if err != nil {
			return err
		}
		after.Clearance.Unapproved = before.Clearance.Unapproved // a confirmed booking no longer carries it
		e.Warned = append(e.Warned, after.Cautions...)           // they were said before confirming, in other words
		return printBooking(e, &after, "")
	})
}

// bookWithdrawCmd withdraws a request.
type bookWithdrawCmd struct{ bookingArg }

// Run withdraws it.
func (c *bookWithdrawCmd) Run(e *cli.Env) error {
	return c.simply(e, func(id core.ID) command.Command { return bookings.WithdrawBooking{Booking: id} })
}

// sideFlag is on whose side one acts.
type sideFlag struct {
	Side string `enum:"own,host,guest" default:"own" help:"Who you are acting for: host or guest. Enter own to use your own role in the booking."`
}

func (f sideFlag) side() core.Side {
	switch f.Side {
	case "host":
		return core.SideHost
	case "guest":
		return core.SideGuest
	}
	return core.SideNone
}

// bookCancelCmd ends a booking before the arrival.
type bookCancelCmd struct {
	bookingArg
	cli.ReasonFlag
	sideFlag
}

// Run cancels it.
func (c *bookCancelCmd) Run(e *cli.Env) error {
	return c.simply(e, func(id core.ID) command.Command {
		return bookings.CancelBooking{Booking: id, Side: c.side(), Reason: c.Reason}
	})
}

// bookReleaseCmd releases held nights.
type bookReleaseCmd struct{ bookingArg }

// Run releases them.
func (c *bookReleaseCmd) Run(e *cli.Env) error {
	return c.simply(e, func(id core.ID) command.Command { return bookings.ReleaseBooking{Booking: id} })
}

// nightFlag is the first night of a stay.
type nightFlag struct {
	On core.Date `year:"nearest" placeholder:"DATE" help:"The first night the guest stayed. This can be in the past. You need this unless the guest is expected tonight. In the early hours of the morning, that means last night."`
}

// bookArrivedCmd records that the guest came.
type bookArrivedCmd struct {
	bookingArg
	nightFlag
	Undo bool `help:"Undo an arrival that was recorded by mistake. The booking is confirmed again."`
}

// Run marks it.
func (c *bookArrivedCmd) Run(e *cli.Env) error {
	if c.Undo && !c.On.IsZero() {
		return cli.UsageError{Err: errors.New("--undo cannot be used with --on")}
	}
	if c.Undo {
		return c.simply(e, func(id core.ID) command.Command { return bookings.UndoArrival{Booking: id} })
	}
	return c.act(e, func(s *sqlite.Store, id core.ID) (_ command.Command, err error) {
		if c.On.IsZero() {
			c.On, err = expectedNight(e, s, id)
		}
		return bookings.MarkArrived{Booking: id, On: c.On}, err
	})
}

// expectedNight returns the night that rent counts from, if the guest is due tonight or the user agrees to it.
func expectedNight(e *cli.Env, s *sqlite.Store, id core.ID) (core.Date, error) {
	b, err := s.BookingDetail(e.Ctx, id)
	if err != nil {
		return 0, err
	}
	days, tonight := bookings.StayDaysOf(&b.Fold), guests.NightOf(core.InstantOf(e.Time()))
	first := days.Paid.From
	isDue := tonight == days.MovesIn || tonight == first && tonight+1 == days.MovesIn
	if isDue && tonight < days.Booked.To {
		return first, nil
	}
	refusal := "The guest was not expected tonight, so the arrival has not been recorded. " +
		"Add --on with their first night, such as --on " + first.String() + "."
	if e.IsAttended() && first <= tonight {
		return first, e.Confirm("Should the stay count from "+first.Long()+"?", refusal)
	}
	return 0, core.Errorf(core.Refused, "%s", refusal).On("on")
}

// bookNoShowCmd records that the guest did not come.
type bookNoShowCmd struct {
	bookingArg
	Undo bool `help:"Undo a no-show that was recorded by mistake. The booking continues if its nights are still available."`
}

// Run marks it.
func (c *bookNoShowCmd) Run(e *cli.Env) error {
	if c.Undo {
		return c.simply(e, func(id core.ID) command.Command { return bookings.UndoDeparture{Booking: id} })
	}
	return c.simply(e, func(id core.ID) command.Command { return bookings.MarkNoShow{Booking: id} })
}

// bookChangeCmd proposes or answers a change.
type bookChangeCmd struct {
	bookingArg
	Arrive core.Date  `placeholder:"DATE" help:"Propose a new first night."`
	Leave  core.Date  `placeholder:"DATE" help:"Propose a new leaving date."`
	Rent   core.Pence `placeholder:"AMOUNT" help:"Propose a new weekly rent, such as £115. It applies from the day that it is agreed. You can also enter it in pence, such as 11500."`
	Agree  bool       `help:"Accept the proposed change."`
	Refuse bool       `help:"Decline the proposed change, or withdraw a change that you proposed."`

	OwnRoom bool `help:"Accept your change too. The room must belong to the guest’s trust."`
	sideFlag
}

// Run proposes or answers it.
func (c *bookChangeCmd) Run(e *cli.Env) error {
	proposes := c.Arrive != 0 || c.Leave != 0 || c.Rent != 0
	if one := cli.Btoi(proposes) + cli.Btoi(c.Agree) + cli.Btoi(c.Refuse); one != 1 {
		return core.Errorf(core.Invalid, "Propose a change with --arrive, --leave or --rent, or answer a "+
			"proposed change with --agree or --refuse.")
	}
	return c.act(e, func(s *sqlite.Store, id core.ID) (command.Command, error) {
		d, err := s.BookingDetail(e.Ctx, id)
		dates, _ := d.Fold.Agreed()
		if c.Arrive != 0 {
			dates.From = c.Arrive
		}
		if c.Leave != 0 {
			dates.To = c.Leave
		}
		if !proposes {
			return bookings.AnswerChange{Booking: id, Agree: c.Agree, ForHost: c.side() == core.SideHost}, nil
		}
		return bookings.ProposeChange{Booking: id, Side: c.side(), Dates: dates, Week: c.Rent, OwnRoom: c.OwnRoom}, err
	})
}

// bookMessageCmd writes a message.
type bookMessageCmd struct {
	bookingArg
	Text string `arg:"" help:"The text of your message."`
}

// Run writes it.
func (c *bookMessageCmd) Run(e *cli.Env) error {
	return c.act(e, func(s *sqlite.Store, id core.ID) (command.Command, error) {
		conversation, err := s.Conversation(e.Ctx, id)
		if conversation.WithoutSettle {
			e.Warn(conversation.Advice())
		}
		return bookings.WriteLetter{About: id, Text: c.Text}, err
	})
}

// answerAsHost is [bookingArg.simply] for accepting or declining a request.
func (b *bookingArg) answerAsHost(e *cli.Env, commandFor func(core.ID) command.Command) error {
	return b.act(e, func(s *sqlite.Store, id core.ID) (command.Command, error) {
		return commandFor(id), prepareToAnswer(e, s, id)
	})
}

// prepareToAnswer leaves it to the answer to say what is wrong with the booking.
func prepareToAnswer(e *cli.Env, s *sqlite.Store, id core.ID) error {
	if booking, room, err := bookingWithRoom(e, s, id); err == nil && booking.State == core.StateRequested {
		if err := takeOverRoom(e, s, room); err != nil {
			return err
		}
		if booking, _, err = bookingWithRoom(e, s, id); err == nil && booking.AwaitsGuest {
			e.Say("The guest’s needs and any note from their lead have not reached this computer. " +
				"Read the booking after the lead’s computer has connected, or phone the lead.")
		}
	}
	return nil
}
