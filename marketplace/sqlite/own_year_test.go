package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
)

// earnedThisYear returns a host's rent in the current tax year.
func earnedThisYear(t *testing.T, s *sqlite.Store, today core.Date) core.Pence {
	for _, y := range sure(s.HostYears(t.Context(), core.ID{})) {
		if y.From == command.TaxYearOf(today).From {
			return y.Earned + y.OtherEarned
		}
	}
	return 0
}

func TestAHostsMoneyHidesAnUntoldDeparture(t *testing.T) {
	t.Run("rent that has been sent", func(t *testing.T) {
		p := newMailing(t)
		p.do(p.lead, p.trustPays())
		p.moveInWithPack()
		p.day(27)
		p.do(p.lead, sure(p.lead.PaymentBooks(t.Context(), "RXX")).List(p.dates.From))
		sent := sure(p.host.OwnYear(t.Context())).Sent
		p.do(p.lead, bookings.MarkLeft{Booking: p.booking, On: p.dates.From + 3})
		expect.Equal(t, sure(p.host.OwnYear(t.Context())), payment.TaxYear{Sent: sent})

		p.tellHost(p.lead)
		y := sure(p.host.OwnYear(t.Context()))
		expect.Equal(t, y, payment.TaxYear{Sent: sent, Reductions: earnedThisYear(t, p.host, core.DateOf(p.c.now)) - sent})
	})
	t.Run("a sharer with another payer", func(t *testing.T) {
		p := newMailing(t)
		p.host = invite(t, p.founder, p.c, t.TempDir(), "Owen Vale", "RA2", core.RoleHost)
		even(t, p.founder, p.host)
		home := sure(p.host.RoomDetail(t.Context(), liveAt(t, p.host, p.c, 1, "9 Ash Road, Guildford"))).Facts.Home
		p.room = p.do(p.host, room(func(l *rooms.ListRoom) { l.Facts.Home, l.Facts.Guests = home, 2 }))
		p.guest = theArrival(t, p.lead, p.c, "RXX")
		p.do(p.lead, payment.SetDefault{Org: "RXX", Terms: core.PaymentTerms{Payer: core.PayerGuest}})
		p.do(p.lead, payment.Set{Arrival: p.guest, Terms: core.PaymentTerms{Payer: core.PayerTrust}})
		p.booking = p.do(p.lead, bookings.RequestBooking{Room: p.room, Arrivals: []core.ID{p.guest, theArrival(t, p.lead, p.c, "RXX")}, Dates: p.dates})
		p.do(p.host, bookings.AcceptBooking{Booking: p.booking})
		p.do(p.lead, bookings.ConfirmBooking{Booking: p.booking})
		p.moveInWithPack()
		p.day(10)
		before := sure(p.host.OwnYear(t.Context()))
		expect.Equal(t, before.NotSent > 0 && before.FromGuests > 0, true, before)
		p.do(p.lead, bookings.RemoveGuest{Booking: p.booking, Arrival: p.guest, On: p.dates.From + 3})
		expect.Equal(t, sure(p.host.OwnYear(t.Context())), before)

		p.tellHost(p.lead)
		after := sure(p.host.OwnYear(t.Context()))
		expect.Equal(t, after.Earned(), before.Earned())
		expect.AtLeast(t, after.FromGuests, before.FromGuests+1)
	})
}
