package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
)

// secondRecord records another arrival with the guest's family name and landing.
func (k *keeping) secondRecord(given string) core.ID {
	return k.do(k.lead, arrivals.RecordArrival{
		Facts:    core.ArrivalFacts{Group: "nurse", At: core.InstantOf(k.c.now.AddDate(0, 0, 1)), Airport: "LHR", Nights: 28},
		Personal: core.Personal{Given: given, Family: "Guest"},
	})
}

func TestAStopCoversTheBookingsOfAMergedRecord(t *testing.T) {
	t.Parallel()
	for _, stopFirst := range []bool{true, false} {
		k := newKeeping(t, core.RoleHost|core.RoleLead)
		k.hosts()
		other := k.secondRecord("Adaeze")
		booking := k.do(k.lead, bookings.RequestBooking{Room: k.newRoom, Arrivals: []core.ID{other}, Dates: k.dates})
		if stopFirst {
			k.stop()
		}
		k.do(k.lead, amend.SamePerson{Arrival: k.guest, Other: other})
		if !stopFirst {
			k.stop()
		}
		k.do(k.newHost, bookings.WriteLetter{About: booking, Text: newMessage})
		expect.Contains(t, sure(sqlite.EverythingOpened(t.Context(), k.lead)), newMessage)
		expect.Lacks(t, sure(sqlite.EverythingOpened(t.Context(), k.hana)), newMessage, "stop first:", stopFirst)
	}
}

func TestASharerWhoIsTakenOffARequestNeedsABedAgain(t *testing.T) {
	t.Parallel()
	k := newKeeping(t, core.RoleHost)
	facts := sure(k.newHost.RoomDetail(t.Context(), k.newRoom)).Facts
	facts.Guests = 2
	k.do(k.newHost, rooms.ChangeRoom{Room: k.newRoom, Facts: facts})
	sharer := k.secondRecord("Bola")
	k.do(k.lead, bookings.CallHosts{Arrivals: []core.ID{k.guest, sharer}, Nights: k.dates, Rooms: []core.ID{k.newRoom}})
	expect.Len(t, sure(k.lead.Market(t.Context())).People, 0)
	request := sure(k.lead.Bookings(t.Context(), bookings.BookingFilter{}))[0].Booking
	k.do(k.lead, bookings.RemoveGuest{Booking: request, Arrival: sharer})
	waiting := sure(k.lead.Market(t.Context())).People
	expect.Len(t, waiting, 1)
	expect.Equal(t, waiting[0].Arrival, sharer)
}
