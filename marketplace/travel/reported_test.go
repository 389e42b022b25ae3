package travel_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/safety"
)

func (w *world) followUp() {
	for _, message := range sure(w.store.Journey(w.t.Context(), w.anju)).Messages {
		w.do(m.FollowUpMessage{Arrival: w.anju, Key: message.Key})
	}
}

func TestSomeoneIsNotReadyUntilTheirEmailIsFollowedUp(t *testing.T) {
	for topic, want := range map[m.MessageTopic]string{m.MessageFlight: "Flight change reported", m.MessageMove: "Wants another room"} {
		w := readyWorld(t)
		w.do(m.RecordMessage{Arrival: w.anju, Topic: m.MessageBuddy})
		expect.Equal(t, w.check().IsReady(), true)
		for _, words := range []string{"Please call", "Please call again"} {
			w.do(m.RecordMessage{Arrival: w.anju, Topic: topic, Booking: w.booking, Words: words})
		}
		if topic == m.MessageMove {
			w.do(safety.RecordChoice{Booking: w.booking})
		}
		expect.Equal(t, w.check().Summary(), want)
		row := w.overview(0)[0] // although she lands too far ahead to be listed otherwise
		expect.Equal(t, row.Lacks[0].Title(), want)
		expect.Equal(t, row.Ready[m.WantBed].State, m.ProvisionToCheck)
		expect.Equal(t, row.Ready[m.WantPickup].State == m.ProvisionToCheck, topic == m.MessageFlight)
		w.followUp()
		expect.Equal(t, w.check().Sentence(), "Ready to travel.")
		expect.Equal(t, w.isAllGreen(), true)
	}
}

func TestARefusalEndsWithItsBooking(t *testing.T) {
	w := readyWorld(t)
	w.do(m.RecordMessage{Arrival: w.anju, Topic: m.MessageMove, Booking: w.booking})
	w.do(m.CancelBooking{Booking: w.booking, Side: m.SideGuest, Reason: m.ReasonPlansChanged})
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
	w.do(m.ChangeRoom{Room: w.room, Facts: sure(w.store.RoomDetail(t.Context(), w.room)).Facts, Safety: &m.RoomSafety{}})
	expect.Equal(t, w.check().Codes(), []string{"safety_dates"})
	expect.Equal(t, w.isAllGreen(), false)
}
