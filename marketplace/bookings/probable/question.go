package probable

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// Changing or ending a booking could lose the nights of a stay whose arrival nobody recorded. Before such a command, the
// window asks the [Questions] and settlectl prints their warnings. If nobody answers, the nights are [Uncounted], and the
// guest's lead has a task until they record that the guest [Stayed] or [Never] did.

// effect is what a command does to a stay that may have begun.
type effect int

const (
	blocked    effect = iota // the command is refused until the arrival is recorded
	postponing               // it moves the first night
	cancelling
	closing   // the guest's record
	moving    // it says that the guest has gone to another room
	removing  // one guest from a shared booking
	replacing // it confirms another room, and leaves this booking as it is
)

// Question asks whether the guests of a booking moved in.
type Question struct {
	Uncounted
	Guests, Room string
	Host         string // empty if there is none, or they are the one who is asked
	AsAgreed     string // see [bookings.FirstNight.AsAgreed]

	effect  effect
	forLead bool  // a host's "no" is not recorded, so the lead still checks
	forHost bool  // who may also be a lead
	keeps   bool  // the command must leave this booking as it is
	refusal error // of a blocked command
}

// RaisesQuestions reports whether a command can raise a question, without reading the store.
func RaisesQuestions(cmd command.Command) bool {
	switch c := cmd.(type) {
	case command.Batch:
		return slices.ContainsFunc(c.Commands, RaisesQuestions)
	case bookings.CancelBooking, bookings.MoveBooking, bookings.ProposeChange, bookings.CorrectBooking,
		bookings.ConfirmBooking, bookings.BookOwnRoom, bookings.AddGuest, bookings.RemoveGuest,
		arrivals.CloseArrival, arrivals.RecordLeaving:
		return true
	}
	return false
}

// ViewSource is a store.
type ViewSource interface {
	WithView(ctx context.Context, read func(command.View) error) error
}

// Questions returns what to ask before a command. There is nothing if it would be refused for another reason.
func Questions(ctx context.Context, source ViewSource, cmd command.Command) ([]Question, error) {
	if !RaisesQuestions(cmd) {
		return nil, nil
	}
	var f finder
	err := source.WithView(ctx, func(v command.View) error {
		f = finder{view: v, today: core.DateOf(v.Now())}
		return f.examine(cmd)
	})
	return f.found, err
}

// finder reads what a command would write, so that it need not repeat the command's rules.
type finder struct {
	view  command.View
	today core.Date
	found []Question
}

func (f *finder) examine(cmd command.Command) error {
	if !RaisesQuestions(cmd) {
		return nil
	}
	if batch, ok := cmd.(command.Batch); ok {
		for _, each := range batch.Commands {
			if err := f.examine(each); err != nil {
				return err
			}
		}
		return nil
	}
	drafts, err := cmd.Decide(f.view)
	if refusal, refused := errors.AsType[*core.Error](err); refused {
		return f.examineRefusal(refusal)
	}
	if err != nil {
		return err
	}
	for _, d := range drafts {
		if err := f.examineFact(cmd, d.Fact); err != nil {
			return err
		}
	}
	return nil
}

func (f *finder) examineRefusal(refusal *core.Error) error {
	way := command.WayIn(refusal)
	if way == nil {
		return nil
	}
	if arrival, ok := way.Do.(bookings.MarkArrived); ok {
		return f.ask(arrival.Booking, Question{effect: blocked, refusal: refusal})
	}
	return nil
}

func (f *finder) examineFact(cmd command.Command, fact core.Fact) error {
	switch fact := fact.(type) {
	case *core.BookingCancelled:
		if fact.Reason != core.ReasonAddedByMistake {
			return f.ask(fact.Booking, Question{effect: unlessClosing(cmd, cancelling)})
		}
	case *core.BookingMovedTo:
		return f.ask(fact.Booking, Question{effect: moving})
	case *core.GuestLeft:
		return f.ask(fact.Booking, Question{effect: unlessClosing(cmd, removing)})
	case *core.ChangeProposed:
		if fact.Dates.From >= f.today {
			return f.ask(fact.Booking, Question{effect: postponing})
		}
	case *core.BookingRequested:
		if _, confirms := cmd.(bookings.BookOwnRoom); confirms {
			return f.askAboutOtherRooms(fact.Facts.People, fact.Facts.Dates, bookings.ConfirmBooking{})
		}
	case *core.BookingConfirmed:
		if confirm, isSaved := cmd.(bookings.ConfirmBooking); isSaved {
			_, b, err := bookingOf(f.view, fact.Booking)
			if err != nil {
				return err
			}
			return f.askAboutOtherRooms(b.Guests(), b.Dates, confirm)
		}
	}
	return nil
}

func unlessClosing(cmd command.Command, otherwise effect) effect {
	switch cmd.(type) {
	case arrivals.CloseArrival, arrivals.RecordLeaving:
		return closing
	}
	return otherwise
}

func (f *finder) askAboutOtherRooms(guests []core.ID, nights core.Range, c bookings.ConfirmBooking) error {
	for _, guest := range guests {
		other, err := f.view.BookedElsewhere(guest, nights, c.Booking)
		if err != nil {
			return err
		}
		if other.IsZero() {
			continue
		}
		if err := f.ask(other, Question{effect: replacing, keeps: c.KeepOthers}); err != nil {
			return err
		}
	}
	return nil
}

