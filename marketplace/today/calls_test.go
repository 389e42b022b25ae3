package today_test

import (
	"testing"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/today"
)

// askHosts starts a search for Ada's bed, in which one host has just been asked.
func (h *home) askHosts() *bookings.CallStatus {
	room := h.sam.Room()
	b := *h.w.Booking(h.ruth.Request(room, h.ada, fortnight))
	r := *h.w.Room(room)
	h.calls = map[core.ID][]bookings.CallStatus{h.ada: {{
		Call: &core.Call{Facts: core.ArrivalCall{Hours: 24}}, State: bookings.CallAsking, Nights: fortnight,
		Requests: []bookings.CallRequest{{Room: &r, Booking: &b, Event: core.TurnAsked}},
	}}}
	return &h.calls[h.ada][0]
}

func takenBySomeoneElse(x *bookings.CallRequest) {
	x.Booking.State, x.Booking.Reason = core.StateDeclined, core.ReasonDatesNoLongerFree
	x.Room.Bookings = []*core.Booking{{Held: fortnight, Facts: core.BookingFacts{People: []core.ID{otherID}}}}
}

func TestASearchSaysWhatEachHostHasDone(t *testing.T) {
	var s *bookings.CallStatus
	var x *bookings.CallRequest
	start := func(h *home) {
		s = h.askHosts()
		x = &s.Requests[0]
	}
	state := func(to core.BookingState) func(*home) {
		return func(*home) { x.Booking.State, x.Booking.ConfirmBy = to, at(3, 9) }
	}
	accept := state(core.StateAccepted)
	words := func(h *home) (text string) {
		for _, row := range today.CallRows(h, []guests.ArrivalRow{h.arrival}) {
			text += row.Words + " Room: " + row.RoomTitle
		}
		return text
	}
	checkText(t, words, start, homeCases{
		{"just asked", asIs, "has until … no more reserve rooms … Room: Attic … never not answered"},
		{"their turn is over", func(*home) { x.Booking.RequestedAt = at(-9, 9) }, "The host of “Attic” has not answered yet"},
		{"accepted", accept, "has accepted. Confirm the booking by 18 January"},
		{"booked", state(core.StateConfirmed), "is booked"},
		{"declined", state(core.StateDeclined), "“Attic” declined. … never Room: Attic"},
		{"expired", state(core.StateExpired), "did not answer"},
		{"not confirmed", func(*home) { x.Booking.State, x.Booking.AcceptedAt = core.StateExpired, morning }, "not confirmed in time"},
		{"withdrawn", state(core.StateWithdrawn), "The status of the booking"},
		{"a stopped host", func(*home) { x.Clearance.Stopped = true }, "is not available. … never Room: Attic"},
		{"taken", func(*home) { takenBySomeoneElse(x) }, "taken by someone else"},
		{"blocked", func(*home) { x.Event = core.TurnTaken }, "no longer available"},
		{"a reserve", func(*home) { s.Next = x.Room }, "will request “Attic” next"},
		{"stopped", func(*home) { s.State = bookings.CallStopped }, "No more hosts will be asked"},
		{"finished", func(*home) { s.State = bookings.CallAccepted }, "never reserve rooms"},
		{"ran out", func(*home) { s.State = bookings.CallRanOut }, "no more reserve rooms"},
	})
}

func TestASearchIsOnlyATaskWhenItNeedsALead(t *testing.T) {
	var s *bookings.CallStatus
	checkHome(t, func(h *home) { s = h.askHosts() }, homeCases{
		{"still asking", asIs, nothing},
		{"one host declined", gap(core.GapBed, command.CauseDeclined), nothing},
		{"ran out", func(*home) { s.State = bookings.CallRanOut }, "Ada still needs a bed"},
		{"ran out, for a coordinator", func(h *home) { h.reader, s.State = h.maya, bookings.CallRanOut }, "Ada still needs a bed"},
		{"ran out, for a host", func(h *home) { h.reader, s.State = h.sam, bookings.CallRanOut }, nothing},
		{"lost the room", func(*home) { takenBySomeoneElse(&s.Requests[0]) }, "The room requested for Ada has been taken"},
	})
}
