// Package bookcall is the dialog that books a room or a volunteer in one phone call, from any page. A host who uses
// Settle gets an ordinary request.
package bookcall

import (
	"context"
	"slices"

	"settle.example/settle/app/savefile"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/app/ui/listing"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/phonecall"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/rooms"
)

// Data is what the dialogs read.
type Data interface {
	savefile.AgreementSource
	phonecall.Source
	forms.PickupData
	Arrivals(ctx context.Context, f guests.ArrivalFilter) ([]guests.ArrivalRow, error)
}

// Open shows the dialog that suits a room. It asks for the guest and dates if the stay lacks them. saved, if not nil, is
// called once there is a booking, and the dialog may then still be open. A screen can call reload to keep it up to date.
func Open(desk ui.Desk, data Data, room core.ID, stay listing.Stay, saved func(booking core.ID)) (reload func()) {
	s := &booking{desk: desk, data: data, room: room, stay: stay, saved: saved}
	s.load(s.open)
	return s.reload
}

// booking is a room that is being booked.
type booking struct {
	desk  ui.Desk
	data  Data
	room  core.ID
	stay  listing.Stay
	saved func(core.ID)

	records
	latest  ui.Latest
	changed func() // updates the dialog, until it has saved something
}

// records is what the dialog reads before it opens.
type records struct {
	d        rooms.RoomDetail
	warnings caution.Warnings
	host     *notice.Agreement   // nil unless the data is a store
	arrival  *guests.ArrivalRow  // for whom it was opened
	choices  []guests.ArrivalRow // that person, then everyone without a bed
}

// mostChoices limits the list of guests.
const mostChoices = 500

func (s *booking) load(then func()) {
	waiting := guests.ArrivalFilter{NeedsBed: true, Limit: mostChoices}
	if me := s.desk.Me(); !me.Roles.Has(core.RoleCoordinator) {
		waiting.Org = me.Org
	}
	read := func(ctx context.Context) (records, error) { return s.read(ctx, waiting) }
	ui.LoadOrFail(s.desk, &s.latest, read, func(r records) {
		s.records = r
		then()
	})
}

func (s *booking) open() {
	if len(s.choices) == 0 {
		s.desk.Ask(ui.Question{
			Title: "Nobody is waiting for a room", Verb: "Go to Arrivals", Keep: "Cancel",
			Body: "None of your arrivals need a bed. Add your new colleague on the Arrivals page first, then request this room.",
		}, func() { s.desk.Go(ui.To(ui.PageArrivals)) })
		return
	}
	if s.arrival != nil && s.arrival.Traceable {
		s.openPrivateCall()
		return
	}
	s.openBooking()
}

func (s *booking) openBooking() {
	if s.isByPhone() {
		s.openCall()
		return
	}
	s.openRequest()
}

// isByPhone includes a host who uses Settle, if a request cannot be sent before a call.
func (s *booking) isByPhone() bool {
	me := s.desk.Me().Person
	if s.isOwnRoom() || s.hasBegun(s.stay.Dates) || !phonecall.MayAnswer(s.host, me) {
		return false
	}
	return phonecall.IsUsual(s.host, me) || s.finds(rooms.TooSoon|rooms.Untold, s.stay.Dates)
}

// PhonesHost reports whether a room is usually booked in a call. It must not be called on the UI goroutine.
func PhonesHost(ctx context.Context, data caution.Source, room *core.Room, user core.ID) (bool, error) {
	host, err := readHost(ctx, data, room)
	if err != nil || host == nil {
		return false, err
	}
	return phonecall.IsUsual(host, user), nil
}

func readHost(ctx context.Context, data caution.Source, room *core.Room) (host *notice.Agreement, err error) {
	err = data.WithView(ctx, func(v command.View) (err error) {
		host, err = phonecall.Host(v, room, core.ID{})
		return err
	})
	return host, err
}

func (s *booking) finds(codes rooms.Findings, nights core.Range) bool {
	placement := bookings.PlacementIn(&s.d, nights, core.InstantOf(s.desk.Now()))
	return nights.Valid() && placement.Check(codes) != 0
}

func (s *booking) usualNotice() string {
	return "The host asks for " + plural.Count(s.d.Facts.NoticeDays, "day’s", "days’") + " notice."
}

func (s *booking) reload() {
	if s.changed == nil {
		return
	}
	s.load(func() {
		if s.changed != nil {
			s.changed()
		}
	})
}

// finish tells the screen of the new booking.
func (s *booking) finish(r command.Receipt) {
	s.changed = nil
	if s.saved != nil && len(r.Began) > 0 {
		s.saved(r.Began[0])
	}
}

func (s *booking) read(ctx context.Context, waiting guests.ArrivalFilter) (r records, err error) {
	if r.d, err = s.data.RoomDetail(ctx, s.room); err != nil {
		return r, err
	}
	if r.warnings, err = standing.ReadWarnings(ctx, s.data, caution.OfRoom(s.room)); err != nil {
		return r, err
	}
	if r.host, err = readHost(ctx, s.data, &r.d.Room); err != nil {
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
	others := slices.DeleteFunc(slices.Clone(r.choices), func(a guests.ArrivalRow) bool { return a.Arrival == guest.Arrival })
	r.arrival = &guest.ArrivalRow
	r.choices = slices.Insert(others, 0, guest.ArrivalRow)
	return r, nil
}

func (s *booking) today() core.Date { return core.DateOf(s.desk.Now()) }
func (s *booking) name() string     { return rooms.RoomName(s.d.Title, s.d.HostName) }
