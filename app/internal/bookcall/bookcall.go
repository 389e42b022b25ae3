// Package bookcall is the dialog that books a room, from any page.
package bookcall

import (
	"context"
	"errors"
	"slices"

	"settle.example/settle/app/internal/deskwork"
	"settle.example/settle/app/internal/warnings"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/internal/feature/caution"
	"settle.example/settle/marketplace"
)

// Data is the least that [Open] reads.
type Data interface {
	RoomDetail(ctx context.Context, id marketplace.ID) (marketplace.RoomDetail, error)
	Arrivals(ctx context.Context, f marketplace.ArrivalFilter) ([]marketplace.ArrivalRow, error)
	ArrivalDetail(ctx context.Context, id marketplace.ID) (marketplace.ArrivalDetail, error)
}

// Open shows the dialog that suits a room. It asks for the guest and dates if the stay lacks them. data is the screen's
// own, and must be a [Data]. saved, if not nil, is called once there is a booking, and the dialog may then still be open.
// A screen can call reload to keep the open dialog up to date.
func Open(desk ui.Desk, data any, room marketplace.ID, stay listing.Stay, saved func(booking marketplace.ID)) (reload func()) {
	source, ok := data.(Data)
	if !ok {
		desk.Fail(errors.ErrUnsupported)
		return func() {}
	}
	s := &booking{desk: desk, data: source, room: room, stay: stay, saved: saved}
	s.load(s.openRequest)
	return s.reload
}

// booking is a room that is being booked.
type booking struct {
	desk  ui.Desk
	data  Data
	room  marketplace.ID
	stay  listing.Stay
	saved func(marketplace.ID)

	records
	latest ui.Latest
	form   *request
}

// records is what the dialog reads before it opens.
type records struct {
	d        marketplace.RoomDetail
	warnings caution.Warnings
	arrival  *marketplace.ArrivalRow  // for whom it was opened
	choices  []marketplace.ArrivalRow // that person, then everyone without a bed
}

// mostChoices limits the list of guests.
const mostChoices = 500

func (s *booking) load(then func()) {
	waiting := marketplace.ArrivalFilter{WithoutBed: true, From: s.today(), Limit: mostChoices}
	if me := s.desk.Me(); !me.Roles.Has(marketplace.RoleCoordinator) {
		waiting.Org = me.Org
	}
	read := func(ctx context.Context) (records, error) { return s.read(ctx, waiting) }
	deskwork.Load(s.desk, &s.latest, read, func(r records) {
		s.records = r
		then()
	})
}

func (s *booking) reload() {
	if s.form != nil {
		s.load(s.form.showCost)
	}
}

func (s *booking) read(ctx context.Context, waiting marketplace.ArrivalFilter) (r records, err error) {
	if r.d, err = s.data.RoomDetail(ctx, s.room); err != nil {
		return r, err
	}
	if r.warnings, err = warnings.Read(ctx, s.data, caution.OfRoom(s.room)); err != nil {
		return r, err
	}
	r.choices, err = s.data.Arrivals(ctx, waiting)
	if err != nil || s.stay.Arrival.IsZero() {
		return r, err
	}
	guest, err := s.data.ArrivalDetail(ctx, s.stay.Arrival)
	if err != nil {
		return r, err
	}
	others := slices.DeleteFunc(slices.Clone(r.choices), func(a marketplace.ArrivalRow) bool { return a.Arrival == guest.Arrival })
	r.arrival = &guest.ArrivalRow
	r.choices = slices.Insert(others, 0, guest.ArrivalRow)
	return r, nil
}

func (s *booking) today() marketplace.Date { return marketplace.DateOf(s.desk.Now()) }
func (s *booking) name() string            { return marketplace.RoomName(s.d.Title, s.d.HostName) }
