package rooms_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/rooms"
)

func TestARoomFormKeepsWhatCameInMeanwhile(t *testing.T) {
	w := markettest.NewWorld(t)
	id := w.Founder.Room()
	loaded := &rooms.RoomDetail{Room: *w.Room(id), Title: "Quiet double room near the hospital"}
	a, b := loaded.Facts, loaded.Facts
	a.NoticeDays, b.GapDays = 2, 1
	w.Founder.Do(rooms.ChangeRoom{Room: id, Facts: a, Words: &rooms.RoomWords{Title: "Garden room"}})
	w.Founder.Do(rooms.ChangeRoom{Room: id, Facts: b, Words: &rooms.RoomWords{Title: loaded.Title, HouseRules: "Shoes off."}, Was: loaded})
	r := w.Room(id)
	words, _ := r.Words(w.Founder.View().Text)
	expect.Equal(t, r.Facts.NoticeDays, 2)
	expect.Equal(t, r.Facts.GapDays, 1)
	expect.Equal(t, words[core.FieldTitle], "Garden room")
	expect.Equal(t, words[core.FieldHouseRules], "Shoes off.")
}

func TestChangeRoom(t *testing.T) {
	w := markettest.NewWorld(t)
	host := w.Join("Siân Rees", "RXX", core.RoleHost)
	id := host.Room()
	facts := w.Room(id).Facts
	if got := host.Do(rooms.ChangeRoom{Room: id, Facts: facts}); len(got.Refs) != 0 {
		t.Errorf("the same again writes %d entries", len(got.Refs))
	}
	phone, none := "01632 960199", ""
	facts.MinNights, facts.Host, facts.HostOrg = 7, core.ID{9}, "RA2"
	host.Do(rooms.ChangeRoom{Room: id, Facts: facts, Contact: &rooms.ContactChange{Phone: &phone}})
	r := w.Room(id)
	expect.Equal(t, r.Facts.MinNights, 7)
	expect.Equal(t, r.Facts.Host, host.Person)
	expect.Equal(t, r.Facts.HostOrg, "RXX")
	fields, _ := r.Opened(host.View().Opened)
	if fields[core.FieldPhone] != "01632 960199" || fields[core.FieldDoorNotes] != "The blue door" ||
		fields[core.FieldEmail] != "host@example.org" || fields[core.FieldVouchedBy] != "Ward manager" {
		t.Errorf("its private part says %v", fields)
	}
	host.Do(rooms.ChangeRoom{Room: id, Facts: r.Facts, Contact: &rooms.ContactChange{DoorNotes: &none}})
	r = w.Room(id)
	fields, _ = r.Opened(host.View().Opened)
	if fields[core.FieldPhone] != phone || fields[core.FieldDoorNotes] != "" || fields[core.FieldEmail] != "host@example.org" {
		t.Errorf("once the door notes are taken away it says %v", fields)
	}
	if text, _ := host.View().Text(r.Text); text[core.FieldTitle] != "Quiet double room near the hospital" {
		t.Errorf("its title is %q", text[core.FieldTitle])
	}
	facts.Area = "Crawley and Reigate"
	_, err := host.Try(rooms.ChangeRoom{Room: id, Facts: facts})
	fixture.ExpectError(t, err, core.OverCap, "over the rent cap for Crawley and Reigate. The cap is £109.82 a week")
	if got := host.Do(rooms.PriceRoom{Room: id, Week: 11000}); len(got.Refs) != 0 {
		t.Errorf("the same rent again writes %d entries", len(got.Refs))
	}
}

func TestReprice(t *testing.T) {
	w := markettest.NewWorld(t)
	host := w.Join("Siân Rees", "RXX", core.RoleHost)
	lead := w.Join("Tom Price", "RTP", core.RoleLead)
	id := host.Room()
	booking := lead.Booked(host, id, lead.Arrival(), w.Stay(35, 28))
	w.Founder.Do(rooms.SetCap{Percent: 80, From: w.Today(), Areas: markettest.Areas(), Source: "a test"})
	r := w.Room(id)
	if !r.Reprice(w.System(), w.Today()) || r.State != core.RoomLive {
		t.Errorf("over the new cap the room is %v, to re-price %v", r.State, r.Reprice(w.System(), w.Today()))
	}
	if b := w.Booking(booking); b.Week != 11000 || b.State != core.StateConfirmed {
		t.Errorf("the booking agreed before is %v at %s", b.State, b.Week.Week())
	}
	_, err := lead.Try(bookings.RequestBooking{Room: id, Arrivals: []core.ID{lead.Arrival()}, Dates: w.Stay(100, 28)})
	fixture.ExpectError(t, err, core.OverCap, "over the current rent cap")
	_, err = host.Try(rooms.PriceRoom{Room: id, Week: 10464})
	fixture.ExpectError(t, err, core.OverCap, "£104.63 a week, which is 80%")
	host.Do(rooms.PriceRoom{Room: id, Week: 10463})
	if r := w.Room(id); r.Reprice(w.System(), w.Today()) {
		t.Error("at the cap it is still to re-price")
	}
}
