package bookings

import (
	"cmp"
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// A stay that has begun is one booking. It asks for the nights from today, and a note gives its true first night.

// livingThere would stop a booking, but not a guest who has moved in. Only a recorded guest gets help to move.
const livingThere = rooms.Stopped | rooms.Barred | rooms.NotLive | rooms.HostLeft | rooms.TooLong

// BookCurrentStay books a room that its guests have already moved into, as an import does. The host is only asked if
// the user cannot answer for them. A stay that has ended is noted instead.
type BookCurrentStay struct {
	Room     core.ID
	Arrivals []core.ID
	Nights   core.Range
	Week     core.Pence // zero is the rent that was listed on the first night

	LivesThere bool // the lead's answer, if the room could not be booked for a new guest
}

// Decide implements [command.Command].
func (c BookCurrentStay) Decide(v command.View) ([]core.Draft, error) {
	v = command.WithPast(v)
	switch today := core.DateOf(v.Now()); {
	case c.Nights.To <= today:
		return NoteStay{Room: c.Room, Arrivals: c.Arrivals, Nights: c.Nights, Week: c.Week}.Decide(v)
	case c.Nights.From >= today:
		return nil, core.Errorf(core.Invalid, "This stay has not begun. Enter an earlier first night, or request the room.").On("dates")
	}
	r, err := v.Room(c.Room)
	if err != nil {
		return nil, err
	}
	if err := c.ask(v, r); err != nil {
		return nil, err
	}
	stay := core.StayImported{Room: r.ID, People: c.Arrivals, Nights: c.Nights, Week: cmp.Or(c.Week, r.RentOn(c.Nights.From))}
	drafts, err := BookImportedStay(&stay, command.NewBatchView(v), true)
	if err != nil {
		return nil, err
	}
	return WithTerms(v, drafts, core.ID{})
}

// ask stops a mistyped first night from getting round a safety check.
func (c BookCurrentStay) ask(v command.View, r *core.Room) error {
	p, err := newParty(v, c.Arrivals)
	if err != nil || c.LivesThere {
		return err
	}
	placement := Placement{Room: r, Party: p.Party, Nights: core.Range{From: core.DateOf(v.Now()), To: c.Nights.To}}
	if err := placement.Read(v, livingThere); err != nil {
		return err
	}
	reason := "This room is not available for these nights."
	switch placement.Check(livingThere) {
	case 0:
		return nil
	case rooms.Barred:
		reason = placement.Clearance.Unapproved
	}
	c.LivesThere = true
	return command.AttachWay(v, core.Errorf(core.Refused, "%s Only record this stay if %s really %s there now.", reason, plural.And(p.names), livesOrLive(len(p.names))), command.Way{Label: "They live there now", Do: c})
}

// askIfBegun asks the same of a request, because it records that the guests have moved in.
func (c RequestBooking) askIfBegun(v command.View) error {
	over, ahead := c.split(core.DateOf(v.Now()))
	if over.Nights() <= 0 || ahead.Nights() <= 0 {
		return nil
	}
	r, err := v.Room(c.Room)
	if err != nil {
		return err
	}
	return BookCurrentStay{Room: c.Room, Arrivals: c.Arrivals, Nights: c.Dates, Week: c.PastWeek}.ask(v, r)
}

func livesOrLive(people int) string {
	if people == 1 {
		return "lives"
	}
	return "live"
}

// movedIn drafts the note that gives a request its true first night.
func movedIn(room, request core.ID, first core.Date) core.Draft {
	return core.Draft{Fact: &core.StayNoted{Room: room, Booking: request, Came: first}}
}

// BeganEarlier reports whether the guests were in the room before the nights that were requested, and still are.
func BeganEarlier(b *core.Booking) bool {
	return !b.ArrivedOn.IsZero() && b.ArrivedOn < b.Facts.Dates.From && b.LeftOn.IsZero()
}

// neededBy returns the day that limits the time to answer or confirm. Guests who have moved in are not waiting for a bed.
func neededBy(b *core.Booking) core.Date {
	if BeganEarlier(b) {
		return b.Facts.Dates.To
	}
	return b.Facts.Dates.From
}

// keepPastNights ends the stay of a request that is given up, so that the host is owed for the nights so far and no more.
func keepPastNights(b *core.Booking, room core.ID, today core.Date) []core.Draft {
	if !BeganEarlier(b) {
		return nil
	}
	return []core.Draft{{Fact: &core.StayNoted{Room: room, Booking: b.ID, Left: min(today, b.Dates.To)}}}
}

// continues reports whether a booking is the rest of a stay whose past nights were noted apart when it was requested.
func continues(r *core.Room, b *core.Booking) bool {
	return slices.ContainsFunc(r.Bookings, func(past *core.Booking) bool {
		return past.RequestedAt.IsZero() && past.LeftOn == b.Dates.From && past.Facts.Deadline.Date() == b.RequestedAt.Date() &&
			slices.Equal(past.Facts.People, b.Facts.People)
	})
}
