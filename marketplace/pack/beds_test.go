package pack_test

import (
	"fmt"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/volunteers"
)

// sharers are 2 nurses on one flight, with a twin room and a car that has 2 seats.
type sharers struct {
	anju, bea             *world
	room, booking, driver core.ID
	lands                 core.Instant
}

func newSharers(t *testing.T) *sharers {
	s := &sharers{lands: landing(1, 14, 9)}
	w := newWorld(t, s.lands)
	bea := w.do(arrivals.RecordArrival{Facts: nurse(s.lands), Personal: core.Personal{Given: "Bea", Family: "Second", Flight: "AI 161"}}).Began[0]
	s.anju, s.bea, s.room = w, &world{t: t, store: w.store, arrival: bea}, w.room(2)
	s.booking = s.accepted(s.room, w.arrival, bea)
	w.do(bookings.ConfirmBooking{Booking: s.booking})
	s.driver = core.PersonOf(w.do(members.InvitePerson{Name: "Dario Vale", Org: "RA2", Roles: core.RoleVolunteer}).Refs[0])
	car := w.do(volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferPickup, Volunteer: s.driver, Capacity: 2, Airports: []string{"LHR"}}}).Began[0]
	for _, passenger := range []core.ID{w.arrival, bea} {
		w.do(volunteers.AcceptPairing{Pairing: w.do(volunteers.AskVolunteer{Offer: car, Arrival: passenger}).Began[0], Phone: "07700 900123"})
	}
	return s
}

func (s *sharers) accepted(room core.ID, guests ...core.ID) core.ID {
	dates := core.Range{From: s.lands.Date(), To: s.lands.Date() + 28}
	booking := s.anju.do(bookings.RequestBooking{Room: room, Arrivals: guests, Dates: dates, Instead: s.booking}).Began[0]
	s.anju.do(bookings.AcceptBooking{Booking: booking})
	return booking
}

func (s *sharers) detail() *bookings.BookingDetail {
	d, err := s.anju.store.BookingDetail(s.anju.t.Context(), s.booking)
	expect.NoError(s.anju.t, err)
	return &d
}

func (s *sharers) agreement() string {
	room, err := s.anju.store.RoomDetail(s.anju.t.Context(), s.room)
	expect.NoError(s.anju.t, err)
	return fmt.Sprint(report.Agreement(s.detail(), &room, report.Payment{}, "Trial", now).Sections)
}

func (s *sharers) beaNeeds(needs core.Needs) {
	facts := nurse(s.lands)
	facts.Needs = needs
	s.bea.do(arrivals.ChangeArrival{Arrival: s.bea.arrival, Facts: facts})
}

func TestARemovedGuestIsNotSentToTheRoomOrNamedInItsAgreement(t *testing.T) {
	for _, gone := range []string{"Anju", "Bea"} {
		t.Run(gone, func(t *testing.T) {
			s := newSharers(t)
			goes, stays := s.anju, s.bea
			if gone == "Bea" {
				goes, stays = stays, goes
			}
			hers, others := text(goes.pack()), text(stays.pack())
			goes.do(bookings.RemoveGuest{Booking: s.booking, Arrival: goes.arrival})

			for _, detail := range []string{"Elm Road", "Attic", "£90"} {
				expect.Contains(t, hers, detail)
				expect.Lacks(t, text(goes.pack()), detail)
			}
			expect.Contains(t, text(goes.pack()), "No room is confirmed yet")
			expect.Contains(t, others, "You will share this bedroom with 1 other guest.")
			expect.Contains(t, others, "Your part is £180 ")
			expect.Contains(t, text(stays.pack()), "The rent for this stay comes to £360.")
			expect.Contains(t, goes.pack().Arrival.Bookings[0].Guest, gone, "her own page")
			expect.Lacks(t, s.agreement(), gone)
			expect.Equal(t, strings.Count(s.agreement(), stays.pack().Arrival.Name), 2, "as the guest, and to sign")

			goes.do(bookings.RestoreGuest{Booking: s.booking, Arrival: goes.arrival})
			expect.Equal(t, text(goes.pack()), hers)
			expect.Contains(t, s.agreement(), gone)
		})
	}
}

func TestTheTaskAboutASecondRoomMovesOnlyItsGuest(t *testing.T) {
	s := newSharers(t)
	next := s.accepted(s.bea.room(1), s.bea.arrival)
	task := s.bea.pack().Arrival.Tasks[0]
	expect.Equal[command.Command](t, task.Ways()[0].Do, bookings.MoveBooking{Booking: s.booking, To: next, On: s.lands.Date()})
	s.bea.do(task.Ways()[0].Do)
	s.bea.do(bookings.ConfirmBooking{Booking: next})
	expect.Equal(t, s.detail().GuestNames(), []string{"Anju Kurian"})
	expect.Equal(t, s.anju.doubts(s.lands)+s.bea.doubts(s.lands), "")
}
