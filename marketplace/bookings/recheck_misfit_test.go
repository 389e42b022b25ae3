package bookings_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/rooms"
)

func TestAChangedListingIsRaisedUntilTheLeadKeepsTheRoom(t *testing.T) {
	s := newTwinRoom(t, core.NeedStepFree|core.NeedNoPets)
	shortfall := func() guests.Shortfall {
		short, err := guests.ShortfallOf(s.lead.View(), s.Room(s.room), s.Booking(s.stay))
		expect.NoError(t, err)
		return short
	}
	expect.Equal(t, shortfall().Needs, 0, "the lead knew that the listing says nothing about pets")

	facts := s.Room(s.room).Facts
	facts.Features, facts.Guests = 0, 1
	s.Later()
	s.host.Do(rooms.ChangeRoom{Room: s.room, Facts: facts})
	expect.Equal(t, shortfall(), guests.Shortfall{Arrival: s.bea, People: 2, Sleeps: 1, TooSmall: true, Needs: core.NeedStepFree})

	s.Later()
	s.lead.Do(bookings.KeepRoom{Booking: s.stay})
	expect.Equal(t, shortfall().Gap(s.Booking(s.stay)).Kind, 0)
}
