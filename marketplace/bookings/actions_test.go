package bookings_test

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

func TestLetters(t *testing.T) {
	m := fixture.NewMarket(t)
	id := m.Lead.Request(m.RoomID, m.ArrivalID, m.Dates)
	stranger := m.Join("Ewa Nowak", "RA2", core.RoleLead|core.RoleVolunteer)
	ref := m.Host.Do(bookings.WriteLetter{About: id, Text: "Is she allergic to cats?"}).Refs[0]
	for name, c := range map[string]struct {
		by   *markettest.Device
		want string
	}{"the lead": {m.Lead, "Is she allergic to cats?"}, "a stranger": {stranger, ""}} {
		if f, _ := c.by.View().Opened(ref); f[core.FieldLetterText] != c.want {
			t.Errorf("%s reads %v", name, f)
		}
	}
	_, err := stranger.Try(bookings.WriteLetter{About: id, Text: "Hello"})
	fixture.ExpectError(t, err, core.NotAllowed, "Only the host, the guest’s lead or someone acting for them")
	_, err = m.Lead.Try(bookings.WriteLetter{About: id, Text: " "})
	fixture.ExpectError(t, err, core.Invalid, "Enter the message.")
	_, err = m.Lead.Try(bookings.WriteLetter{About: core.ID{1}, Text: "Hello"})
	fixture.ExpectError(t, err, core.NotFound, "not here")
	offer := stranger.Offer()
	pairing := m.Lead.Ask(offer, m.ArrivalID)
	ref = m.Lead.Do(bookings.WriteLetter{About: pairing, Text: "Terminal 5"}).Refs[0]
	if f, _ := stranger.View().Opened(ref); f[core.FieldLetterText] != "Terminal 5" {
		t.Errorf("the volunteer reads %v", f)
	}
}
