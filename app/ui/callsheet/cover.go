package callsheet

import (
	"cmp"
	"context"

	"settle.example/settle/app/ui/standing"
	"settle.example/settle/internal/feature/phonecall"
	"settle.example/settle/marketplace"
)

// readHeldUp returns the requests that hosts have accepted, and that are waiting for another computer.
func readHeldUp(ctx context.Context, data Data) (all []*item, _ error) {
	requested, err := data.Bookings(ctx, marketplace.BookingFilter{Mine: true, States: []marketplace.BookingState{marketplace.StateRequested}})
	if err != nil {
		return nil, err
	}
	err = data.WithView(ctx, func(v marketplace.View) error {
		for _, b := range requested {
			if !b.Deadline.IsZero() { // the host has yet to answer
				continue
			}
			it, err := heldUpItem(v, b)
			if err != nil && marketplace.CodeOf(err) != marketplace.NotFound {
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

func heldUpItem(v marketplace.View, b marketplace.BookingRow) (*item, error) {
	room, err := v.Room(b.Room)
	if err != nil {
		return nil, err
	}
	cover := room.CoverWay(v)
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

func (it *item) offerCover(cover marketplace.Way) {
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
