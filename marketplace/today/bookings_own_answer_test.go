package today_test

import (
	"testing"

	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

func TestAHostWhoAnswersInPersonIsAskedAboutALeadsAcceptance(t *testing.T) {
	start := func(h *home) {
		id := h.ruth.Request(h.sam.Room(), h.ada, fortnight)
		h.maya.Offline()
		h.maya.Do(bookings.AcceptBooking{Booking: id, Via: core.ViaPhone})
		h.reader, h.listBooking(core.StateAccepted).ID = h.sam, id
	}
	checkHome(t, start, homeCases{
		{"leads may answer", func(h *home) { h.maya.Online() }, nothing},
		{"they may not", func(h *home) {
			h.sam.Do(amend.SetContact{LeadsAnswer: core.SwitchOff})
			h.maya.Online()
		}, "Maya accepted this request for you … [Accept and share address]"},
	})
}
