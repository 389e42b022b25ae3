package imports_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/duty"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/nights"
)

// roomDuties stands in for a store, which does them by itself.
type roomDuties struct{ room core.ID }

func (c roomDuties) Decide(v command.View) ([]core.Draft, error) {
	r, err := v.Room(c.room)
	if err != nil {
		return nil, err
	}
	return duty.OfRoom(v, r)
}

func TestAnImportedStayKeepsItsPastNightsIfTheRestAreTaken(t *testing.T) {
	w := markettest.NewWorld(t)
	host, lead := w.Join("Siân Rees", "RA2", core.RoleHost), w.Join("Tom Price", "RA2", core.RoleLead)
	room, guest := host.Room(), lead.Arrival()
	stay := core.StayImported{Org: "RA2", HostOrg: "RA2", Stay: guest, Group: "nurse", Room: room, Week: w.Room(room).Week, Nights: w.Stay(-2, 7)}
	lead.Offline()
	lead.Do(imports.ImportStay{Guests: []imports.StayGuest{{Arrival: guest}}, Traces: "none", Stay: stay})
	w.Later()
	w.Founder.Booked(host, room, w.Founder.Arrival(), w.Stay(1, 7))
	lead.Online()
	w.Later()

	slept := func() (all []nights.Stay) {
		lead.Do(roomDuties{room})
		for _, s := range markettest.StaysOf(w.System(), w.Room(room), w.Today()) {
			if s.Paid.Nights() > 0 {
				all = append(all, s)
			}
		}
		return all
	}
	counted := slept()
	expect.Len(t, counted, 1)
	expect.Equal(t, counted[0].Paid, w.Stay(-2, 2))
	expect.Equal(t, counted[0].Persons, []core.ID{guest})

	lead.Do(bookings.MarkLeft{Booking: counted[0].Booking, On: stay.Nights.From})
	expect.Len(t, slept(), 0, "nights that were taken back are not recorded again")
}
