package ui_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
)

func TestARemovedComputerClosesItsPages(t *testing.T) {
	b := newBench(t, everything, ui.InlineWork())
	b.Go(ui.To(ui.PageBookings))
	b.page.unsaved = "Your message has not been sent."
	b.store.me.Roles, b.store.me.Removed = 0, true
	b.store.changed(marketplace.Change{})
	expect.Contains(t, b.all(), "This computer has been removed")
	for _, gone := range []string{"Page bookings", "Bookings", "Speak up", "Your roles have changed"} {
		expect.Lacks(t, b.all(), gone)
	}
	b.Go(ui.To(ui.PageFind))
	expect.Lacks(t, b.all(), "Page find")
	b.Go(ui.To(ui.PageSharing))
	expect.Contains(t, b.all(), "Page sharing")

	b.Go(ui.To(ui.PageFind))
	b.store.me.Roles, b.store.me.Removed = everything, false
	b.store.changed(marketplace.Change{})
	expect.Contains(t, b.all(), "Page find")
}

func TestLosingARoleReadsThePageAgainUnlessItHasUnsavedWork(t *testing.T) {
	for unsaved, closed := range map[string]int{"": 1, "Your listing has not been saved.": 0} {
		b := newBench(t, everything, ui.InlineWork())
		open := b.page
		open.unsaved = unsaved
		b.store.me.Roles = marketplace.RoleHost
		b.store.changed(marketplace.Change{})
		expect.Equal(t, open.closed, closed, unsaved)
	}
}
