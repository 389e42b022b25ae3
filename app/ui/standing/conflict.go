package standing

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/rooms"
)

// ConflictData is what is read to explain a conflict.
type ConflictData interface {
	BookingDetail(ctx context.Context, id core.ID) (bookings.BookingDetail, error)
	RoomDetail(ctx context.Context, id core.ID) (rooms.RoomDetail, error)
	// Alternatives is other rooms for a booking's nights, the best first.
	Alternatives(ctx context.Context, booking core.ID) ([]bookings.RoomHit, error)
}

// Conflict is a booking whose nights another guest has, with the rooms that could take its guests instead.
type Conflict struct {
	Booking bookings.BookingDetail
	Room    rooms.RoomDetail
	Others  []bookings.RoomHit // the best first
}

// ReadConflict reads a conflict with all that explains it. A room that is not here yet leaves its part empty.
func ReadConflict(ctx context.Context, data ConflictData, booking core.ID) (c Conflict, err error) {
	if c.Booking, err = data.BookingDetail(ctx, booking); err != nil {
		return c, err
	}
	if c.Room, err = data.RoomDetail(ctx, c.Booking.Room); err != nil && core.CodeOf(err) != core.NotFound {
		return c, err
	}
	c.Others, err = data.Alternatives(ctx, booking)
	return c, err
}

// Happened says in plain words how two guests came to be promised the same nights.
func (c Conflict) Happened() string {
	if !c.Booking.Fold.ConfirmedAt.IsZero() {
		lead := cmp.Or(c.Booking.LeadName, "The lead")
		return lead + " confirmed the booking in time, but the nights had already been given to someone else. " +
			"Nobody is at fault. It happened because 2 computers had not yet shared their changes."
	}
	return "This request was accepted on a computer that was offline, while a different computer was managing the room’s " +
		"calendar. Nobody is at fault. The 2 computers had not yet shared their changes."
}

// Got says who has the nights now.
func (c Conflict) Got() string {
	free := true
	for _, b := range c.Room.Busy {
		if b.Booking == c.Booking.Booking || !b.Overlaps(c.Booking.Dates) {
			continue
		}
		switch {
		case b.Booking.IsZero():
			free = false
		case b.State == core.StateAccepted || b.State == core.StateConfirmed || b.State == core.StateArrived:
			who := cmp.Or(b.Who, "another guest")
			return fmt.Sprintf("The room is reserved for %s from %s (%s).", who, b.Range, plural.Count(b.Range.Nights(), "night", "nights"))
		}
	}
	if free && c.Room.StateNow == core.RoomLive {
		return "These nights are now available, so the same room can be requested again."
	}
	return "The room is not available for these nights."
}

// Todo says what each side does now.
func (c Conflict) Todo(guest bool) string {
	who := c.Booking.Guest
	if len(c.Booking.Names) > 0 {
		who = plural.And(c.Booking.GuestNames())
	}
	if who == "" {
		who = "the guest"
	}
	if guest {
		return "Request another room for " + who + ". This booking will stay open until you cancel it or move the guest to the " +
			"new room."
	}
	return "The guest’s lead needs to request another room for " + who + ". If you can help, send the lead a message."
}

// Guest reports whether the user may request another room for the guests.
func (c Conflict) Guest(me command.Me) bool { return MayRehouse(&c.Booking, me) }

// MayRehouse reports whether the user may request another room for all of a booking's guests. They must be at one trust,
// which is not the booking's if they have moved.
func MayRehouse(b *bookings.BookingDetail, me command.Me) bool {
	moved := b.MovedGuests
	if len(moved) == 0 {
		return b.Side == core.SideGuest || me.Speaks(b.GuestOrg)
	}
	elsewhere := func(g guests.MovedGuest) bool { return g.Org != moved[0].Org }
	return moved[0].Mine && len(moved) == len(b.Fold.Guests()) && !slices.ContainsFunc(moved, elsewhere)
}

// Left returns the nights that another room would have to take: those that are still to come.
func (c Conflict) Left(today core.Date) core.Range {
	return core.Range{From: max(c.Booking.Dates.From, today), To: c.Booking.Dates.To}
}

// Rooms shows the best few alternatives, each with a replacement request if the user may make one. It is empty if no
// room is free.
func (c Conflict) Rooms(desk ui.Desk, most int) []fyne.CanvasObject {
	var rows []fyne.CanvasObject
	for i, h := range c.Others[:min(most, len(c.Others))] {
		rows = append(rows, c.room(desk, h, i == 0))
	}
	return rows
}

func (c Conflict) room(desk ui.Desk, h bookings.RoomHit, best bool) fyne.CanvasObject {
	left := c.Left(core.DateOf(desk.Now()))
	stay := listing.Stay{Arrival: c.Booking.Arrival, Dates: left, Near: c.Booking.Fold.Facts.Site, Instead: c.Booking.Booking}
	title := []fyne.CanvasObject{xwidget.NewLink(h.Title, func() { desk.Go(stay.On(ui.ToID(ui.PageRoom, h.Room))) })}
	if best {
		title = append(title, xwidget.NewTag(look.Success, "Closest match"))
	}
	words := xwidget.VBox(2, xwidget.Flow(look.Space8, title...),
		xwidget.NewText(xwidget.Muted, h.Trip.Label()+" · "+h.Outcode),
		xwidget.NewText(xwidget.Body, h.Week.Week()+", "+core.Rent(h.Week, left.Nights()).String()+" in total. "+c.costs(h)))
	AddFitTags(words, h.Findings)
	parts := []fyne.CanvasObject{xwidget.Grow(words)}
	if c.Guest(desk.Me()) && !h.Findings.Has(rooms.Traceable) { // a request would be refused
		ask := ui.CompactButton(xwidget.Secondary, "Request room", func() { c.Ask(desk, h) })
		parts = append(parts, ask)
	}
	return xwidget.Row(look.Space16, parts...)
}

// Ask requests a replacement room. It can be undone.
func (c Conflict) Ask(desk ui.Desk, h bookings.RoomHit) {
	desk.Act(bookings.RequestBooking{Room: h.Room, Arrivals: c.Booking.Fold.Guests(), Dates: c.Left(core.DateOf(desk.Now())), Instead: c.Booking.Booking},
		"You have requested “"+h.Title+"”. When the host accepts, move the guest to that room.", nil)
}

// costs compares the rent with that of the booking.
func (c Conflict) costs(h bookings.RoomHit) string {
	switch more := h.Week - c.Booking.Week; {
	case more > 0:
		return "This room costs " + more.String() + " a week more."
	case more < 0:
		return "This room costs " + (-more).String() + " a week less."
	}
	return "The rent is the same."
}
