package offering_test

import (
	"errors"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/duty"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/signup/offering"
)

func offer() offering.Offer {
	return offering.Offer{Postcode: "gu27xx", Street: "4 Invented Lane", Week: 110_00, Phone: new("07700 900101")}
}

func TestAnOfferIsASentDraftWithItsDates(t *testing.T) {
	w := markettest.NewWorld(t)
	host, today := w.Join("Siân Rees", "RA2", core.RoleHost), core.DateOf(w.Now())
	o := offer()
	o.From, o.Until = today+10, today+100
	r := w.Room(host.Do(o).Began[0])
	expect.Equal(t, r.State, core.RoomDraft)
	expect.Equal(t, r.OfferedAt.Date(), today)
	expect.Equal(t, r.FreeRanges(core.Range{From: today, To: today + 730}), []core.Range{{From: o.From, To: o.Until}})
	expect.Equal(t, offering.ChecklistOf(r, false, today).Reminder(), "Next, tell us about your home. You have 4 steps left.")
	expect.Equal(t, offering.ChecklistOf(r, true, today).Left()[0].Step, offering.StepRent)

	o.Street, o.Phone = "4 Invented Lane, GU2 7XX", nil
	expect.Equal(t, w.Room(host.Do(o).Began[0]).Facts.Home, r.Facts.Home)
	w.CheckRefold(1, 5)
}

func TestAWrongOfferNamesItsField(t *testing.T) {
	w := markettest.NewWorld(t)
	host, today := w.Join("Siân Rees", "RA2", core.RoleHost), core.DateOf(w.Now())
	for field, spoil := range map[string]func(*offering.Offer){
		"outcode": func(o *offering.Offer) { o.Postcode = "GU2" },
		"address": func(o *offering.Offer) { o.Street = " " },
		"rent":    func(o *offering.Offer) { o.Week = 400_00 },
		"until":   func(o *offering.Offer) { o.From, o.Until = today+5, today+5 },
		"phone":   func(o *offering.Offer) { o.Phone = nil },
		"email":   func(o *offering.Offer) { o.Email = new("sian") },
	} {
		o := offer()
		spoil(&o)
		_, err := host.Try(o)
		refusal, ok := errors.AsType[*core.Error](err)
		expect.Equal(t, ok && refusal.Field == field, true, field, err)
	}
}

func TestOnlyItsHostSendsARoomToTheTrust(t *testing.T) {
	w := markettest.NewWorld(t)
	host, lead := w.Join("Siân Rees", "RA2", core.RoleHost), w.Join("Tom Price", "RA2", core.RoleLead)
	room := host.Room(func(c *rooms.ListRoom) { c.Live = false })
	lead.Write(core.Draft{Fact: &core.RoomOffered{Room: room}})
	expect.Equal(t, w.Room(room).OfferedAt.IsZero(), true)
	host.Do(offering.Send{Room: room})
	expect.Equal(t, w.Room(room).OfferedAt.IsZero(), false)
}

func TestALeadsNumberStaysInTheirListing(t *testing.T) {
	w := markettest.NewWorld(t)
	for roles, want := range map[core.Roles]string{core.RoleHost: "07700 900101", core.RoleHost | core.RoleLead: ""} {
		host := w.Join("Siân Rees", "RA2", roles)
		room := w.Room(host.Do(offer()).Began[0])
		adopted, err := duty.OfMember(host.View(), host.Person, []core.ID{room.ID})
		expect.NoError(t, err)
		expect.Len(t, adopted, 0)
		saved, err := members.ContactOf(host.View(), host.Person)
		expect.NoError(t, err)
		expect.Equal(t, saved.Phone, want)
	}
}
