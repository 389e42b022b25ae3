package callsheet

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/match"
	"settle.example/settle/marketplace/notice"
)

// Data is what the page reads. Do is only for answers that are waiting to be saved when Settle closes.
type Data interface {
	notice.Source
	match.Source
	Calls(ctx context.Context) ([]marketplace.CallRow, error)
	Bookings(ctx context.Context, f marketplace.BookingFilter) ([]marketplace.BookingRow, error)
	Pairings(ctx context.Context, f marketplace.PairingFilter) ([]marketplace.PairingRow, error)
	Do(ctx context.Context, c marketplace.Command) (marketplace.Receipt, error)
}

// records is everything that the page is made from.
type records struct {
	notices  []notice.Notice
	beds     []bed
	searches []match.Search
	pairings []marketplace.PairingRow
	declined []*item
}

// bed is a search for a room, or a booking that was requested singly and needs confirming or an address.
type bed struct {
	marketplace.CallRow
	host      *notice.Agreement // nil until a host has accepted
	week      marketplace.Pence
	confirmBy marketplace.Instant
	mayEdit   bool // the user can enter the room's address
	refused   bool // it cannot be confirmed, and Check says why
}

// read returns only the notices unless the source is a [Data].
func read(ctx context.Context, source notice.Source, now marketplace.Instant) (r records, err error) {
	data, ok := source.(Data)
	if r.notices, err = source.Notices(ctx, marketplace.ID{}); err != nil || !ok {
		return r, err
	}
	if r.beds, err = readBeds(ctx, data, now.Date()); err != nil {
		return r, err
	}
	if r.searches, err = match.Read(ctx, data, match.Searches, nil); err != nil {
		return r, err
	}
	if r.pairings, err = data.Pairings(ctx, marketplace.PairingFilter{Mine: true, Open: true}); err != nil {
		return r, err
	}
	r.declined, err = readDeclined(ctx, data, now)
	return r, err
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
			if err := beds[i].readRoom(v, accepted); err != nil && marketplace.CodeOf(err) != marketplace.NotFound {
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
func (b *bed) readRoom(v marketplace.View, accepted []marketplace.BookingRow) error {
	if b.State != marketplace.CallAccepted && b.State != marketplace.CallBooked || b.Room.IsZero() {
		return nil
	}
	room, err := v.Room(b.Room)
	if err != nil {
		return err
	}
	host, err := hostOf(v, room, b.Booking)
	if err != nil {
		return err
	}
	b.host, b.Lacks, b.Tenancy = host, room.Facts.Lacks(), room.ProbablyTenancy()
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
	return b.readChecks(v, room, booking, accepted)
}

func hostOf(v marketplace.View, room *marketplace.Room, booking marketplace.ID) (*notice.Agreement, error) {
	host := &notice.Agreement{ID: booking, Room: room.ID, Person: cmp.Or(room.Facts.Host, room.Owner), Org: room.Facts.HostOrg}
	host.OfTrust = host.Person.IsZero() && room.Facts.Supply != marketplace.SupplyHome
	return host, host.Describe(v)
}

// readChecks finds every reason not to confirm a booking together with others.
func (b *bed) readChecks(v marketplace.View, room *marketplace.Room, booking *marketplace.Booking, accepted []marketplace.BookingRow) (err error) {
	if b.Clearance, err = room.Clearance(v); err != nil {
		return err
	}
	drafts, err := marketplace.ConfirmBooking{Booking: b.Booking}.Decide(v)
	if err != nil {
		b.refused, b.Check = true, marketplace.Sentence(err)
		return nil
	}
	checks, err := room.Cautions(v, booking)
	if err != nil {
		checks = []string{"Settle could not check whether this room meets the guest’s needs. Check this yourself before you confirm."}
	}
	needs, _ := booking.NeedsNow(v) // the checks say if they cannot be read
	b.Question = needs.Question(&room.Facts)
	if len(drafts) > 1 {
		checks = append(checks, "Confirming this booking also cancels the guest’s booking for a room that is no longer available.")
	}
	for _, other := range accepted {
		if b.Check == "" && other.Booking != b.Booking && other.Arrival == b.Arrival && other.Dates.Overlaps(b.Nights) {
			b.Check = "Another host has also accepted this guest for these nights. Only confirm one of the bookings."
		}
	}
	for _, check := range checks {
		if !strings.Contains(b.Check, check) { // a search has its cautions already
			b.Check = strings.TrimSpace(b.Check + " " + check)
		}
	}
	return nil
}
