package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/sqlite"
)

func (k *keeping) secondRecord(given string) m.ID {
	return k.do(k.lead, m.RecordArrival{
		Facts:    m.ArrivalFacts{Group: "nurse", At: m.InstantOf(k.c.now.AddDate(0, 0, 1)), Airport: "LHR", Nights: 28},
		Personal: m.Personal{Given: given, Family: "Guest"},
	})
}

func TestAStopCoversTheBookingsOfAMergedRecord(t *testing.T) {
	t.Parallel()
	for _, stopFirst := range []bool{true, false} {
		k := newKeeping(t, m.RoleHost|m.RoleLead)
		k.hosts()
		other := k.secondRecord("Adaeze")
		booking := k.do(k.lead, m.RequestBooking{Room: k.newRoom, Arrivals: []m.ID{other}, Dates: k.dates})
		if stopFirst {
			k.stop()
		}
		k.do(k.lead, m.SamePerson{Arrival: k.guest, Other: other})
		if !stopFirst {
			k.stop()
		}
		k.do(k.newHost, m.WriteLetter{About: booking, Text: newMessage})
		expect.Contains(t, sure(sqlite.EverythingOpened(t.Context(), k.lead)), newMessage)
		expect.Lacks(t, sure(sqlite.EverythingOpened(t.Context(), k.hana)), newMessage, "stop first:", stopFirst)
	}
}

func TestASharerWhoIsTakenOffARequestNeedsABedAgain(t *testing.T) {
	t.Parallel()
	k := newKeeping(t, m.RoleHost)
	facts := sure(k.newHost.RoomDetail(t.Context(), k.newRoom)).Facts
	facts.Guests = 2
	k.do(k.newHost, m.ChangeRoom{Room: k.newRoom, Facts: facts})
	sharer := k.secondRecord("Bola")
	k.do(k.lead, m.CallHosts{Arrivals: []m.ID{k.guest, sharer}, Nights: k.dates, Rooms: []m.ID{k.newRoom}})
	expect.Len(t, sure(k.lead.Market(t.Context())).People, 0)
	request := sure(k.lead.Bookings(t.Context(), m.BookingFilter{}))[0].Booking
	k.do(k.lead, m.RemoveGuest{Booking: request, Arrival: sharer})
	waiting := sure(k.lead.Market(t.Context())).People
	expect.Len(t, waiting, 1)
	expect.Equal(t, waiting[0].Arrival, sharer)
}
