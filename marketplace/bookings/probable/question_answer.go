package probable

import (
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
)

// Answer is what someone said to a question. With neither Came nor No, they do not know.
type Answer struct {
	Question
	Came core.Date // the first night
	Left core.Date // see [Question.NeedsLeavingDate]
	No   bool
}

// AnswerPlan is what to save, in order. Each part has to see the one before, so they cannot share a batch.
type AnswerPlan struct {
	First   []command.Command // the arrivals, which are true even if the command is then refused
	Instead command.Command   // replaces the command, if it is not nil
	Dropped bool              // the command must not run
	Last    []command.Command // once the command has succeeded
}

// PlanAnswers applies answers to a command. It refuses an answer that contradicts the command.
func PlanAnswers(cmd command.Command, answers []Answer) (AnswerPlan, error) {
	var p AnswerPlan
	_, isBatch := cmd.(command.Batch) // it reports its own refusals
	for _, a := range answers {
		switch {
		case !a.Came.IsZero():
			if err := p.movedIn(cmd, a); err != nil {
				return AnswerPlan{}, err
			}
		case a.effect == blocked:
			if !isBatch {
				return AnswerPlan{}, a.refusal
			}
		case !a.No || !a.forLead:
		case a.isShared && a.effect != cancelling && a.effect != moving && a.effect != postponing: // the others may have come
		default:
			p.Last = append(p.Last, Never{Booking: a.Booking, Cancel: a.effect == replacing && !a.keeps})
		}
	}
	return p, nil
}

func (p *AnswerPlan) movedIn(cmd command.Command, a Answer) error {
	if a.effect == postponing {
		return core.Errorf(core.Invalid, "You cannot change the first night if the guest has moved in. Only change the leaving date.")
	}
	if a.NeedsLeavingDate() && a.Left < a.Came {
		return core.Errorf(core.Invalid, "The leaving date cannot be before the first night (%s).", a.Came.Long())
	}
	p.First = append(p.First, bookings.MarkArrived{Booking: a.Booking, On: a.Came})
	switch c := cmd.(type) {
	case bookings.CancelBooking:
		p.Dropped = true
		p.First = append(p.First, insteadOfCancelling(c, a.forHost)...)
	case arrivals.CloseArrival:
		if c.Reason == core.ReasonArrivalCancelled && !a.isShared {
			return core.Errorf(core.Invalid, "The reason cannot be “%s” if the guest has moved in. Select another reason.", c.Reason.Label())
		}
	case bookings.MoveBooking:
		c.On = a.Left
		p.Instead = c
	case bookings.RemoveGuest:
		c.On = a.Left
		p.Instead = c
	}
	return nil
}

// insteadOfCancelling passes on the bad news that a cancellation would have carried.
func insteadOfCancelling(c bookings.CancelBooking, byHost bool) []command.Command {
	switch {
	case c.Reason == core.ReasonSafety:
		return []command.Command{safety.Report{
			Booking: c.Booking, AboutGuest: c.Side == core.SideHost, Kind: safety.KindSafety,
			Text: "A safety concern was given as the reason for ending this stay. The guest may still be living there.",
		}}
	case !byHost:
		return nil
	}
	text := "This stay needs to end early."
	if c.Reason != 0 {
		text += " Reason: " + c.Reason.Label() + "."
	}
	return []command.Command{bookings.WriteLetter{About: c.Booking, Text: text}}
}

// Stayed records the nights that a guest slept under a booking that has ended without an arrival.
type Stayed struct {
	Booking core.ID
	Nights  core.Range
}

// Decide implements [command.Command].
func (c Stayed) Decide(v command.View) ([]core.Draft, error) {
	_, b, err := bookingOf(v, c.Booking)
	if err != nil {
		return nil, err
	}
	if !c.Nights.Valid() {
		return nil, core.Errorf(core.Invalid, "Enter the first night, and a leaving date that is after it.").On("on")
	}
	arrival, err := bookings.MarkArrived{Booking: b.ID, On: c.Nights.From}.Decide(v)
	if err != nil {
		return nil, err
	}
	switch {
	case !b.ArrivedOn.IsZero():
		return nil, errRecorded(b)
	case b.StateAt(core.InstantOf(v.Now())).Open():
		return nil, core.Errorf(core.Refused, "This booking has not ended. Record the arrival, then the departure once the guest has left.")
	}
	departure, err := bookings.MarkLeft{Booking: b.ID, On: c.Nights.To}.Decide(arrived{v, c.Nights.From})
	if err != nil {
		return nil, err
	}
	return append(arrival, departure...), nil
}

func errRecorded(b *core.Booking) error {
	return core.Errorf(core.Refused, "The guest is already recorded as arriving on %s. If that is wrong, correct the booking.",
		b.ArrivedOn.Long())
}

// arrived shows a booking with an arrival that is not saved yet.
type arrived struct {
	command.View
	on core.Date
}

func (v arrived) Unwrap() command.View { return v.View }

func (v arrived) RoomOfBooking(id core.ID) (*core.Room, error) {
	saved, b, err := bookingOf(v.View, id)
	if err != nil {
		return nil, err
	}
	begun := *b
	begun.ArrivedOn = v.on
	return saved.WithBookings(func(other *core.Booking) *core.Booking {
		if other == b {
			return &begun
		}
		return other
	}), nil
}

// Never records that a guest slept none of a booking's uncounted nights. It changes no figure.
type Never struct {
	Booking core.ID
	Cancel  bool // also cancels the booking, because the guest has another room
}

// Decide implements [command.Command].
func (c Never) Decide(v command.View) ([]core.Draft, error) {
	room, b, err := bookingOf(v, c.Booking)
	if err != nil {
		return nil, err
	}
	today := core.DateOf(v.Now())
	if _, leads := room.Sides(v.System(), b, v.Actor(), today); !leads {
		return nil, core.Errorf(core.NotAllowed, "Only the guest’s lead or a coordinator can record this. Send them a message from the booking.")
	}
	if !b.ArrivedOn.IsZero() && postponed(b, 0).Nights() <= 0 {
		return nil, errRecorded(b)
	}
	drafts := []core.Draft{{Fact: &core.NotMovedIn{Org: b.Facts.GuestOrg, Booking: b.ID}}}
	if !c.Cancel {
		return drafts, nil
	}
	cancellation, err := bookings.CancelBooking{Booking: b.ID, Side: core.SideGuest}.Decide(v)
	if err != nil {
		return nil, err
	}
	return append(cancellation, drafts...), nil
}
