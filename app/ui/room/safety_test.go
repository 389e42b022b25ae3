package room_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/room"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/safety"
)

func TestALeadSeesAnswersAndAStopButTheHostDoesNot(t *testing.T) {
	w, f := markettest.NewWorld(t), quietRoom()
	lead, host := w.Join("Lea Lead", "RA2", m.RoleLead), w.Join("Hana Host", "RA2", m.RoleHost|m.RoleLead)
	f.room.ID, f.room.Facts.Host = host.Room(), host.Person
	booking := lead.Booked(host, f.room.ID, lead.Arrival(), w.Stay(35, 28))
	as := func(user *markettest.Device) *uitest.Desk {
		d := uitest.New(t)
		d.Person.Actor, d.Do = user.View().Actor(), user.Try
		var err error
		f.room.Clearance, err = w.Room(f.room.ID).Clearance(user.View())
		expect.NoError(t, err)
		d.Put(room.New(d, struct {
			*fake
			safety.Source
		}{f, user}, ui.ToID(ui.PageRoom, f.room.ID)))
		return d
	}
	before := uitest.Said(as(host).Page())
	lead.Do(safety.Answers{Booking: booking, From: m.SideGuest, Safe: m.WishYes, Going: safety.GoingBadly})
	d := as(lead)
	uitest.Wants(t, d.Page(), "has not been approved yet", "Going badly.", "Request this room")
	uitest.Press(t, d, "Stop placements")
	d.Dialogs[0].Verbs[1].Do()

	d = as(lead)
	uitest.Wants(t, d.Page(), m.NotAvailable)
	uitest.Lacks(t, d.Page(), "Request this room", "Stop placements")
	expect.Equal(t, uitest.Said(as(host).Page()), before)
}
