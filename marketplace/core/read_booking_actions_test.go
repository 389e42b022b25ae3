package core_test

import (
	"fmt"
	"testing"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
)

func TestActions(t *testing.T) {
	m := fixture.NewMarket(t)
	sys := m.System()
	may := func(d *markettest.Device, id core.ID) string {
		a, _ := sys.ActorOf(d.ID)
		return fmt.Sprint(m.Room(m.RoomID).ActionsFor(sys, m.Booking(id), a, m.Instant()))
	}
	check := func(id core.ID, where, host, lead string) {
		t.Helper()
		if got := may(m.Host, id); got != host {
			t.Errorf("%s: the host may %s, want %s", where, got, host)
		}
		if got := may(m.Lead, id); got != lead {
			t.Errorf("%s: the lead may %s, want %s", where, got, lead)
		}
	}
	draft := m.Lead.Do(bookings.DraftBooking{Room: m.RoomID, Arrivals: []core.ID{m.ArrivalID}, Dates: m.Dates}).Began[0]
	check(draft, "draft", "[]", "[send withdraw]")
	id := m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)
	check(id, "requested", "[accept decline]", "[withdraw]")
	m.Host.Do(bookings.AcceptBooking{Booking: id})
	check(id, "accepted", "[cancel propose_change]", "[confirm cancel propose_change]")
	m.Lead.Do(bookings.ConfirmBooking{Booking: id})
	check(id, "confirmed", "[cancel propose_change right_to_rent]", "[cancel move propose_change right_to_rent]")
	m.Lead.Do(bookings.ProposeChange{Booking: id, Dates: m.Stay(35, 30)})
	check(id, "change proposed", "[cancel agree_change refuse_change right_to_rent]", "[cancel move refuse_change right_to_rent]")
	m.AdvanceTo(m.Dates.From)
	check(id, "the first night", "[arrived no_show cancel propose_change right_to_rent]", "[arrived no_show cancel move propose_change right_to_rent]")
	m.Lead.Do(bookings.MarkArrived{Booking: id})
	check(id, "staying", "[left propose_change right_to_rent arrived undo_arrived]", "[left move propose_change right_to_rent arrived undo_arrived]")
	m.AdvanceTo(m.Dates.To)
	m.Host.Do(bookings.MarkLeft{Booking: id})
	check(id, "completed", "[arrived left undo_left]", "[arrived left undo_left]")
	if got := may(m.Join("Ewa Nowak", "RA2", core.RoleHost), id); got != "[]" {
		t.Errorf("a stranger may %s", got)
	}
}

func TestWhoseTurnItIs(t *testing.T) {
	m := fixture.NewMarket(t)
	id := m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)
	turn := func(want core.WaitsFor) {
		t.Helper()
		if got := m.Room(m.RoomID).WaitsFor(m.System(), m.Booking(id), m.Instant()); got != want {
			t.Errorf("at %v it waits for %d, want %d", m.Booking(id).State, got, want)
		}
	}
	turn(core.WaitsForHost)
	m.Host.Offline()
	m.Later()
	second := m.Join("Ewa Nowak", "RXX", core.RoleLead)
	second.Do(bookings.AcceptBooking{Booking: id, Via: core.ViaPhone})
	turn(core.WaitsForKeeper)
	m.Host.Online()
	turn(core.WaitsForGuest)
	m.Later()
	m.Lead.Do(bookings.ConfirmBooking{Booking: id})
	turn(core.WaitsForNobody)
	m.Host.Offline()
	m.Later()
	m.Lead.Do(bookings.CancelBooking{Booking: id})
	turn(core.WaitsForKeeper) // to free the nights
	m.Host.Online()
	turn(core.WaitsForNobody)
}
