package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func TestAHostsMoneyHidesAnUntoldDeparture(t *testing.T) {
	t.Run("rent that has been sent", func(t *testing.T) {
		p := storetest.NewMailing(t)
		p.Do(p.Lead, p.TrustPays())
		moveInWithPack(p)
		p.SetDay(27)
		p.Do(p.Lead, storetest.Must(p.Lead.PaymentBooks(t.Context(), "RXX")).List(p.Dates.From))
		sent := storetest.Must(p.Host.OwnYear(t.Context())).Sent
		p.Do(p.Lead, bookings.MarkLeft{Booking: p.Booking, On: p.Dates.From + 3})
		expect.Equal(t, storetest.Must(p.Host.OwnYear(t.Context())), payment.TaxYear{Sent: sent})

		tellHost(p, p.Lead)
		y := storetest.Must(p.Host.OwnYear(t.Context()))
		expect.Equal(t, y, payment.TaxYear{Sent: sent, Reductions: storetest.EarnedThisYear(t, p.Host, core.DateOf(p.Clock.Time)) - sent})
	})
	t.Run("a sharer with another payer", func(t *testing.T) {
		p := storetest.NewMailing(t)
		p.Host = storetest.Invite(t, p.Founder, p.Clock, t.TempDir(), "Owen Vale", "RA2", core.RoleHost)
		storetest.Exchange(t, p.Founder, p.Host)
		home := storetest.Must(p.Host.RoomDetail(t.Context(), storetest.AddRoomAt(t, p.Host, p.Clock, 1, "9 Ash Road, Guildford"))).Facts.Home
		p.Room = p.Do(p.Host, storetest.Listing(func(l *rooms.ListRoom) { l.Facts.Home, l.Facts.Guests = home, 2 }))
		p.Guest = storetest.AddArrival(t, p.Lead, p.Clock, "RXX")
		p.Do(p.Lead, payment.SetDefault{Org: "RXX", Terms: core.PaymentTerms{Payer: core.PayerGuest}})
		p.Do(p.Lead, payment.Set{Arrival: p.Guest, Terms: core.PaymentTerms{Payer: core.PayerTrust}})
		p.Booking = p.Do(p.Lead, bookings.RequestBooking{Room: p.Room, Arrivals: []core.ID{p.Guest, storetest.AddArrival(t, p.Lead, p.Clock, "RXX")}, Dates: p.Dates})
		p.Do(p.Host, bookings.AcceptBooking{Booking: p.Booking})
		p.Do(p.Lead, bookings.ConfirmBooking{Booking: p.Booking})
		moveInWithPack(p)
		p.SetDay(10)
		before := storetest.Must(p.Host.OwnYear(t.Context()))
		expect.Equal(t, before.NotSent > 0 && before.FromGuests > 0, true, before)
		p.Do(p.Lead, bookings.RemoveGuest{Booking: p.Booking, Arrival: p.Guest, On: p.Dates.From + 3})
		expect.Equal(t, storetest.Must(p.Host.OwnYear(t.Context())), before)

		tellHost(p, p.Lead)
		after := storetest.Must(p.Host.OwnYear(t.Context()))
		expect.Equal(t, after.Earned(), before.Earned())
		expect.AtLeast(t, after.FromGuests, before.FromGuests+1)
	})
}
