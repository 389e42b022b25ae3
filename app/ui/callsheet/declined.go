package callsheet

import (
	"context"
	"slices"

	"settle.example/settle/app/ui/standing"
	"settle.example/settle/internal/feature/phonecall"
	"settle.example/settle/marketplace"
)

// declinedFor is how long a declined request is shown, in seconds.
const declinedFor = 24 * 60 * 60

// readDeclined returns the requests that have just been declined.
func readDeclined(ctx context.Context, data Data, now marketplace.Instant) (items []*item, _ error) {
	since := now - declinedFor
	pairings, err := data.Pairings(ctx, marketplace.PairingFilter{Mine: true, Declined: true, DueAfter: since})
	if err != nil {
		return nil, err
	}
	bookings, err := data.Bookings(ctx, marketplace.BookingFilter{Mine: true, States: []marketplace.BookingState{marketplace.StateDeclined}, From: now.Date()})
	if err != nil {
		return nil, err
	}
	keep := func(it *item, err error) error {
		if err == nil && it != nil {
			items = append(items, it)
		}
		if marketplace.CodeOf(err) == marketplace.NotFound {
			return nil
		}
		return err
	}
	err = data.WithView(ctx, func(v marketplace.View) error {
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

func declinedHelp(v marketplace.View, p *marketplace.PairingRow, since marketplace.Instant) (*item, error) {
	offer, err := v.Offer(p.Offer)
	if err != nil || !slices.ContainsFunc(offer.Pairings, func(x *marketplace.Pairing) bool { return x.ID == p.Pairing && x.AnsweredAt > since }) {
		return nil, err
	}
	return itemOfPairing(p, standing.RequestDeclined), nil
}

func declinedRoom(v marketplace.View, b *marketplace.BookingRow, since marketplace.Instant) (*item, error) {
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
