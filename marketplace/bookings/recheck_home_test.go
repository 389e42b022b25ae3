package bookings_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/rooms"
)

func TestALeadHearsWhenAHomeStopsBeingWhatTheGuestWasTold(t *testing.T) {
	for says, change := range map[string]func(*rooms.ChangeRoom){
		"no longer says “No smoking”":       func(c *rooms.ChangeRoom) { c.Facts.Features &^= core.NoSmoking },
		"no longer says “Lock on the door”": func(c *rooms.ChangeRoom) { c.Facts.Features &^= core.Lock },
		"no longer has its own bathroom":    func(c *rooms.ChangeRoom) { c.Facts.Bathroom = core.BathroomShared },
		"The bed is now":                    func(c *rooms.ChangeRoom) { c.Facts.Bed = core.BedSofa },
		"A second home":                     func(c *rooms.ChangeRoom) { c.Declared = &core.Declaration{Premises: core.SecondHome} },
		"no longer share any living space": func(c *rooms.ChangeRoom) {
			c.Facts.Shared, c.Safety = core.SharedNo, &rooms.RoomSafety{VouchedBy: "HR", NoGas: true, SmokeAlarm: 20000, Electrical: 20000}
		},
	} {
		t.Run(says, func(t *testing.T) {
			p := fixture.NewPlanned(t)
			room := p.RoomIDs()[0]
			objections := func() []command.Objection {
				all, err := bookings.Objections(p.Lead.View(), p.Room(room), p.Booking(p.BookingID))
				expect.NoError(t, err)
				return all
			}
			c := rooms.ChangeRoom{Room: room, Facts: p.Room(room).Facts}
			c.Facts.Features |= core.NoSmoking | core.Lock
			c.Facts.Bathroom = core.BathroomPrivate
			p.Later()
			p.Host.Do(c)
			expect.Len(t, objections(), 0) // but a pack may now promise these

			change(&c)
			p.Later()
			p.Host.Do(c)
			expect.Len(t, objections(), 1)
			expect.Contains(t, objections()[0].Words, says)
			keepBoth(p)
			expect.Len(t, objections(), 0)
		})
	}
}
