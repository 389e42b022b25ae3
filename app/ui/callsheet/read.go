package callsheet

import (
	"cmp"
	"context"
	"slices"

	"settle.example/settle/app/internal/bookcall"
	"settle.example/settle/internal/feature/caution"
	"settle.example/settle/internal/feature/phonecall"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/match"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/reply"
)

// Data is what the page reads. Its Do is only for replies, and for answers that are waiting to be saved when Settle closes.
type Data interface {
	bookcall.Data
	pack.Source
	reply.Store
	Calls(ctx context.Context) ([]marketplace.CallRow, error)
	OutdatedPickups(ctx context.Context) ([]marketplace.ArrivalRow, error)
}

// records is everything that the page is made from.
type records struct {
	notices  []notice.Notice
	beds     []bed
	searches []match.Search
	pairings []marketplace.PairingRow
	declined []*item
	heldUp   []*item
	outdated []marketplace.ArrivalRow // whose pickup outside Settle is for another flight

	ifYes   map[marketplace.ID]yes
	private map[marketplace.ID]caution.List // by booking or pairing, the warnings about its people
}

// bed is a search for a room, or a booking that was requested singly and needs confirming or an address.
type bed struct {
	marketplace.CallRow
	host      *notice.Agreement // nil until a host has accepted
	week      marketplace.Pence
	confirmBy marketplace.Instant
	mayEdit   bool // the user can enter the room's address
	cautions  caution.List
	refusal   error // why it cannot be confirmed
}

func read(ctx context.Context, data Data, now marketplace.Instant) (r records, err error) {
	if r.notices, err = data.Notices(ctx, marketplace.ID{}); err != nil {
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
	if r.pairings, err = data.Pairings(ctx, marketplace.PairingFilter{Mine: true, Open: true}); err != nil {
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

func (r *records) readAnswers(v marketplace.View) error {
	r.ifYes = map[marketplace.ID]yes{}
	for i := range r.notices {
		if n := &r.notices[i]; n.Current && n.NeedsAnswer() {
			r.ifYes[n.ID] = readYes(v, n)
		}
	}
	return nil
}

func (r *records) readPrivate(v marketplace.View) error {
	var none marketplace.ID
	subjects := map[marketplace.ID]caution.Subject{}
	for _, n := range r.notices {
		if n.Current || n.Call != "" {
			subjects[n.ID] = caution.OfRequest(n.ID, n.Arrival, n.Room, n.Person, n.NeedsAnswer())
		}
	}
	for _, b := range r.beds {
		if b.host != nil {
			subjects[b.Booking] = caution.OfRequest(b.Booking, b.Arrival, b.Room, none, b.State == marketplace.CallAccepted)
		}
	}
	for _, p := range r.pairings {
		subjects[p.Pairing] = caution.OfRequest(p.Pairing, p.Arrival, none, p.VolunteerID, p.State == marketplace.PairingAsked)
	}
	r.private = map[marketplace.ID]caution.List{}
	for id, subject := range subjects {
		w, err := caution.About(v, subject)
		if err != nil {
			return err
		}
		r.private[id] = w.List()
	}
	return nil
}

func readBeds(ctx context.Context, data Data, today marketplace.Date) (beds []bed, _ error) {
	calls, err := data.Calls(ctx)
	if err != nil {
		return nil, err
	}
	accepted, err := data.Bookings(ctx, marketplace.BookingFilter{Mine: true, States: []marketplace.BookingState{marketplace.StateAccepted}})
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
		state := marketplace.CallAccepted
		if b.State == marketplace.StateConfirmed {
			state = marketplace.CallBooked
		}
		isListed := func(c marketplace.CallRow) bool { return c.Booking == b.Booking && c.State != marketplace.CallAsking }
		if b.Side == marketplace.SideGuest && !slices.ContainsFunc(calls, isListed) {
			beds = append(beds, bed{CallRow: marketplace.CallRow{
				Arrival: b.Arrival, Name: b.Guest, Nights: b.Dates, State: state, Booking: b.Booking, Room: b.Room, RoomTitle: b.RoomTitle,
			}})
		}
	}
	return beds, data.WithView(ctx, func(v marketplace.View) error {
		for i := range beds {
			if err := beds[i].readRoom(v); err != nil && marketplace.CodeOf(err) != marketplace.NotFound {
				return err
			}
		}
		return nil
	})
}

// withoutAddress returns the confirmed bookings whose host must still be asked for the address.
func withoutAddress(ctx context.Context, data Data, today marketplace.Date) (all []marketplace.BookingRow, _ error) {
	confirmed, err := data.Bookings(ctx, marketplace.BookingFilter{Mine: true, States: []marketplace.BookingState{marketplace.StateConfirmed}, From: today})
	if err != nil {
		return nil, err
	}
	err = data.WithView(ctx, func(v marketplace.View) error {
		for _, b := range confirmed {
			if room, err := v.Room(b.Room); err == nil && room.Facts.Lacks().Address {
				all = append(all, b)
			} else if err != nil && marketplace.CodeOf(err) != marketplace.NotFound {
				return err
			}
		}
		return nil
	})
	return all, err
}

// readRoom adds the host of an accepted or confirmed booking, and what the room lacks.
func (b *bed) readRoom(v marketplace.View) error {
	if b.State != marketplace.CallAccepted && b.State != marketplace.CallBooked || b.Room.IsZero() {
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
	b.mayEdit = room.MayChange(v.System(), v.Actor(), marketplace.DateOf(v.Now()))
	i := slices.IndexFunc(room.Bookings, func(x *marketplace.Booking) bool { return x.ID == b.Booking })
	if i < 0 {
		return nil
	}
	booking := room.Bookings[i]
	b.week, b.Nights = booking.Week, cmp.Or(marketplace.OwnNights(booking.WholeStay(), b.Arrival, booking.GuestsLeft), booking.Dates)
	if b.State != marketplace.CallAccepted {
		return nil
	}
	b.confirmBy = booking.ConfirmBy
	b.cautions, b.refusal = caution.Before(v, marketplace.ConfirmBooking{Booking: b.Booking})
	return nil
}
