package payment_test

import (
	"context"
	"slices"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
)

// trust answers a store's queries from a marketplace in memory. It pays for every night, and rooms cost £10 a night.
type trust struct {
	*markettest.World
	t        *testing.T
	lead     *markettest.Device
	hosts    map[string]*markettest.Device
	sam, uma core.ID // their bookings; see owingForJanuary
}

func newTrust(t *testing.T) *trust {
	x := &trust{World: markettest.NewWorld(t), t: t, hosts: map[string]*markettest.Device{}}
	x.lead = x.Join("Ruth Vale", "RA2", core.RoleLead)
	x.lead.Do(payment.SetDefault{Org: "RA2", Terms: trustPays(0)})
	return x
}

func (x *trust) book(host string, dates core.Range, lands core.Date) core.ID {
	if x.hosts[host] == nil {
		x.hosts[host] = x.Join(host, "RA2", core.RoleHost)
	}
	room := x.hosts[host].Room(func(c *rooms.ListRoom) { c.Week = 7000 })
	guest := x.lead.Arrival(func(c *arrivals.RecordArrival) { c.Facts.At = core.InstantOf(lands.Time().Add(12 * time.Hour)) })
	return x.lead.Booked(x.hosts[host], room, guest, dates)
}

// owingForJanuary ends on 3 February. Sam is owed £100 and Uma £200, for nights from 5 January.
func (x *trust) owingForJanuary() *trust {
	x.sam, x.uma = x.book("Sam", theNights(january+4, 10), january+4), x.book("Uma", theNights(january+4, 20), january+4)
	x.AdvanceTo(february + 2)
	for _, id := range []core.ID{x.sam, x.uma} {
		x.lead.Do(bookings.MarkArrived{Booking: id, On: january + 4})
		x.lead.Do(bookings.MarkLeft{Booking: id})
	}
	return x
}

func (x *trust) month(day core.Date) *payment.Month {
	x.t.Helper()
	month, err := payment.ReadMonth(x.t.Context(), x, "RA2", day, x.Today())
	expect.NoError(x.t, err)
	return month
}

func (x *trust) payee(host string) payment.Payee { return payment.Payee{ID: x.hosts[host].Person} }

func (x *trust) books() *payment.Books {
	b := &payment.Books{Orgs: []string{"RA2"}, Today: x.Today(), Rooms: map[core.ID]*core.Room{}, Landings: map[core.ID]core.Instant{}}
	b.Facts, _ = x.PaymentFacts(x.t.Context(), "RA2")
	b.Exports, b.Paid, b.Payees = x.entries(core.RentExported{}.Kind()), x.entries(core.RentPaid{}.Kind()), x.entries(core.PayeePaid{}.Kind())
	for _, id := range x.RoomIDs() {
		room := x.Room(id)
		b.Stays = append(b.Stays, markettest.StaysOf(x.System(), room, b.Today)...)
		for _, each := range room.Bookings {
			b.Rooms[each.ID], b.Landings[each.ID] = room, bookings.FirstLanding(x.lead.View(), each)
			b.Bookings = append(b.Bookings, payment.Booking{BookingRow: x.row(each.ID), Everyone: each.Facts.People})
			b.AddOverdue(room, each)
		}
	}
	return b
}

// entries returns the statements that have reached the lead's computer.
func (x *trust) entries(kinds ...string) (all []*core.Entry) {
	for _, w := range x.Written() {
		if slices.Contains(kinds, w.Entry.Kind) && x.lead.View().Complete(w.Entry.Ref) {
			all = append(all, w.Entry)
		}
	}
	return all
}

func (x *trust) row(id core.ID) bookings.BookingRow {
	room, err := x.lead.View().RoomOfBooking(id)
	expect.NoError(x.t, err)
	b := x.Booking(id)
	return bookings.BookingRow{
		Booking: id, Room: room.ID, Arrival: b.Facts.People[0], GuestOrg: "RA2", Guest: "Bea Lodger",
		State: b.State, Dates: b.Dates, Week: b.Week, ArrivedOn: b.ArrivedOn, LeftOn: b.LeftOn,
	}
}

func (x *trust) PaymentBooks(context.Context, string) (*payment.Books, error) { return x.books(), nil }

func (x *trust) WhoPays(ctx context.Context, booking core.ID) (payment.Stay, error) {
	return stubs{x}.WhoPays(ctx, booking)
}

func (x *trust) WithView(_ context.Context, read func(command.View) error) error {
	return read(x.lead.View())
}

func (x *trust) PaymentFacts(_ context.Context, org string) (bookings.PaymentFacts, error) {
	terms := x.entries(core.PaymentDefaultSet{}.Kind(), core.PaymentSet{}.Kind(), core.GuestPayerSet{}.Kind(), core.TermsCarried{}.Kind())
	return bookings.PaymentFactsOf(x.System(), x.lead.View().Actor(), terms, org, x.Today()), nil
}

func (x *trust) Stays(_ context.Context, f nights.Filter) ([]nights.Stay, error) {
	return nights.SelectStays(x.books().Stays, f, x.System()), nil
}

func (x *trust) Bookings(_ context.Context, f bookings.BookingFilter) (all []bookings.BookingRow, _ error) {
	for _, b := range x.books().Bookings {
		if b.Arrival == f.Arrival || b.State.In(f.States...) && b.Dates.Overlaps(core.Range{From: f.From, To: f.To}) {
			all = append(all, b.BookingRow)
		}
	}
	return all, nil
}

func (x *trust) BookingDetail(_ context.Context, id core.ID) (bookings.BookingDetail, error) {
	return bookings.BookingDetail{BookingRow: x.row(id), Fold: *x.Booking(id)}, nil
}

func (x *trust) RoomDetail(_ context.Context, id core.ID) (rooms.RoomDetail, error) {
	detail := rooms.RoomDetail{Room: *x.Room(id)}
	for name, host := range x.hosts {
		if host.Person == detail.Facts.Host {
			detail.HostName = name
		}
	}
	return detail, nil
}
