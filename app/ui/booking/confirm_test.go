package booking_test

import (
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
)

func TestConfirmingAnImportedRoomTakesItsAddress(t *testing.T) {
	f := accepted(marketplace.SideGuest)
	f.room.Facts, f.room.Mine = marketplace.RoomFacts{HostOrg: "RA2", Pending: true}, true
	d, _ := open(t, f)
	uitest.Press(t, d, "Confirm booking")
	dialog := d.Dialogs[0].Content
	uitest.Lacks(t, dialog, "you will be able to see the address")
	uitest.Find(dialog, func(*xwidget.TextField) bool { return true }).SetText("4 Invented Road ")
	say(t, d, "Confirm")
	expect.Equal[any](t, d.Done[0].(marketplace.Batch).Commands, []marketplace.Command{
		marketplace.GiveAddress{Rooms: []marketplace.ID{id(50)}, Address: "4 Invented Road"}, marketplace.ConfirmBooking{Booking: empty.Booking},
	})
}

func TestAConfirmedBookingWarnsWhenTheFamilyNoLongerFits(t *testing.T) {
	f := confirmed(marketplace.SideGuest, date(2027, 1, 6))
	f.detail.Cautions = []string{"This room sleeps 1, but 4 people are coming."}
	_, page := open(t, f)
	uitest.Wants(t, page, "This room sleeps 1, but 4 people are coming.")
}
