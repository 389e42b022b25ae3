package bookings_test

import (
	"testing"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
)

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
