package bookings

import (
	"cmp"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// BookByPhone records a host's answer and takes the booking as far as it can safely go. It is saved whole or not at all.
// If only confirming would be refused, or would show another host that the guest is leaving, it stops at accepted.
// If another computer keeps the calendar, this one confirms once the nights are held.
type BookByPhone struct {
	Booking core.ID         // a request that has been sent
	Request *RequestBooking // or else one to send first; the host's answer waives the room's notice
	Answer  PhoneAnswer
}

// PhoneAnswer is how a call to a host ended.
type PhoneAnswer uint8

// The answers.
const (
	PhoneBook    PhoneAnswer = iota
	PhoneHold                // yes, but the lead will confirm later
	PhoneDecline             // no
)

// PhonePlan is what a [BookByPhone] would do.
type PhonePlan struct {
	Drafts  []core.Draft
	Room    *core.Room    // with the request, before it is answered
	Booking *core.Booking // that request
	Stop    string        // why a [PhoneBook] will not confirm it; empty if it will
}

// Decide implements [command.Command].
func (c BookByPhone) Decide(v command.View) ([]core.Draft, error) {
	plan, err := c.Plan(v)
	if err != nil {
		return nil, err
	}
	return plan.Drafts, nil
}

// Plan decides the command, and says how far it gets.
func (c BookByPhone) Plan(v command.View) (plan PhonePlan, err error) {
	v = command.WithPast(v)
	batch := command.NewBatchView(v)
	if plan.Room, plan.Booking, err = c.request(batch); err != nil {
		return plan, err
	}
	accept := AcceptBooking{Booking: plan.Booking.ID, Via: core.ViaPhone}
	if plan.Room.Facts.OfOrganisation() || plan.Room.HostPerson() == v.Actor().Person { // there was nobody to phone
		accept.Via = core.ViaApp
	}
	switch c.Answer {
	case PhoneDecline:
		err = batch.Decide(DeclineBooking{Booking: plan.Booking.ID})
	case PhoneHold:
		err = batch.Decide(accept)
	default:
		plan.Stop, err = c.book(batch, plan.Room, plan.Booking, accept)
	}
	plan.Drafts = batch.Drafts
	return plan, err
}

// request finds or sends the request, and makes the batch follow its room.
func (c BookByPhone) request(batch *command.BatchView) (*core.Room, *core.Booking, error) {
	if c.Request == nil {
		r, b, err := BookingOf(batch, c.Booking)
		if err != nil {
			return nil, nil, err
		}
		return r, b, batch.Follow(r.ID)
	}
	r, err := batch.Room(c.Request.Room)
	if err != nil {
		return nil, nil, err
	}
	placement := Placement{Room: r, Nights: c.Request.Dates}
	if err := placement.refuse(batch, rooms.FirstNightPast); err != nil { // a request would count those nights as slept
		return nil, nil, err
	}
	if err := batch.Follow(r.ID); err != nil {
		return nil, nil, err
	}
	request, id := *c.Request, cmp.Or(c.Request.Booking, core.SubjectOf(batch.Next(0)))
	request.ShortNotice = true
	if err := batch.Decide(request); err != nil {
		return nil, nil, err
	}
	// Without this, it would look like an imported stay, whose host need not hear if it was added by mistake.
	asked := core.NoticeKey{Person: r.HostPerson(), Kind: command.TaskAnswerRequest, About: id}
	batch.Take([]core.Draft{{Fact: &core.NoticeGiven{Key: asked, Outcome: core.NoticePhoned}}})
	return BookingOf(batch, id)
}

// book accepts, and then confirms unless it returns a reason to stop.
func (c BookByPhone) book(batch *command.BatchView, r *core.Room, b *core.Booking, accept AcceptBooking) (stop string, err error) {
	if stop, err = c.reasonToStop(batch, r, b); err != nil {
		return "", err
	}
	waits := !rooms.KeptBy(r, batch.Actor().Device)
	if waits && stop == "" { // before the consent, so that the keeper has it when it answers
		if err := confirmOnceHeld(r, batch, b); err != nil {
			return "", err
		}
	}
	if err := batch.Decide(accept); err != nil {
		return "", err
	}
	if waits || stop != "" {
		return stop, nil
	}
	return wordsOfRefusal(batch.Decide(ConfirmBooking{Booking: b.ID}))
}

func (c BookByPhone) reasonToStop(v command.View, r *core.Room, b *core.Booking) (string, error) {
	if _, leads := r.Sides(v.System(), b, v.Actor(), core.DateOf(v.Now())); !leads {
		return "A lead at " + command.OrgLabel(b.Facts.GuestOrg) + " needs to confirm the booking.", nil
	}
	old, err := c.replaces(v, b)
	if err != nil {
		return "", err
	}
	if old != nil && old.Promised() {
		button := "View tasks"
		if isDueToMove(old, b, core.DateOf(v.Now())) {
			button = "Move guest"
		}
		return "This is a move, and the first host will see it. Select “" + button + "” on the new booking when it is safe to tell them.", nil
	}
	for _, guest := range b.Guests() {
		other, err := v.BookedElsewhere(guest, b.Dates, b.ID)
		if err != nil {
			return "", err
		}
		if !other.IsZero() {
			return "The guest has another booking for these nights, and its host will see if it ends. Check that booking before you confirm.", nil
		}
	}
	return wordsOfRefusal(Placing(r, b, b.Dates).refuse(v, rooms.WhenMovingIn|rooms.WhenConfirming))
}

// replaces returns the booking that the guest would leave, or nil. A batch cannot read its own [core.MovePlanned].
func (c BookByPhone) replaces(v command.View, b *core.Booking) (*core.Booking, error) {
	if c.Request == nil || c.Request.Instead.IsZero() {
		return requestedInsteadOf(v, b)
	}
	_, old, err := BookingOf(v, c.Request.Instead)
	return old, err
}

// wordsOfRefusal passes on any other error.
func wordsOfRefusal(err error) (string, error) {
	if err != nil && command.IsRefusal(err) {
		return core.Sentence(err), nil
	}
	return "", err
}
