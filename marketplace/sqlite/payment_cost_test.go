package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
)

// The rent owed and a month's packs read who pays for each stay in turn. Allocations stand in for time.
func TestWhoPaysForAStayCostsTheSameAmongManyBookings(t *testing.T) {
	const others = 20
	s, c := found(t)
	lands := core.InstantOf(c.now.AddDate(0, 0, 30))
	book := func(n byte) core.ID {
		room := do(t, s, rooms.ListRoom{Words: rooms.RoomWords{Title: "Attic"}, Week: 9000, Live: true, Facts: core.RoomFacts{
			HostOrg: "RA2", Outcode: "GU2", Area: "Guildford", Cell: core.Cell{Lat: 5124, Lon: -60}, Guests: 1,
			Pending: true, Import: [16]byte{1, n},
		}}).Subjects[0]
		facts := core.ArrivalFacts{Org: "RA2", Group: "nurse", At: lands, Nights: 28, Needs: core.NeedHalalKitchen}
		guest := do(t, s, arrivals.RecordArrival{Facts: facts, Personal: core.Personal{Given: "Adaeze"}}).Began[0]
		do(t, s, bookings.RequestBooking{Room: room, Arrivals: []core.ID{guest}, Dates: facts.Stay()})
		booking := sure(s.Bookings(t.Context(), bookings.BookingFilter{Arrival: guest}))[0].Booking
		do(t, s, bookings.AcceptBooking{Booking: booking})
		do(t, s, arrivals.NameTeam{Arrival: guest, Role: core.TeamManager, Name: "Sam Example"}) // after an edit, a room may not fit
		return booking
	}
	do(t, s, payment.SetDefault{Org: "RA2", Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: 28}})
	first := sure(s.BookingDetail(t.Context(), book(others)))
	cost := func() int {
		return int(testing.AllocsPerRun(5, func() { expect.Equal(t, sure(payment.ReadStay(t.Context(), s, &first)).Recorded(), true) }))
	}
	alone := cost()
	for n := range byte(others) {
		book(n)
	}
	expect.AtMost(t, (cost()-alone)/others, 3)
	expect.Contains(t, sure(sqlite.MisfitPlan(t.Context(), s))[0], "SEARCH b USING INTEGER PRIMARY KEY")
}

// The date stays the same throughout, because a new day is always compared afresh.
func TestHomeKeepsUpWithExportedRentDuringADay(t *testing.T) {
	k := newLedByHana(t)
	k.c.runOn(t, 3, k.everyone...)
	k.do(k.lead, bookings.MarkArrived{Booking: k.own, On: k.dates.From})
	k.do(k.lead, payment.SetDefault{Org: "RXX", From: k.dates.From, Terms: core.PaymentTerms{Payer: core.PayerTrust, Nights: 28}})
	k.c.runOn(t, 3, k.everyone...)
	export := func() { sure(k.lead.Do(t.Context(), sure(k.lead.PaymentBooks(t.Context(), "RXX")).List(k.dates.From))) }
	warned := func() bool { return k.hasTask(k.lead, "exported_rent_changed") }
	addArrival := func() {
		facts := core.ArrivalFacts{Org: "RXX", Group: "nurse", At: core.InstantOf(k.c.now.AddDate(0, 0, 30)), Nights: 28}
		k.do(k.lead, arrivals.RecordArrival{Facts: facts, Personal: core.Personal{Given: "Adaeze"}})
	}
	export()
	expect.Equal(t, warned(), false)

	k.do(k.lead, bookings.MarkLeft{Booking: k.own, On: k.dates.From + 1})
	addArrival()
	expect.Equal(t, warned(), true, "an unrelated change must not hide the departure")
	addArrival()
	expect.Equal(t, warned(), true)

	export()
	expect.Equal(t, warned(), false)
}