// ask completes a question and adds it, if the booking's arrival is overdue and the actor may record it.
func (f *finder) ask(booking core.ID, q Question) error {
	room, b, err := bookingOf(f.view, booking)
	if err != nil {
		return err
	}
	hosts, leads := room.Sides(f.view.System(), b, f.view.Actor(), f.today)
	asked := slices.ContainsFunc(f.found, func(other Question) bool { return other.Booking == booking })
	if asked || !b.ArrivalOverdue(f.today) || !hosts && !leads {
		return nil
	}
	clearance, err := command.RoomClearance(f.view, room)
	if err != nil || q.keeps && clearance.Stopped { // its host must see nothing until the guest is out
		return err
	}
	past := core.Range{From: b.Dates.From, To: min(b.Dates.To, f.today)}
	nights := past
	if room.HostPerson() != f.view.Actor().Person { // a host may be kept from the guest's new plans
		nights.From = max(past.From, earliestNight(f.view, b))
	}
	if nights.Nights() <= 0 {
		if q.effect != blocked {
			return nil
		}
		nights = past
	}
	names, err := f.view.Index().GuestNames(b)
	if err != nil {
		return err
	}
	words, err := room.Words(f.view.Text)
	if err != nil {
		return err
	}
	q.Uncounted, q.forLead = uncounted(b, nights), leads
	q.forHost = !leads || room.HostPerson() == f.view.Actor().Person
	if first := bookings.FirstNightOf(f.view, b); !q.forHost && first.On == nights.From {
		q.AsAgreed = first.AsAgreed()
	}
	q.Guests, q.Room = cmp.Or(plural.And(names), "the guest"), "this room"
	if title := words[core.FieldTitle]; title != "" {
		q.Room = "“" + title + "”"
	}
	if host := f.view.System().Persons[room.HostPerson()]; host != nil && !q.forHost { // rooms often have the same title
		name, err := f.view.Text(host.Name)
		if err != nil {
			return err
		}
		q.Host = name[core.FieldName]
	}
	f.found = append(f.found, q)
	return nil
}

// earliestNight returns the first night that can count. Kept nights only do once the guest has had the chance to come.
func earliestNight(v command.View, b *core.Booking) core.Date {
	first, landed := bookings.FirstNightOf(v, b), guests.NightOf(bookings.FirstLanding(v, b))
	if first.BeforeWork || first.Kept && landed < cmp.Or(b.EndedAt, core.InstantOf(v.Now())).Date() {
		return min(first.On, landed)
	}
	return landed
}

func bookingOf(v command.View, id core.ID) (*core.Room, *core.Booking, error) {
	room, err := v.RoomOfBooking(id)
	if err != nil {
		return nil, nil, err
	}
	b, ok := room.BookingByID(id)
	if !ok {
		return nil, nil, core.Errorf(core.NotFound, "Settle cannot find this booking. Check the list of bookings.")
	}
	return room, b, nil
}

// Words is the question itself.
func (q Question) Words() string {
	if q.Host == "" {
		return "Did " + q.Guests + " move in to " + q.Room + "?"
	}
	return "Did " + q.Guests + " move in with " + q.Host + "?"
}

// NeedsLeavingDate reports whether the command itself says that a guest has gone.
func (q Question) NeedsLeavingDate() bool { return q.effect == moving || q.effect == removing }

// CanWait reports whether the command can go ahead without an answer.
func (q Question) CanWait() bool { return q.effect != blocked && q.forLead }

// IfYes says what follows from "yes", besides counting the nights. It may be empty.
func (q Question) IfYes() string {
	switch q.effect {
	case cancelling:
		if q.forHost {
			return "A stay that has begun cannot be cancelled. Settle will record the arrival, and tell their lead that it needs to end."
		}
		return "A stay that has begun cannot be cancelled, so Settle will record the arrival. You then need to record when they leave."
	case closing:
		return "The stay and its rent will continue until you record the departure."
	case replacing:
		return "That host will not be told about the new room. Record the move once the guest has left safely."
	}
	return ""
}

// IfNo is IfYes for "no".
func (q Question) IfNo() string {
	if q.effect == replacing && !q.isShared && !q.keeps {
		return "That booking will be cancelled, and its host will see this."
	}
	return ""
}

// Warning is for someone who has run the command without being asked.
func (q Question) Warning() string {
	unknown := "Nobody has recorded whether " + q.Guests + " moved in to " + q.Room + ". "
	switch {
	case q.effect == blocked: // its refusal says why
		return ""
	case q.effect == replacing:
		return unknown + q.Stake() + " That booking has not been cancelled, and its host has not been told."
	case q.effect == removing, q.effect == closing && q.isShared:
		return unknown + "This guest now counts as never having stayed. If they did stay, record the arrival, then the date they left."
	case q.effect == postponing:
		return unknown + q.Stake() + " Their lead will have a task to check once the dates have changed."
	}
	return unknown + q.Stake() + " Their lead has a task to check."
}
