package marketplace

import (
	"cmp"
	"slices"
)

// A calendar gives each night to one booking. So a free bed is filled by requesting the rest of the stay for everyone,
// and proposing that the first booking ends on that day. The host answers both at once, and until then nothing changes.

// AddGuest asks the host to take one more guest in a booked room, until the booking ends.
type AddGuest struct {
	Booking ID
	Arrival ID
	From    Date // zero is the first of the remaining nights that they need
}

// Decide implements [Command].
func (c AddGuest) Decide(v View) ([]Draft, error) {
	r, b, err := onSide(v, c.Booking, SideGuest)
	if err != nil {
		return nil, err
	}
	a, err := arrivalToChange(v, c.Arrival)
	if err != nil {
		return nil, err
	}
	first := max(b.Dates.From, DateOf(v.Now()))
	nights := Range{cmp.Or(c.From, max(first, a.Facts.Wanted().From)), b.Dates.To}
	switch {
	case !b.State.In(StateConfirmed, StateArrived):
		return nil, b.refuse(v, r)
	case nights.From < first || nights.Nights() <= 0:
		return nil, Errorf(Invalid, "Choose a first night during this booking (%s). It cannot be in the past.", b.Dates).On("from")
	}
	everyone := append(slices.Clone(b.Guests()), c.Arrival)
	return RequestBooking{Room: r.ID, Arrivals: everyone, Dates: nights, Instead: b.ID}.Decide(v)
}

// Undo implements [Undoable].
func (AddGuest) Undo(r Receipt) (Command, bool) { return WithdrawBooking{Booking: r.Began[0]}, true }

// JoinWords explains such a request to its host.
const JoinWords = "We would like another guest to share the room that is already booked. If you accept, this booking " +
	"replaces the current one for these nights. If you decline, the current booking stays as it is."

// isJoinedBy reports whether a request in the same room is for the booking's guests and someone else.
func (b *Booking) isJoinedBy(request *BookingFacts) bool {
	if len(request.People) < 2 || b.Facts.GuestOrg != request.GuestOrg || request.Dates.From < b.Dates.From || request.Dates.From > b.Dates.To {
		return false
	}
	guests := b.Guests()
	return len(request.People) > len(guests) &&
		!slices.ContainsFunc(guests, func(id ID) bool { return !slices.Contains(request.People, id) })
}

// AddsGuest reports whether a booking is a request to fill a free bed in one of the room's stays.
func (r *Room) AddsGuest(booking ID) bool {
	request, ok := r.BookingByID(booking)
	return ok && slices.ContainsFunc(r.Bookings, func(b *Booking) bool { return b.canBeJoinedBy(&request.Facts) })
}

func (b *Booking) canBeJoinedBy(request *BookingFacts) bool {
	return b.State.In(StateConfirmed, StateArrived) && b.Dates.To == request.Dates.To && b.isJoinedBy(request)
}

// joins returns the booking whose free bed the party is asking for, or nil.
func (p *party) joins(r *Room, c RequestBooking) *Booking {
	request := BookingFacts{GuestOrg: p.facts.GuestOrg, People: p.facts.People, Dates: c.Dates}
	if old, ok := r.BookingByID(c.Instead); ok && old.canBeJoinedBy(&request) {
		return old
	}
	return nil
}

// makeWay proposes that the booking ends when the request begins. One with no earlier nights is replaced whole instead.
func (b *Booking) makeWay(v View, r *Room, request *BookingFacts) ([]Draft, error) {
	if request.Dates.From == max(b.Dates.From, b.ArrivedOn) {
		return nil, nil
	}
	if b.ArrivalOverdue(DateOf(v.Now())) {
		return nil, Errorf(Invalid, "Record the arrival of the guests who are already booked, then add the new guest.").
			Offering(v, b.arrivalWay(v))
	}
	c := ProposeChange{Dates: Range{b.Dates.From, request.Dates.From}, Week: b.Week}
	fact := &ChangeProposed{Booking: b.ID, Side: SideGuest, Dates: c.Dates, Week: b.unchangedWeek(), Deadline: request.Deadline}
	return []Draft{{Subject: r.ID, Fact: fact}}, c.check(v, r, b, InstantOf(v.Now()))
}

// RequestBehind returns the request to add a guest that a change is part of, or nil. Such a change has no answer of its own.
func (r *Room) RequestBehind(c *BookingChange) *Booking {
	if i := slices.IndexFunc(r.Bookings, c.makesWayFor); i >= 0 {
		return r.Bookings[i]
	}
	return nil
}

// answerWith drafts the answer to the change that is part of a request, if there is one.
func (r *Room) answerWith(request *Booking, agree bool, now Instant) []Draft {
	for _, b := range r.Bookings {
		if c, open := b.OpenChange(now); open && c.makesWayFor(request) {
			return []Draft{{Subject: r.ID, Fact: &ChangeAnswered{Change: c.ID, Agree: agree}}}
		}
	}
	return nil
}

// offerFreeBed adds to the refusal of a booked room that it has a bed for this guest.
func (p *party) offerFreeBed(v View, r *Room, nights Range, refusal *Error) *Error {
	for _, b := range r.Bookings {
		if p.People == 1 && r.Facts.Bed != BedDouble && b.promised() && b.Dates.From <= nights.From && nights.From < b.Dates.To {
			return refusal.Instead(v, Way{
				Label: "Ask to share the room", Do: AddGuest{Booking: b.ID, Arrival: p.Arrivals[0], From: nights.From},
				Say: "The room has space for another guest until " + b.Dates.To.Long() + ", if everyone agrees to share.",
			})
		}
	}
	return refusal
}

// endJoined drafts the end of the stay that a booking continues with one more guest. Nobody leaves, so nobody would record it.
func (r *Room) endJoined(next *Booking, today Date) []Draft {
	for _, b := range r.Bookings {
		if b.State == StateArrived && b.Dates.To == next.Dates.From && b.Dates.To <= today && b.isJoinedBy(&next.Facts) {
			return b.markDeparture(r.ID, MarkLeft{On: b.Dates.To}, min(b.Dates.To, b.Held.To), today, false)
		}
	}
	return nil
}
