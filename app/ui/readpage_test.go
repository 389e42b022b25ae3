package ui_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
)

func TestOnlyContactsCanBeCopiedDuringABookingCall(t *testing.T) {
	first := newBench(t, everything, ui.InlineWork())
	for _, page := range []ui.Page{ui.PageFind, ui.PageBookings, ui.PageRoom} {
		b := first.reopen(t)
		b.Go(ui.To(page))
		hangUp := b.Dialog("Phone Ann Lee", xwidget.NewText(xwidget.Body, "For you only"))
		b.ReadPage()
		expect.Lacks(t, b.over(), "Copy all text")
		expect.Contains(t, b.over(), "You can only copy its title")
		hangUp()
		b.ReadPage()
		expect.Contains(t, b.over(), "Copy all text")
	}
}
