package bookings

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// A calendar gives each night to one booking. So a free bed is filled by requesting the rest of the stay for everyone,
// and proposing that the first booking ends on that day. The host answers both at once, and until then nothing changes.

// AddGuest asks the host to take one more guest in a booked room, until the booking ends.
type AddGuest struct {
	Booking core.ID
	Arrival core.ID
	From    core.Date // zero is the first of the remaining nights that they need
}

// Decide implements [command.Command].
func (c AddGuest) Decide(v command.View) ([]core.Draft, error) {
	r, b, err := OnSide(v, c.Booking, core.SideGuest)
	if err != nil {
		return nil, err
	}
	a, err := guests.ArrivalToChange(v, c.Arrival)
	if err != nil {
		return nil, err
	}
	first := max(b.Dates.From, core.DateOf(v.Now()))
	nights := core.Range{From: cmp.Or(c.From, max(first, a.Facts.Wanted().From)), To: b.Dates.To}
	switch {
	case !b.State.In(core.StateConfirmed, core.StateArrived):
		return nil, refuseInState(v, b, r)
	case nights.From < first || nights.Nights() <= 0:
		return nil, core.Errorf(core.Invalid, "Choose a first night during this booking (%s). It cannot be in the past.", b.Dates).On("from")
	}
	everyone := append(slices.Clone(b.Guests()), c.Arrival)
	return RequestBooking{Room: r.ID, Arrivals: everyone, Dates: nights, Instead: b.ID}.Decide(v)
}

// Undo implements [command.Undoable].
func (AddGuest) Undo(r command.Receipt) (command.Command, bool) {
	return WithdrawBooking{Booking: r.Began[0]}, true
}

// JoinWords explains such a request to its host.
const JoinWords = "We would like another guest to share the room that is already booked. If you accept, this booking " +
	"replaces the current one for these nights. If you decline, the current booking stays as it is."

// joins returns the booking whose free bed the party is asking for, or nil.
func (p *party) joins(r *core.Room, c RequestBooking) *core.Booking {
	request := core.BookingFacts{GuestOrg: p.facts.GuestOrg, People: p.facts.People, Dates: c.Dates}
	if old, ok := r.BookingByID(c.Instead); ok && old.CanBeJoinedBy(&request) {
		return old
	}
	return nil
}

// makeWay proposes that the booking ends when the request begins. One with no earlier nights is replaced whole instead.
func makeWay(v command.View, b *core.Booking, r *core.Room, request *core.BookingFacts) ([]core.Draft, error) {
	if request.Dates.From == max(b.Dates.From, b.ArrivedOn) {
		return nil, nil
	}
	if b.ArrivalOverdue(core.DateOf(v.Now())) {
		return nil, command.AttachWay(v, core.Errorf(core.Invalid, "Record the arrival of the guests who are already booked, then add the new guest."), arrivalWay(v, b))
	}
	c := ProposeChange{Dates: core.Range{From: b.Dates.From, To: request.Dates.From}, Week: b.Week}
	fact := &core.ChangeProposed{Booking: b.ID, Side: core.SideGuest, Dates: c.Dates, Week: b.UnchangedWeek(), Deadline: request.Deadline}
	return []core.Draft{{Subject: r.ID, Fact: fact}}, c.check(v, r, b, core.InstantOf(v.Now()))
}

// answerWith drafts the answer to the change that is part of a request, if there is one.
func answerWith(r *core.Room, request *core.Booking, agree bool, now core.Instant) []core.Draft {
	for _, b := range r.Bookings {
		if c, open := b.OpenChange(now); open && c.MakesWayFor(request) {
			return []core.Draft{{Subject: r.ID, Fact: &core.ChangeAnswered{Change: c.ID, Agree: agree}}}
		}
	}
	return nil
}

// offerFreeBed adds to the refusal of a booked room that it has a bed for this guest.
func (p *party) offerFreeBed(v command.View, r *core.Room, nights core.Range, refusal *core.Error) *core.Error {
	for _, b := range r.Bookings {
		if p.People == 1 && r.Facts.Bed != core.BedDouble && b.Promised() && b.Dates.From <= nights.From && nights.From < b.Dates.To {
			return command.SuggestInstead(v, refusal, command.Way{
				Label: "Ask to share the room", Do: AddGuest{Booking: b.ID, Arrival: p.Arrivals[0], From: nights.From},
				Say: "The room has space for another guest until " + b.Dates.To.Long() + ", if everyone agrees to share.",
			})
		}
	}
	return refusal
}

// endJoined drafts the end of the stay that a booking continues with one more guest. Nobody leaves, so nobody would record it.
func endJoined(r *core.Room, next *core.Booking, today core.Date) []core.Draft {
	for _, b := range r.Bookings {
		if b.State == core.StateArrived && b.Dates.To == next.Dates.From && b.Dates.To <= today && b.IsJoinedBy(&next.Facts) {
			return markDeparture(b, r.ID, MarkLeft{On: b.Dates.To}, min(b.Dates.To, b.Held.To), today, false)
		}
	}
	return nil
}
