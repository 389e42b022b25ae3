package ui_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

func TestARemovedComputerClosesItsPages(t *testing.T) {
	b := colleaguesBench(t)
	s := b.scheme
	registrar := s.Join("Rita Rowe", "RA2", core.RoleRegistrar)
	b.Go(ui.To(ui.PageBookings))
	b.page.unsaved = "Your message has not been sent."
	removal := s.Do(registrar, members.RevokeDevice{Device: b.user.Store.Device()}).Refs[0]
	b.store.changed(core.Change{})
	expect.Contains(t, b.all(), "This computer has been removed")
	for _, gone := range []string{"Page bookings", "Bookings", "Speak up", "Your roles have changed"} {
		expect.Lacks(t, b.all(), gone)
	}
	b.Go(ui.To(ui.PageFind))
	expect.Lacks(t, b.all(), "Page find")
	b.Go(ui.To(ui.PageSharing))
	expect.Contains(t, b.all(), "Page sharing")

	b.Go(ui.To(ui.PageFind))
	s.Do(s.Founder, members.RevokeDevice{Device: removal.Device, LastGood: new(removal.Seq - 1)}) // a thief had removed it
	b.store.changed(core.Change{})
	expect.Contains(t, b.all(), "Page find")
}

func TestLosingARoleReadsThePageAgainUnlessItHasUnsavedWork(t *testing.T) {
	for unsaved, closed := range map[string]int{"": 1, "Your listing has not been saved.": 0} {
		b := colleaguesBench(t)
		open := b.page
		open.unsaved = unsaved
		b.setRoles("RA2", core.RoleHost)
		expect.Equal(t, open.closed, closed, unsaved)
	}
}
