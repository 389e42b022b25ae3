package bookings

import (
	"slices"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// DraftBooking prepares a request without sending it. It reserves nothing.
type DraftBooking struct {
	Room     core.ID
	Arrivals []core.ID // the first leads the party
	Dates    core.Range
	Note     string // for the host
}

// Decide implements [command.Command].
func (c DraftBooking) Decide(v command.View) ([]core.Draft, error) {
	r, err := v.Room(c.Room)
	if err != nil {
		return nil, err
	}
	p, err := newParty(v, c.Arrivals)
	if err != nil {
		return nil, err
	}
	if err := rooms.CheckDates(c.Dates); err != nil {
		return nil, err
	}
	if err := p.refuseTraceable(v, c.Dates); err != nil { // a draft names the room too
		return nil, err
	}
	if r.Week == 0 {
		return nil, core.Errorf(core.Refused, "You cannot request this room because it has no rent yet. Ask the host to set the rent.")
	}
	d, err := p.draft(v, r, c.Dates, c.Note)
	if err != nil {
		return nil, err
	}
	d.Fact = &core.BookingDrafted{Facts: p.facts}
	return []core.Draft{d}, nil
}

// RequestBooking asks the host for a room, for the given arrivals and dates or for those of a draft. Past nights cannot
// be requested, so they are noted as slept. They only become a stay of their own if they had another rent.
type RequestBooking struct {
	Room     core.ID
	Arrivals []core.ID
	Dates    core.Range
	Note     string
	Booking  core.ID // a draft to send; the fields above may then be empty
	Instead  core.ID // the booking that this one replaces; they may overlap

	PastWeek core.Pence // the rent of past nights, as in [NoteStay]

	ShortNotice bool // the host has agreed to less notice than the listing asks for

	Told RecordNotices // the call in which the host has just heard that the last guest left early
}

// Decide implements [command.Command].
func (c RequestBooking) Decide(v command.View) ([]core.Draft, error) {
	if err := c.askIfBegun(v); err != nil {
		return nil, err
	}
	drafts, err := c.decide(v, rooms.TooSoon.If(c.ShortNotice))
	if err != nil {
		return nil, err
	}
	told, err := c.Told.Decide(v)
	if err != nil {
		return nil, err
	}
	return WithTerms(v, append(drafts, told...), c.Instead)
}

// decide leaves it to the caller to add the guests' terms.
func (c RequestBooking) decide(v command.View, waived rooms.Findings) ([]core.Draft, error) {
	r, err := c.fill(v)
	if err != nil {
		return nil, err
	}
	over, ahead := c.split(core.DateOf(v.Now()))
	if over.Nights() > 0 && ahead.Nights() <= 0 {
		return NoteStay{Room: r.ID, Arrivals: c.Arrivals, Nights: over, Note: c.Note, Week: c.PastWeek}.DecideWithoutTerms(v)
	}
	p, err := newParty(v, c.Arrivals)
	if err != nil {
		return nil, err
	}
	if err := rooms.CheckDates(c.Dates); err != nil {
		return nil, err
	}
	c.Dates, p.waived = ahead, waived|(rooms.WaivableFindings|rooms.Untold).If(over.Nights() > 0)
	drafts, err := p.request(v, r, c) // it goes first, because callers use the first id
	if err != nil || over.Nights() == 0 {
		return drafts, err
	}
	past, err := p.note(v, r, over, c.PastWeek, c.Note)
	if err != nil {
		return nil, err
	}
	if asked := &drafts[0].Fact.(*core.BookingRequested).Facts; asked.Week == p.facts.Week {
		past, asked.Deadline = movedIn(r.ID, core.SubjectOf(v.Next(0)), over.From), command.AnswerBy(core.InstantOf(v.Now()), ahead.To)
	}
	shortened, err := p.takeOverImported(v, over)
	if err != nil {
		return nil, err
	}
	return slices.Concat(drafts, shortened, []core.Draft{past}), nil
}

// fill fills empty fields from the draft and returns the room.
func (c *RequestBooking) fill(v command.View) (*core.Room, error) {
	if c.Booking.IsZero() {
		return v.Room(c.Room)
	}
	r, b, err := BookingOf(v, c.Booking)
	if err != nil {
		return nil, err
	}
	if b.State != core.StateDraft {
		return nil, core.Errorf(core.Refused, "This request has already been sent. Its status is “%s”.", core.LowerFirst(b.StateAt(core.InstantOf(v.Now())).Label()))
	}
	if len(c.Arrivals) == 0 {
		c.Arrivals = b.Facts.People
	}
	if c.Dates == (core.Range{}) {
		c.Dates = b.Facts.Dates
	}
	if c.Note == "" {
		opened, err := v.Opened(b.Began)
		if err != nil {
			return nil, err
		}
		c.Note = opened[core.FieldNote]
	}
	return r, nil
}

// Undo implements [command.Undoable].
func (c DraftBooking) Undo(r command.Receipt) (command.Command, bool) {
	return WithdrawBooking{Booking: r.Began[0]}, true
}

// Undo implements [command.Undoable].
func (c RequestBooking) Undo(r command.Receipt) (command.Command, bool) {
	if !c.Booking.IsZero() {
		return WithdrawBooking{Booking: c.Booking}, true
	}
	return WithdrawBooking{Booking: r.Began[0]}, true
}
