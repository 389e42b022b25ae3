package today_test

import (
	"testing"

	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/today"
)

// askHosts starts a search for Ada's bed, in which one host has just been asked.
func (h *home) askHosts() *m.CallStatus {
	room := h.sam.Room()
	b := *h.w.Booking(h.ruth.Request(room, h.ada, fortnight))
	r := *h.w.Room(room)
	h.calls = map[m.ID][]m.CallStatus{h.ada: {{
		Call: &m.Call{Facts: m.ArrivalCall{Hours: 24}}, State: m.CallAsking, Nights: fortnight,
		Requests: []m.CallRequest{{Room: &r, Booking: &b, Event: m.TurnAsked}},
	}}}
	return &h.calls[h.ada][0]
}

func takenBySomeoneElse(x *m.CallRequest) {
	x.Booking.State, x.Booking.Reason = m.StateDeclined, m.ReasonDatesNoLongerFree
	x.Room.Bookings = []*m.Booking{{Held: fortnight, Facts: m.BookingFacts{People: []m.ID{otherID}}}}
}

func TestASearchSaysWhatEachHostHasDone(t *testing.T) {
	var s *m.CallStatus
	var x *m.CallRequest
	start := func(h *home) {
		s = h.askHosts()
		x = &s.Requests[0]
	}
	state := func(to m.BookingState) func(*home) {
		return func(*home) { x.Booking.State, x.Booking.ConfirmBy = to, at(3, 9) }
	}
	accept := state(m.StateAccepted)
	words := func(h *home) (text string) {
		for _, row := range today.CallRows(h, []m.ArrivalRow{h.arrival}) {
			text += row.Words + " Room: " + row.RoomTitle
		}
		return text
	}
	checkText(t, words, start, homeCases{
		{"just asked", asIs, "has until … no more reserve rooms … Room: Attic … never not answered"},
		{"their turn is over", func(*home) { x.Booking.RequestedAt = at(-9, 9) }, "The host of “Attic” has not answered yet"},
		{"accepted", accept, "has accepted. Confirm the booking by 18 January"},
		{"booked", state(m.StateConfirmed), "is booked"},
		{"declined", state(m.StateDeclined), "“Attic” declined. … never Room: Attic"},
		{"expired", state(m.StateExpired), "did not answer"},
		{"not confirmed", func(*home) { x.Booking.State, x.Booking.AcceptedAt = m.StateExpired, morning }, "not confirmed in time"},
		{"withdrawn", state(m.StateWithdrawn), "The status of the booking"},
		{"a stopped host", func(*home) { x.Clearance.Stopped = true }, "is not available. … never Room: Attic"},
		{"taken", func(*home) { takenBySomeoneElse(x) }, "taken by someone else"},
		{"blocked", func(*home) { x.Event = m.TurnTaken }, "no longer available"},
		{"a reserve", func(*home) { s.Next = x.Room }, "will request “Attic” next"},
		{"stopped", func(*home) { s.State = m.CallStopped }, "No more hosts will be asked"},
		{"finished", func(*home) { s.State = m.CallAccepted }, "never reserve rooms"},
		{"ran out", func(*home) { s.State = m.CallRanOut }, "no more reserve rooms"},
	})
}

func TestASearchIsOnlyATaskWhenItNeedsALead(t *testing.T) {
	var s *m.CallStatus
	checkHome(t, func(h *home) { s = h.askHosts() }, homeCases{
		{"still asking", asIs, nothing},
		{"one host declined", gap(m.GapBed, m.CauseDeclined), nothing},
		{"ran out", func(*home) { s.State = m.CallRanOut }, "Ada still needs a bed"},
		{"ran out, for a coordinator", func(h *home) { h.reader, s.State = h.maya, m.CallRanOut }, "Ada still needs a bed"},
		{"ran out, for a host", func(h *home) { h.reader, s.State = h.sam, m.CallRanOut }, nothing},
		{"lost the room", func(*home) { takenBySomeoneElse(&s.Requests[0]) }, "The room requested for Ada has been taken"},
	})
}
