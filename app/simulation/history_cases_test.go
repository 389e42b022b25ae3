//go:build trials

package simulation_test

import (
	"os"
	"runtime"
	"testing"
	"testing/synctest"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

// rareAccidents are orders of events that once lost work, and that few seeds have.
var rareAccidents = []accident{
	{"the only node is removed before it joins again", func(h *story, _ *installation) {
		h.catchUp()
		was := h.me(h.node)
		h.damage(h.node, os.Remove)
		h.do(h.coordinator, members.RevokeDevice{Device: was.Device, Reason: core.ReasonReplaced})
		h.admit(h.coordinator, h.node, members.InvitePerson{Person: was.Person})
	}},
	{"a colleague restores a request and messages, one about an erased guest", func(h *story, _ *installation) {
		lead, first := h.leads[0], h.guests[0]
		var second *guest
		h.writeTwoHistories(lead, h.leads[1], func() {
			second = h.enterGuest(lead)
			expect.Equal(h, h.requestRoom(lead, second, h.rooms[1], 10) && h.writeMessage(lead, second) && h.writeMessage(lead, first), true)
			h.connect(lead, h.coordinator)
		}, func() { h.erase(lead, first) })
		expect.Equal(h, h.isToldOfMissingWork(lead), true)
		expect.Equal(h, h.isToldOfMissingWork(h.leads[1]), false)
		h.followAdvice()
		thread := must(h.store(lead).Thread(h.Context(), h.bookingOf(lead, second).Booking))(h)
		expect.Equal(h, len(thread), 1)
		expect.Contains(h, thread[0].Text, "A recruitment lead or coordinator wrote:")
	}},
}

func TestRareMishaps(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1)) // see TestAYearOfSharing
	startCodec(t)
	synctest.Test(t, func(t *testing.T) { playHistory(t, 1, rareAccidents) })
}
