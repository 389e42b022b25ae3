package travel_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
)

func (w *world) followUp() {
	for _, message := range sure(w.store.Journey(w.t.Context(), w.anju)).Messages {
		w.do(arrivals.FollowUpMessage{Arrival: w.anju, Key: message.Key})
	}
}

func TestSomeoneIsNotReadyUntilTheirEmailIsFollowedUp(t *testing.T) {
	for topic, want := range map[arrivals.MessageTopic]string{arrivals.MessageFlight: "Flight change reported", arrivals.MessageMove: "Wants another room"} {
		w := readyWorld(t)
		w.do(arrivals.RecordMessage{Arrival: w.anju, Topic: arrivals.MessageBuddy})
		expect.Equal(t, w.check().IsReady(), true)
		for _, words := range []string{"Please call", "Please call again"} {
			w.do(arrivals.RecordMessage{Arrival: w.anju, Topic: topic, Booking: w.booking, Words: words})
		}
		if topic == arrivals.MessageMove {
			w.do(safety.RecordChoice{Booking: w.booking})
		}
		expect.Equal(t, w.check().Summary(), want)
		row := w.overview(0)[0] // although she lands too far ahead to be listed otherwise
		expect.Equal(t, row.Lacks[0].Title(), want)
		expect.Equal(t, row.Ready[arrivals.WantBed].State, arrivals.ProvisionToCheck)
		expect.Equal(t, row.Ready[arrivals.WantPickup].State == arrivals.ProvisionToCheck, topic == arrivals.MessageFlight)
		w.followUp()
		expect.Equal(t, w.check().Sentence(), "Ready to travel.")
		expect.Equal(t, w.isAllGreen(), true)
	}
}

func TestARefusalEndsWithItsBooking(t *testing.T) {
	w := readyWorld(t)
	w.do(arrivals.RecordMessage{Arrival: w.anju, Topic: arrivals.MessageMove, Booking: w.booking})
	w.do(bookings.CancelBooking{Booking: w.booking, Side: core.SideGuest, Reason: core.ReasonPlansChanged})
	expect.Equal(t, w.check().RefusesRoom(), false)
}

func TestARefusalByPhoneLastsUntilTheGuestAgrees(t *testing.T) {
	w := readyWorld(t)
	w.do(safety.RecordChoice{Booking: w.booking})
	expect.Equal(t, w.check().Codes(), []string{"room_refused"})
	expect.Equal(t, w.isAllGreen(), false)
	w.do(safety.RecordChoice{Booking: w.booking, Agreed: true})
	expect.Equal(t, w.check().IsReady(), true)
}

func TestARoomWithoutSafetyDatesIsNotGreen(t *testing.T) {
	w := readyWorld(t)
	w.do(rooms.ChangeRoom{Room: w.room, Facts: sure(w.store.RoomDetail(t.Context(), w.room)).Facts, Safety: &rooms.RoomSafety{}})
	expect.Equal(t, w.check().Codes(), []string{"safety_dates"})
	expect.Equal(t, w.isAllGreen(), false)
}
