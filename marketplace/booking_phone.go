package marketplace

import (
	"cmp"

	"settle.example/settle/internal/fit"
)

// BookByPhone records a host's answer and takes the booking as far as it can safely go. It is saved whole or not at all.
// If only confirming would be refused, or would show another host that the guest is leaving, it stops at accepted.
// If another computer keeps the calendar, this one confirms once the nights are held.
type BookByPhone struct {
	Booking ID              // a request that has been sent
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
	Drafts  []Draft
	Room    *Room    // with the request, before it is answered
	Booking *Booking // that request
	Stop    string   // why a [PhoneBook] will not confirm it; empty if it will
}

// Decide implements [Command].
func (c BookByPhone) Decide(v View) ([]Draft, error) {
	plan, err := c.Plan(v)
	if err != nil {
		return nil, err
	}
	return plan.Drafts, nil
}

// Plan decides the command, and says how far it gets.
func (c BookByPhone) Plan(v View) (plan PhonePlan, err error) {
	v = withPast(v)
	batch := newBatchView(v)
	if plan.Room, plan.Booking, err = c.request(batch); err != nil {
		return plan, err
	}
	accept := AcceptBooking{Booking: plan.Booking.ID, Via: ViaPhone}
	if plan.Room.Facts.OfOrganisation() || plan.Room.HostPerson() == v.Actor().Person { // there was nobody to phone
		accept.Via = ViaApp
	}
	switch c.Answer {
	case PhoneDecline:
		err = batch.decide(DeclineBooking{Booking: plan.Booking.ID})
	case PhoneHold:
		err = batch.decide(accept)
	default:
		plan.Stop, err = c.book(batch, plan.Room, plan.Booking, accept)
	}
	plan.Drafts = batch.drafts
	return plan, err
}

// request finds or sends the request, and makes the batch follow its room.
func (c BookByPhone) request(batch *batchView) (*Room, *Booking, error) {
	if c.Request == nil {
		r, b, err := bookingOf(batch, c.Booking)
		if err != nil {
			return nil, nil, err
		}
		return r, b, batch.follow(r.ID)
	}
	r, err := batch.Room(c.Request.Room)
	if err != nil {
		return nil, nil, err
	}
	placement := Placement{Room: r, Nights: c.Request.Dates}
	if err := placement.refuse(batch, fit.Past); err != nil { // a request would count those nights as slept
		return nil, nil, err
	}
	if err := batch.follow(r.ID); err != nil {
		return nil, nil, err
	}
	request, id := *c.Request, cmp.Or(c.Request.Booking, SubjectOf(batch.Next(0)))
	request.ShortNotice = true
	if err := batch.decide(request); err != nil {
		return nil, nil, err
	}
	// Without this, it would look like an imported stay, whose host need not hear if it was added by mistake.
	asked := NoticeKey{Person: r.HostPerson(), Kind: TaskAnswerRequest, About: id}
	batch.take([]Draft{{Fact: &NoticeGiven{Key: asked, Outcome: NoticePhoned}}})
	return bookingOf(batch, id)
}

// book accepts, and then confirms unless it returns a reason to stop.
func (c BookByPhone) book(batch *batchView, r *Room, b *Booking, accept AcceptBooking) (stop string, err error) {
	if stop, err = c.reasonToStop(batch, r, b); err != nil {
		return "", err
	}
	waits := !r.keptBy(batch.Actor().Device)
	if waits && stop == "" { // before the consent, so that the keeper has it when it answers
		if err := r.confirmOnceHeld(batch, b); err != nil {
			return "", err
		}
	}
	if err := batch.decide(accept); err != nil {
		return "", err
	}
	if waits || stop != "" {
		return stop, nil
	}
	return wordsOfRefusal(batch.decide(ConfirmBooking{Booking: b.ID}))
}

func (c BookByPhone) reasonToStop(v View, r *Room, b *Booking) (string, error) {
	if _, leads := r.Sides(v.System(), b, v.Actor(), DateOf(v.Now())); !leads {
		return "A lead at " + OrgLabel(b.Facts.GuestOrg) + " needs to confirm the booking.", nil
	}
	old, err := c.replaces(v, b)
	if err != nil {
		return "", err
	}
	if old != nil && old.promised() {
		button := "View tasks"
		if old.isDueToMove(b, DateOf(v.Now())) {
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
	return wordsOfRefusal(r.placing(b, b.Dates).refuse(v, fit.MovingIn|fit.Confirming))
}

// replaces returns the booking that the guest would leave, or nil. A batch cannot read its own [MovePlanned].
func (c BookByPhone) replaces(v View, b *Booking) (*Booking, error) {
	if c.Request == nil || c.Request.Instead.IsZero() {
		return b.requestedInsteadOf(v)
	}
	_, old, err := bookingOf(v, c.Request.Instead)
	return old, err
}

// wordsOfRefusal passes on any other error.
func wordsOfRefusal(err error) (string, error) {
	if err != nil && isRefusal(err) {
		return Sentence(err), nil
	}
	return "", err
}
