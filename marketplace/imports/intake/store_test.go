package intake_test

import (
	"context"
	"errors"
	"slices"

	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/directory"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

// store is a computer of a world in memory, for tests of how rows are read and matched. It has no homes, details or
// directory entries, so tests of those use [trust].
type store struct {
	w    *markettest.World
	d    *markettest.Device
	kept map[string]string
}

func storeOf(w *markettest.World) store { return store{w, w.Founder, map[string]string{}} }

func (s store) Do(ctx context.Context, c command.Command) (command.Receipt, error) {
	if err := ctx.Err(); err != nil {
		return command.Receipt{}, err
	}
	return s.d.Try(c)
}

func (s store) Setting(_ context.Context, key string) (string, error) { return s.kept[key], nil }

func (s store) SetSetting(_ context.Context, key, value string) error {
	s.kept[key] = value
	return nil
}

func (s store) KnownArrivals(context.Context) ([]amend.KnownArrival, error) {
	var all []amend.KnownArrival
	v := s.d.View()
	for _, id := range s.w.ArrivalIDs() {
		a := s.w.Arrival(id)
		opened, err := v.Opened(a.Last)
		if err != nil {
			return nil, err
		}
		all = append(all, amend.KnownArrival{
			Arrival: id, Org: a.Facts.Org, At: a.Facts.At, Import: a.Facts.Import, Closed: a.Closed, Reason: a.Reason, Personal: guests.PersonalOf(opened),
		})
	}
	slices.SortFunc(all, func(a, b amend.KnownArrival) int { return int(a.At - b.At) })
	return all, nil
}

func (store) ArrivalDetail(context.Context, core.ID) (arrivals.ArrivalDetail, error) {
	return arrivals.ArrivalDetail{}, nil
}

func (store) Journey(context.Context, core.ID) (arrivals.Journey, error) {
	return arrivals.Journey{}, nil
}

func (s store) Rooms(context.Context, rooms.RoomFilter) ([]rooms.RoomRow, error) {
	var all []rooms.RoomRow
	for _, id := range s.w.RoomIDs() {
		r := s.w.Room(id)
		text, err := s.d.View().Text(r.Text)
		if err != nil {
			return nil, err
		}
		opened, err := r.Opened(s.d.View().Opened)
		if err != nil {
			return nil, err
		}
		all = append(all, rooms.RoomRow{
			Room: id, HostOrg: r.Facts.HostOrg, Outcode: r.Facts.Outcode, Title: text[core.FieldTitle], Week: r.Week, State: r.State,
			Owner: r.Owner, Email: opened[core.FieldEmail], Ref: opened[core.FieldReference],
		})
	}
	return all, nil
}

func (s store) Offers(context.Context, volunteers.OfferFilter) ([]volunteers.OfferRow, error) {
	var all []volunteers.OfferRow
	for _, id := range s.w.OfferIDs() {
		o := s.w.Offer(id)
		all = append(all, volunteers.OfferRow{Offer: id, Facts: o.Facts, State: o.State})
	}
	return all, nil
}

func (s store) Directory(_ context.Context, org string) (*directory.Directory, error) {
	return directory.Of(s.d.View().System(), nil, org, 0), nil
}

func (store) Members(context.Context) ([]query.MemberRow, error) { return nil, nil }

func (store) PaymentBooks(context.Context, string) (*payment.Books, error) {
	return nil, errors.ErrUnsupported
}

func (store) Homes(context.Context) ([]rooms.HomeRow, error) { return nil, nil }

func (store) RoomDetail(context.Context, core.ID) (rooms.RoomDetail, error) {
	return rooms.RoomDetail{}, nil
}

func (store) BookingDetail(context.Context, core.ID) (bookings.BookingDetail, error) {
	return bookings.BookingDetail{}, nil
}
