package booking_test

import (
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
)

func TestMistakesCanBeUndone(t *testing.T) {
	for _, c := range []struct {
		action marketplace.BookingAction
		slip   string
		want   marketplace.Command
	}{
		{marketplace.ActUndoArrived, "The guest has not arrived yet", marketplace.CorrectBooking{Booking: empty.Booking, NotArrived: true}},
		{marketplace.ActUndoLeft, "The guest has not left", marketplace.CorrectBooking{Booking: empty.Booking, Reinstate: true}},
		{marketplace.ActUndoNoShow, "The guest has arrived or is still coming", marketplace.CorrectBooking{Booking: empty.Booking, Reinstate: true}},
	} {
		f := staying(marketplace.SideGuest)
		f.detail.Actions = []marketplace.BookingAction{c.action}
		d, _ := open(t, f)
		uitest.Press(t, d, "Change")
		in[*xwidget.Select](t, dialog(t, d, "Change this booking").Content).SetValue(c.slip)
		say(t, d, "Save change")
		expect.Equal[any](t, last(t, d), c.want)
	}
}

func TestAReinstatedStayWaitsForItsHost(t *testing.T) {
	f := requested(marketplace.SideGuest)
	f.detail.ArrivedOn = december.From - 20
	f.detail.Gap = marketplace.Gap{Kind: marketplace.GapBed, Cause: marketplace.CauseStaying}
	f.detail.Actions = []marketplace.BookingAction{marketplace.ActAccept, marketplace.ActConfirm}
	d, page := open(t, f)
	uitest.Wants(t, page, "Not booked yet", "the request will expire")
	uitest.Lacks(t, page, "rebooking")
	for i, button := range []string{"Record acceptance", "Confirm booking"} { // their totals include the past nights
		uitest.Press(t, d, button)
		uitest.Wants(t, d.Dialogs[i].Content, f.detail.ArrivedOn.Long()+" to ")
	}
}
