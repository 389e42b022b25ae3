package callsheet

import (
	"cmp"
	"context"
	"slices"

	"settle.example/settle/app/ui/bookcall"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/phonecall"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/notice/reply"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

// Data is what the page reads. Its Do is only for replies, and for answers that are waiting to be saved when Settle closes.
type Data interface {
	bookcall.Data
	pack.Source
	reply.Store
	Calls(ctx context.Context) ([]bookings.CallRow, error)
	OutdatedPickups(ctx context.Context) ([]guests.ArrivalRow, error)
}

// records is everything that the page is made from.
type records struct {
	notices  []notice.Notice
	beds     []bed
	searches []match.Search
	pairings []volunteers.PairingRow
	declined []*item
	heldUp   []*item
	outdated []guests.ArrivalRow // whose pickup outside Settle is for another flight

	ifYes   map[core.ID]yes
	private map[core.ID]caution.List // by booking or pairing, the warnings about its people
}

// bed is a search for a room, or a booking that was requested singly and needs confirming or an address.
type bed struct {
	bookings.CallRow
	host      *notice.Agreement // nil until a host has accepted
	week      core.Pence
	confirmBy core.Instant
	mayEdit   bool // the user can enter the room's address
	cautions  caution.List
	refusal   error // why it cannot be confirmed
}

func read(ctx context.Context, data Data, now core.Instant) (r records, err error) {
	if r.notices, err = data.Notices(ctx, core.ID{}); err != nil {
		return r, err
	}
	if err = data.WithView(ctx, r.readAnswers); err != nil {
		return r, err
	}
	if r.beds, err = readBeds(ctx, data, now.Date()); err != nil {
		return r, err
	}
	if r.heldUp, err = readHeldUp(ctx, data); err != nil {
		return r, err
	}
	if r.searches, err = match.Read(ctx, data, match.Searches, nil); err != nil {
		return r, err
	}
	if r.pairings, err = data.Pairings(ctx, volunteers.PairingFilter{Mine: true, Open: true}); err != nil {
		return r, err
	}
	if r.outdated, err = data.OutdatedPickups(ctx); err != nil {
		return r, err
	}
	if err = data.WithView(ctx, r.readPrivate); err != nil {
		return r, err
	}
	r.declined, err = readDeclined(ctx, data, now)
	return r, err
}

func (r *records) readAnswers(v command.View) error {
	r.ifYes = map[core.ID]yes{}
	for i := range r.notices {
		if n := &r.notices[i]; n.Current && n.NeedsAnswer() {
			r.ifYes[n.ID] = readYes(v, n)
		}
	}
	return nil
}

func (r *records) readPrivate(v command.View) error {
	var none core.ID
	subjects := map[core.ID]caution.Subject{}
	for _, n := range r.notices {
		if n.Current || n.Call != "" {
			subjects[n.ID] = caution.OfRequest(n.ID, n.Arrival, n.Room, n.Person, n.NeedsAnswer())
		}
	}
	for _, b := range r.beds {
		if b.host != nil {
			subjects[b.Booking] = caution.OfRequest(b.Booking, b.Arrival, b.Room, none, b.State == bookings.CallAccepted)
		}
	}
	for _, p := range r.pairings {
		subjects[p.Pairing] = caution.OfRequest(p.Pairing, p.Arrival, none, p.VolunteerID, p.State == core.PairingAsked)
	}
	r.private = map[core.ID]caution.List{}
	for id, subject := range subjects {
		w, err := caution.About(v, subject)
		if err != nil {
			return err
		}
		r.private[id] = w.List()
	}
	return nil
}

func readBeds(ctx context.Context, data Data, today core.Date) (beds []bed, _ error) {
	calls, err := data.Calls(ctx)
	if err != nil {
		return nil, err
	}
	accepted, err := data.Bookings(ctx, bookings.BookingFilter{Mine: true, States: []core.BookingState{core.StateAccepted}})
	if err != nil {
		return nil, err
	}
	unaddressed, err := withoutAddress(ctx, data, today)
	if err != nil {
		return nil, err
	}
	for _, c := range calls {
		beds = append(beds, bed{CallRow: c})
	}
	for _, b := range slices.Concat(accepted, unaddressed) {
		state := bookings.CallAccepted
		if b.State == core.StateConfirmed {
			state = bookings.CallBooked
		}
		isListed := func(c bookings.CallRow) bool { return c.Booking == b.Booking && c.State != bookings.CallAsking }
		if b.Side == core.SideGuest && !slices.ContainsFunc(calls, isListed) {
			beds = append(beds, bed{CallRow: bookings.CallRow{
				Arrival: b.Arrival, Name: b.Guest, Nights: b.Dates, State: state, Booking: b.Booking, Room: b.Room, RoomTitle: b.RoomTitle,
			}})
		}
	}
	return beds, data.WithView(ctx, func(v command.View) error {
		for i := range beds {
			if err := beds[i].readRoom(v); err != nil && core.CodeOf(err) != core.NotFound {
				return err
			}
		}
		return nil
	})
}

// withoutAddress returns the confirmed bookings whose host must still be asked for the address.
func withoutAddress(ctx context.Context, data Data, today core.Date) (all []bookings.BookingRow, _ error) {
	confirmed, err := data.Bookings(ctx, bookings.BookingFilter{Mine: true, States: []core.BookingState{core.StateConfirmed}, From: today})
	if err != nil {
		return nil, err
	}
	err = data.WithView(ctx, func(v command.View) error {
		for _, b := range confirmed {
			if room, err := v.Room(b.Room); err == nil && room.Facts.Lacks().Address {
				all = append(all, b)
			} else if err != nil && core.CodeOf(err) != core.NotFound {
				return err
			}
		}
		return nil
	})
	return all, err
}

// readRoom adds the host of an accepted or confirmed booking, and what the room lacks.
func (b *bed) readRoom(v command.View) error {
	if b.State != bookings.CallAccepted && b.State != bookings.CallBooked || b.Room.IsZero() {
		return nil
	}
	room, err := v.Room(b.Room)
	if err != nil {
		return err
	}
	host, err := phonecall.Host(v, room, b.Booking)
	if err != nil {
		return err
	}
	b.host, b.Lacks = host, room.Facts.Lacks()
	b.mayEdit = room.MayChange(v.System(), v.Actor(), core.DateOf(v.Now()))
	i := slices.IndexFunc(room.Bookings, func(x *core.Booking) bool { return x.ID == b.Booking })
	if i < 0 {
		return nil
	}
	booking := room.Bookings[i]
	b.week, b.Nights = booking.Week, cmp.Or(bookings.OwnNights(booking.WholeStay(), b.Arrival, booking.GuestsLeft), booking.Dates)
	if b.State != bookings.CallAccepted {
		return nil
	}
	b.confirmBy = booking.ConfirmBy
	b.cautions, b.refusal = caution.Before(v, bookings.ConfirmBooking{Booking: b.Booking})
	return nil
}
