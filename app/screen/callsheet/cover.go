package callsheet

import (
	"cmp"
	"context"

	"settle.example/settle/app/ui/standing"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/phonecall"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// readHeldUp returns the requests that hosts have accepted, and that are waiting for another computer.
func readHeldUp(ctx context.Context, data Data) (all []*item, _ error) {
	requested, err := data.Bookings(ctx, bookings.BookingFilter{Mine: true, States: []core.BookingState{core.StateRequested}})
	if err != nil {
		return nil, err
	}
	err = data.WithView(ctx, func(v command.View) error {
		for _, b := range requested {
			if !b.Deadline.IsZero() { // the host has yet to answer
				continue
			}
			it, err := heldUpItem(v, b)
			if err != nil && core.CodeOf(err) != core.NotFound {
				return err
			}
			if it != nil {
				all = append(all, it)
			}
		}
		return nil
	})
	return all, err
}

func heldUpItem(v command.View, b bookings.BookingRow) (*item, error) {
	room, err := v.Room(b.Room)
	if err != nil {
		return nil, err
	}
	cover := rooms.CoverWay(v, room)
	cover.Say = cmp.Or(cover.Say, "The computer that manages the calendar must check them first.")
	host, err := phonecall.Host(v, room, b.Booking)
	it := &item{
		contact: contactOf(host), id: b.Booking, arrival: b.Arrival, isRoom: true, guest: b.Guest, what: "Room",
		status: standing.RequestUnsettled,
		lines:  []string{"“" + b.RoomTitle + "”, " + b.Dates.String() + ".", "The host has accepted, but the nights are not held yet."},
	}
	it.offerCover(cover)
	return it, err
}

func (it *item) offerCover(cover command.Way) {
	it.cover, it.lines = cover, append(it.lines, cover.Say)
	if cover.Do != nil {
		it.status = min(it.status, standing.RequestToFollowUp)
	}
}

func (l *lister) addHeldUp(all []*item) {
	for _, it := range all {
		if listed := l.byID[it.id]; listed != nil {
			listed.offerCover(it.cover)
			continue
		}
		l.add(new(*it))
	}
}
