package room_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func TestALeadSeesAnswersAndAStopButTheHostDoesNot(t *testing.T) {
	s := smallscheme.New(t)
	lead, host := s.Join("Lea Lead", "RA2", core.RoleLead), s.Join("Hana Host", "RA2", core.RoleHost|core.RoleLead)
	id := s.Room(host.Person)
	booking := s.As(lead).Book(id, s.As(lead).Guest("Ngozi", 35), 35)
	as := func(user *storetest.Computer) window { return open(s, user, ui.ToID(ui.PageRoom, id)) }
	before := uitest.Said(as(host).Page())

	s.Do(lead, safety.Answers{Booking: booking, From: core.SideGuest, Safe: core.WishYes, Going: safety.GoingBadly})
	w := as(lead)
	uitest.Wants(t, w.Page(), "has not been approved yet", "Going badly.", "Request this room")
	w.press(t, "Stop placements")
	w.LastDialog().Verbs[1].Do()

	w = as(lead)
	uitest.Wants(t, w.Page(), command.NotAvailable)
	uitest.Lacks(t, w.Page(), "Request this room", "Stop placements")
	expect.Equal(t, uitest.Said(as(host).Page()), before)
}
