package intake_test

import (
	"context"
	"slices"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/directory"
	"settle.example/settle/marketplace/markettest"
)

// store is a computer of a world in memory, for tests of how rows are read and matched. It has no homes, details or
// directory entries, so tests of those use [trust].
type store struct {
	w    *markettest.World
	d    *markettest.Device
	kept map[string]string
}

func storeOf(w *markettest.World) store { return store{w, w.Founder, map[string]string{}} }

func (s store) Do(ctx context.Context, c marketplace.Command) (marketplace.Receipt, error) {
	if err := ctx.Err(); err != nil {
		return marketplace.Receipt{}, err
	}
	return s.d.Try(c)
}

func (s store) Setting(_ context.Context, key string) (string, error) { return s.kept[key], nil }

func (s store) SetSetting(_ context.Context, key, value string) error {
	s.kept[key] = value
	return nil
}

func (s store) KnownArrivals(context.Context) ([]marketplace.KnownArrival, error) {
	var all []marketplace.KnownArrival
	v := s.d.View()
	for _, id := range s.w.ArrivalIDs() {
		a := s.w.Arrival(id)
		opened, err := v.Opened(a.Last)
		if err != nil {
			return nil, err
		}
		all = append(all, marketplace.KnownArrival{
			Arrival: id, Org: a.Facts.Org, At: a.Facts.At, Import: a.Facts.Import, Closed: a.Closed, Reason: a.Reason, Personal: marketplace.PersonalOf(opened),
		})
	}
	slices.SortFunc(all, func(a, b marketplace.KnownArrival) int { return int(a.At - b.At) })
	return all, nil
}

func (store) ArrivalDetail(context.Context, marketplace.ID) (marketplace.ArrivalDetail, error) {
	return marketplace.ArrivalDetail{}, nil
}

func (store) Journey(context.Context, marketplace.ID) (marketplace.Journey, error) {
	return marketplace.Journey{}, nil
}

func (s store) Rooms(context.Context, marketplace.RoomFilter) ([]marketplace.RoomRow, error) {
	var all []marketplace.RoomRow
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
		all = append(all, marketplace.RoomRow{
			Room: id, HostOrg: r.Facts.HostOrg, Outcode: r.Facts.Outcode, Title: text[marketplace.FieldTitle], Week: r.Week, State: r.State,
			Owner: r.Owner, Email: opened[marketplace.FieldEmail], Ref: opened[marketplace.FieldReference],
		})
	}
	return all, nil
}

func (s store) Offers(context.Context, marketplace.OfferFilter) ([]marketplace.OfferRow, error) {
	var all []marketplace.OfferRow
	for _, id := range s.w.OfferIDs() {
		o := s.w.Offer(id)
		all = append(all, marketplace.OfferRow{Offer: id, Facts: o.Facts, State: o.State})
	}
	return all, nil
}

func (s store) Directory(_ context.Context, org string) (*directory.Directory, error) {
	return directory.Of(s.d.View().System(), nil, org, 0), nil
}

func (store) Members(context.Context) ([]marketplace.MemberRow, error) { return nil, nil }

func (store) Homes(context.Context) ([]marketplace.HomeRow, error) { return nil, nil }

func (store) RoomDetail(context.Context, marketplace.ID) (marketplace.RoomDetail, error) {
	return marketplace.RoomDetail{}, nil
}

func (store) BookingDetail(context.Context, marketplace.ID) (marketplace.BookingDetail, error) {
	return marketplace.BookingDetail{}, nil
}
