package booking_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
)

func TestOneGuestCanBeRemovedAndPutBack(t *testing.T) {
	f := staying(marketplace.SideGuest)
	f.detail.Fold.Facts.People, f.detail.Names = []marketplace.ID{id(31), id(32)}, []string{"Ada First", "Bea Second"}
	d, _ := open(t, f)
	uitest.Press(t, d, "Remove one guest")
	shown := dialog(t, d, "Remove one guest")
	say(t, d, "Remove guest")
	uitest.Wants(t, shown.Content, "Select a guest.")
	in[*xwidget.RadioGroup](t, shown.Content).SetValue(id(32).String())
	say(t, d, "Remove guest")
	today := marketplace.DateOf(d.Now())
	expect.Equal[any](t, last(t, d), marketplace.RemoveGuest{Booking: empty.Booking, Arrival: id(32), On: today})

	f.detail.Fold.GuestsLeft = []marketplace.GuestLeft{{Arrival: id(32), On: today}}
	d, _ = open(t, f)
	uitest.Press(t, d, "Put a guest back")
	say(t, d, "Put guest back")
	expect.Equal[any](t, last(t, d), marketplace.RestoreGuest{Booking: empty.Booking, Arrival: id(32)})
}

func TestARoomThatNoLongerFitsCanBeKeptOrLeft(t *testing.T) {
	h := newHosted(t, staying(marketplace.SideGuest))
	h.detail.Gap = marketplace.Gap{Kind: marketplace.GapMisfit, Cause: marketplace.CauseTooSmall, Nights: h.detail.Dates}
	d := h.open(t, h.lead, "")
	d.Do = func(marketplace.Command) (marketplace.Receipt, error) { return marketplace.Receipt{}, nil }
	uitest.Wants(t, d.Page(), "Room too small")
	uitest.Press(t, d, "Keep this room")
	say(t, d, "Keep this room")
	expect.Equal[any](t, last(t, d), marketplace.KeepRoom{Booking: h.detail.Booking})

	expect.Len(t, h.open(t, h.lead, "rehouse").Sheets, 1, "other rooms")
	h.rows = []marketplace.BookingRow{{Booking: id(20), RoomTitle: "Loft room", State: marketplace.StateAccepted, Dates: h.detail.Dates}}
	expect.Equal(t, h.open(t, h.lead, "rehouse").Routes, []ui.Route{moveRoute(h.detail.Booking, id(20))})
}
