package marketplace_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
)

func TestALeadHearsWhenAHomeStopsBeingWhatTheGuestWasTold(t *testing.T) {
	for says, change := range map[string]func(*m.ChangeRoom){
		"no longer says “No smoking”":       func(c *m.ChangeRoom) { c.Facts.Features &^= m.NoSmoking },
		"no longer says “Lock on the door”": func(c *m.ChangeRoom) { c.Facts.Features &^= m.Lock },
		"no longer has its own bathroom":    func(c *m.ChangeRoom) { c.Facts.Bathroom = m.BathroomShared },
		"The bed is now":                    func(c *m.ChangeRoom) { c.Facts.Bed = m.BedSofa },
		"A second home":                     func(c *m.ChangeRoom) { c.Declared = &m.Declaration{Premises: m.SecondHome} },
		"no longer share any living space": func(c *m.ChangeRoom) {
			c.Facts.Shared, c.Safety = m.SharedNo, &m.RoomSafety{VouchedBy: "HR", NoGas: true, SmokeAlarm: 20000, Electrical: 20000}
		},
	} {
		t.Run(says, func(t *testing.T) {
			p := newPlanned(t)
			room := p.RoomIDs()[0]
			objections := func() []m.Objection {
				all, err := p.Room(room).Objections(p.lead.View(), p.Booking(p.booking))
				expect.NoError(t, err)
				return all
			}
			c := m.ChangeRoom{Room: room, Facts: p.Room(room).Facts}
			c.Facts.Features |= m.NoSmoking | m.Lock
			c.Facts.Bathroom = m.BathroomPrivate
			p.Later()
			p.host.Do(c)
			expect.Len(t, objections(), 0) // but a pack may now promise these

			change(&c)
			p.Later()
			p.host.Do(c)
			expect.Len(t, objections(), 1)
			expect.Contains(t, objections()[0].Words, says)
			p.keepBoth()
			expect.Len(t, objections(), 0)
		})
	}
}
