package booking_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/booking"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/roomoffer"
)

func TestARoomPutInAMembersNameIsConfirmedBeforeAnyAnswer(t *testing.T) {
	d, f := uitest.New(t), requested(marketplace.SideNone)
	d.Person.Roles = marketplace.RoleHost
	f.room.Facts.Host, f.room.Owner = marketplace.ID{}, d.Person.Person
	d.Put(booking.New(d, f, ui.ToID(ui.PageBooking, empty.Booking)))
	uitest.Wants(t, d.Page(), "Waiting for your answer", "Accept or decline by")
	uitest.Lacks(t, d.Page(), "Email the host")
	uitest.Press(t, d, "This is my room")
	expect.Equal(t, len(d.Dialogs), 0)
	expect.Equal(t, d.Done, []marketplace.Command{roomoffer.Claim{Room: id(50)}})
}
