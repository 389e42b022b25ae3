package listroom_test

import (
	"fmt"
	"testing"

	"settle.example/settle/app/screen/listroom"
	"settle.example/settle/app/screen/myrooms"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// phonedOffer fills in the little that a host says on the phone.
func phonedOffer(t *testing.T, s *smallscheme.Scheme, by *storetest.Computer) *uitest.Desk {
	d := s.Desk(by)
	d.Put(listroom.New(d, by.Store, ui.To(ui.PageListRoom).Set("whose", "new")))
	fill(t, d, "Host’s full name", "Pat Lane")
	fill(t, d, "Phone", "07700 900123")
	fill(t, d, "Postcode", "GU2")
	return d
}

func onlyRoom(t *testing.T, c *storetest.Computer) rooms.RoomDetail {
	t.Helper()
	rooms, err := c.Rooms(t.Context(), rooms.RoomFilter{Mine: true})
	expect.NoError(t, err)
	expect.Len(t, rooms, 1)
	room, err := c.RoomDetail(t.Context(), rooms[0].Room)
	expect.NoError(t, err)
	return room
}

func TestAPhonedOfferStaysADraftUntilItHasTheRest(t *testing.T) {
	s := smallscheme.New(t)
	lead := s.Join("Megan Price", "RXX", core.RoleLead)
	d := phonedOffer(t, s, lead)
	fill(t, d, "Weekly rent", "110")
	uitest.Press(t, d, "Save host and room")
	room := onlyRoom(t, lead)
	d.Put(myrooms.New(d, lead.Store, ui.To(ui.PageMyRooms)))
	uitest.Wants(t, d.Page(), "Pat Lane")

	s.Do(s.Founder, imports.AddAwaitedHost{Room: room.ID})
	expect.Equal(t, onlyRoom(t, lead).State, core.RoomDraft)
	d.Put(listroom.New(d, lead.Store, ui.ToID(ui.PageListRoom, room.ID)))
	uitest.Press(t, d, "Publish listing")
	uitest.Wants(t, d.Page(), "Enter how many adults live in the home.")
	expect.Equal(t, onlyRoom(t, lead).State, core.RoomDraft)
}

func TestACoordinatorSavesAPhonedOfferAsADraft(t *testing.T) {
	s := smallscheme.New(t)
	d := phonedOffer(t, s, s.Founder)
	uitest.Press(t, d, "Save as a draft")
	room := onlyRoom(t, s.Founder)
	expect.Equal(t, []any{room.HostName, room.State}, []any{"Pat Lane", core.RoomDraft})
}

func TestSafetyDatesAreSavedWithoutTheOtherAnswers(t *testing.T) {
	s := smallscheme.New(t)
	d := phonedOffer(t, s, s.Founder)
	fillOffer(t, d)
	uitest.Press(t, d, "Add host and room")
	page := ui.ToID(ui.PageListRoom, onlyRoom(t, s.Founder).ID).Set("step", "safety")
	save := func(answer func()) rooms.RoomDetail {
		d.Put(listroom.New(d, s.Founder.Store, page))
		answer()
		uitest.Press(t, d, "Save changes")
		return onlyRoom(t, s.Founder)
	}

	room := save(func() {
		uitest.Wants(t, d.Page(), "Last electrical check")
		fill(t, d, "Last smoke alarm", "1 November 2026")
		fill(t, d, "Last carbon monoxide", "1 November 2026")
		uitest.Find(d.Page(), func(c *xwidget.CheckBox) bool { return c.Label == "There is no gas in the home" }).Tapped(nil)
		check(t, d, "Room is furnished")
	})
	expect.Equal(t, room.SafetyAnswers().SmokeAlarm, core.NewDate(2026, 11, 1))

	room = save(func() { fill(t, d, "Shared space", "shared") })
	expect.Equal(t, []bool{room.Facts.Lacks().SafetyDates, room.Facts.Pending}, []bool{false, true})
	agenda, err := s.Founder.Today(t.Context())
	expect.NoError(t, err)
	expect.Contains(t, fmt.Sprint(agenda.Tasks), "missing: type of home; permission to let.")

	room = save(func() {
		fill(t, d, "Type of home", "main-home")
		check(t, d, "Permission to let")
	})
	expect.Equal(t, room.Facts.Pending, false)
}
