package payments_test

import (
	"testing"
	"time"

	"settle.example/settle/app/screen/payments"
	"settle.example/settle/app/screen/smallscheme"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
)

// nights are those of every stay: 10 in January 2027.
var nights = core.Range{From: core.NewDate(2027, time.January, 11), To: core.NewDate(2027, time.January, 21)}

var (
	allMonths = ui.To(ui.PagePayments)
	january   = allMonths.Set("month", "2027-01")
)

// scheme has one stay with Joan Whitfield, at £100 a week.
type scheme struct {
	*smallscheme.Scheme
	guest, booking core.ID
}

// booked is on 5 January, when the stay is confirmed. Nobody has said who pays.
func booked(t *testing.T) *scheme {
	t.Helper()
	s := &scheme{Scheme: smallscheme.New(t)}
	s.guest, s.booking = s.book("Joan Whitfield", "Anju", 100_00)
	return s
}

func (s *scheme) book(host, name string, week core.Pence) (guest, booking core.ID) {
	room := s.Room(s.Member(host), func(c *rooms.ListRoom) { c.Week = week })
	guest = s.Guest(name, int(nights.From-s.Today()))
	booking = s.Do(s.Founder, bookings.RequestBooking{Room: room, Arrivals: []core.ID{guest}, Dates: nights}).Began[0]
	s.Do(s.Founder, bookings.AcceptBooking{Booking: booking, Via: core.ViaPhone})
	s.Do(s.Founder, bookings.ConfirmBooking{Booking: booking})
	return guest, booking
}

// trustPays makes the trust pay for so many nights of each stay, or for all if that is zero.
func (s *scheme) trustPays(first int) *scheme {
	s.Do(s.Founder, payment.SetDefault{Org: "RA2", Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: first}})
	return s
}

// completed ends on 2 February, when the arrival and departure are recorded.
func (s *scheme) completed() *scheme {
	s.Now = time.Date(2027, time.February, 2, 9, 0, 0, 0, time.UTC)
	s.Do(s.Founder, bookings.MarkArrived{Booking: s.booking, On: nights.From})
	s.Do(s.Founder, bookings.MarkLeft{Booking: s.booking, On: nights.To})
	return s
}

func (s *scheme) month(day core.Date) *payment.Month {
	s.T.Helper()
	month, err := payment.ReadMonth(s.T.Context(), s.Founder.Store, "RA2", day, s.Today())
	expect.NoError(s.T, err)
	return month
}

func (s *scheme) export(day core.Date) { s.Do(s.Founder, s.month(day).List) }

func (s *scheme) facts() bookings.PaymentFacts {
	s.T.Helper()
	facts, err := s.Founder.PaymentFacts(s.T.Context(), "RA2")
	expect.NoError(s.T, err)
	return facts
}

func (s *scheme) open(r ui.Route) (*uitest.Desk, ui.Screen) {
	d := s.Desk(s.Founder)
	page := payments.New(d, s.Founder.Store, r)
	d.Put(page)
	return d, page
}
