package rooms_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/rooms"
)

func TestImportedRoom(t *testing.T) {
	w := markettest.NewWorld(t)
	importer := w.Founder // a coordinator, so of every organisation's rooms
	staff := w.Join("Ewa Nowak", "RTP", core.RoleHost)
	stranger := w.Join("Siân Rees", "RXX", core.RoleHost)
	imported := func(c *rooms.ListRoom) {
		c.Facts.Import, c.Facts.HostOrg, c.Facts.Pending, c.Facts.Guards = [16]byte{7}, "RTP", true, 0
		c.Facts.Area, c.Week, c.Safety, c.Facts.Shared = "Crawley and Reigate", 10900, rooms.RoomSafety{}, 0
	}
	id := importer.Room(imported)
	r := w.Room(id)
	expect.Equal(t, r.State, core.RoomLive)
	expect.Equal(t, r.Facts.Pending, true)
	expect.Equal(t, r.Facts.Host.IsZero(), true)
	expect.Equal(t, r.Keeper, importer.ID)
	if found, _ := importer.View().Imported([16]byte{7}); found != id {
		t.Errorf("the key finds %s", found)
	}
	_, err := importer.Try(rooms.ListRoom{
		Facts: core.RoomFacts{Import: [16]byte{8}, HostOrg: "RTP", Pending: true, Outcode: "RH1", Area: "Crawley and Reigate"},
		Words: rooms.RoomWords{Title: "R"}, Week: 12000, Live: true,
	})
	fixture.ExpectError(t, err, core.OverCap, "£109.82 a week, which is 90% of an estimated average rent of £122.03")

	_, err = staff.Try(rooms.ClaimRoom{Room: id})
	fixture.ExpectError(t, err, core.NotAllowed, "ask a lead at Surrey and Sussex Healthcare NHS Trust")
	importer.Do(rooms.NameOwner{Room: id, Person: staff.Person})
	home := staff.Home()
	_, err = stranger.Try(rooms.ClaimRoom{Room: id, Home: home})
	fixture.ExpectError(t, err, core.NotAllowed, "")
	staff.Do(rooms.ClaimRoom{Room: id, Home: home})
	r = w.Room(id)
	expect.Equal(t, r.Facts.Host, staff.Person)
	expect.Equal(t, r.Facts.Home, home)
	expect.Equal(t, r.Keeper, staff.ID)
	expect.Equal(t, r.Epoch, 2)
	expect.Equal(t, r.Kept.Begun, true)
	_, err = importer.Try(rooms.PriceRoom{Room: id, Week: 9000})
	fixture.ExpectError(t, err, core.NotAllowed, "Only the host can change this room")
	_, err = stranger.Try(rooms.ClaimRoom{Room: id})
	fixture.ExpectError(t, err, core.Refused, "already has a host")

	today := w.Today()
	facts := r.Facts
	facts.Guards, facts.Shared = core.Furnished, core.SharedNo
	staff.Do(rooms.ChangeRoom{Room: id, Facts: facts, Safety: &rooms.RoomSafety{
		VouchedBy: "Matron", NoGas: true, SmokeAlarm: today, COAlarm: today, Electrical: today,
	}})
	r = w.Room(id)
	expect.Equal(t, r.Facts.Pending, false)
	expect.Equal(t, r.Facts.Guards, core.AllGuards)
	facts.Shared = core.SharedUnknown
	_, err = staff.Try(rooms.ChangeRoom{Room: id, Facts: facts})
	fixture.ExpectError(t, err, core.Refused, "must meet all the listing conditions")
	w.CheckRefold(2, 5)
}
