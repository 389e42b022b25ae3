package callsheet

import (
	"context"
	"slices"

	"settle.example/settle/app/ui/standing"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/phonecall"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
)

// declinedFor is how long a declined request is shown, in seconds.
const declinedFor = 24 * 60 * 60

// readDeclined returns the requests that have just been declined.
func readDeclined(ctx context.Context, data Data, now core.Instant) (items []*item, _ error) {
	since := now - declinedFor
	pairings, err := data.Pairings(ctx, volunteers.PairingFilter{Mine: true, Declined: true, DueAfter: since})
	if err != nil {
		return nil, err
	}
	bookings, err := data.Bookings(ctx, bookings.BookingFilter{Mine: true, States: []core.BookingState{core.StateDeclined}, From: now.Date()})
	if err != nil {
		return nil, err
	}
	keep := func(it *item, err error) error {
		if err == nil && it != nil {
			items = append(items, it)
		}
		if core.CodeOf(err) == core.NotFound {
			return nil
		}
		return err
	}
	err = data.WithView(ctx, func(v command.View) error {
		for i := range pairings {
			if err := keep(declinedHelp(v, &pairings[i], since)); err != nil {
				return err
			}
		}
		for i := range bookings {
			if err := keep(declinedRoom(v, &bookings[i], since)); err != nil {
				return err
			}
		}
		return nil
	})
	return items, err
}

func declinedHelp(v command.View, p *volunteers.PairingRow, since core.Instant) (*item, error) {
	offer, err := v.Offer(p.Offer)
	if err != nil || !slices.ContainsFunc(offer.Pairings, func(x *core.Pairing) bool { return x.ID == p.Pairing && x.AnsweredAt > since }) {
		return nil, err
	}
	return itemOfPairing(p, standing.RequestDeclined), nil
}

func declinedRoom(v command.View, b *bookings.BookingRow, since core.Instant) (*item, error) {
	room, err := v.Room(b.Room)
	if err != nil {
		return nil, err
	}
	booking, ok := room.BookingByID(b.Booking)
	if !ok || booking.EndedAt <= since {
		return nil, nil
	}
	lines := []string{"“" + b.RoomTitle + "”, " + b.Dates.String() + "."}
	if booking.Clashed() {
		lines = append(lines, standing.Clashed)
	}
	host, err := phonecall.Host(v, room, b.Booking)
	if err != nil {
		return nil, err
	}
	return &item{
		contact: contactOf(host), id: b.Booking, arrival: b.Arrival, isRoom: true, guest: b.Guest, what: "Room", status: standing.RequestDeclined,
		lines: lines,
	}, nil
}

// addDeclined stops an earlier acceptance from looking like the answer to a request that has just been declined. It
// adds nobody to the list.
func (l *lister) addDeclined(declined []*item) {
	hasAgreed := map[contactKey]bool{}
	for _, it := range l.items {
		hasAgreed[it.key] = hasAgreed[it.key] || it.isAgreed
	}
	for _, it := range declined {
		switch listed := l.byID[it.id]; {
		case !hasAgreed[it.key]:
		case listed == nil:
			l.add(it)
		case listed.status == standing.RequestNews:
			listed.status = it.status
		}
	}
}
