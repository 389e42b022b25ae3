package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/sqlite"
)

// The rent owed and a month's packs read who pays for each stay in turn. Allocations stand in for time.
func TestWhoPaysForAStayCostsTheSameAmongManyBookings(t *testing.T) {
	const others = 20
	s, c := found(t)
	lands := m.InstantOf(c.now.AddDate(0, 0, 30))
	book := func(n byte) m.ID {
		room := do(t, s, m.ListRoom{Words: m.RoomWords{Title: "Attic"}, Week: 9000, Live: true, Facts: m.RoomFacts{
			HostOrg: "RA2", Outcode: "GU2", Area: "Guildford", Cell: m.Cell{Lat: 5124, Lon: -60}, Guests: 1,
			Pending: true, Import: [16]byte{1, n},
		}}).Subjects[0]
		facts := m.ArrivalFacts{Org: "RA2", Group: "nurse", At: lands, Nights: 28, Needs: m.NeedHalalKitchen}
		guest := do(t, s, m.RecordArrival{Facts: facts, Personal: m.Personal{Given: "Adaeze"}}).Began[0]
		do(t, s, m.RequestBooking{Room: room, Arrivals: []m.ID{guest}, Dates: facts.Stay()})
		booking := sure(s.Bookings(t.Context(), m.BookingFilter{Arrival: guest}))[0].Booking
		do(t, s, m.AcceptBooking{Booking: booking})
		do(t, s, m.NameTeam{Arrival: guest, Role: m.TeamManager, Name: "Sam Example"}) // after an edit, a room may not fit
		return booking
	}
	do(t, s, payment.SetDefault{Org: "RA2", Terms: m.PaymentTerms{Payer: m.PayerTrust, Nights: 28}})
	first := sure(s.BookingDetail(t.Context(), book(others)))
	cost := func() int {
		return int(testing.AllocsPerRun(5, func() { expect.Equal(t, sure(payment.Read(t.Context(), s, &first)).Recorded(), true) }))
	}
	alone := cost()
	for n := range byte(others) {
		book(n)
	}
	expect.AtMost(t, (cost()-alone)/others, 3)
	expect.Contains(t, sure(sqlite.MisfitPlan(t.Context(), s))[0], "SEARCH b USING INTEGER PRIMARY KEY")
}
