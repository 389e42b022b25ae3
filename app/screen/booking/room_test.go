package booking_test

import (
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

func TestTheWayInIsShownOnceItIsConfirmed(t *testing.T) {
	s := withHost(t).requested()
	uitest.Wants(t, s.open(s.host).Page(), "Accepting shares these details", "can already see the phone number")
	page := s.accepted().open(s.Founder).Page()
	uitest.Wants(t, page, "will appear once the booking is confirmed")
	uitest.Lacks(t, page, address, doorNotes)

	d := s.confirmed().open(s.Founder)
	uitest.Wants(t, d.Page(), address, doorNotes)
	uitest.Press(t, d, "Copy address and phone")
	expect.Contains(t, fyne.CurrentApp().Clipboard().Content(), "How to get in: "+doorNotes)
}

func TestABookingMadeWithoutTheHostsComputerHasNoAddressYet(t *testing.T) {
	s := withHost(t)
	s.apart()
	s.Do(s.Founder, rooms.TakeKeeper{Room: s.room})
	s.requested()
	s.Do(s.Founder, bookings.AcceptBooking{Booking: s.id, Via: core.ViaPhone})
	uitest.Wants(t, s.confirmed().open(s.Founder).Page(), "This computer has not received the address yet")
}
