package callsheet_test

import (
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
)

func TestConfirmingSaysWhatToAskTheHostWithoutAnotherTick(t *testing.T) {
	o := newOffice(t)
	host := o.world.Join("Hana Host", "RA2", m.RoleHost)
	room, dates := host.Room(), o.world.Stay(35, 28)
	arrival := o.Arrival(func(c *m.RecordArrival) { c.Facts.Needs = m.NeedHalalKitchen })
	booking := o.Request(room, arrival, dates)
	o.world.Later()
	host.Do(m.AcceptBooking{Booking: booking})
	o.accepted = []m.BookingRow{{Booking: booking, Room: room, Arrival: arrival, Dates: dates, Guest: "Ada", Side: m.SideGuest}}
	o.show(page)
	o.press("Confirm 1 booking")
	uitest.Wants(t, o.Dialogs[0].Content, "For Ada", "Ask the host first about: halal kitchen.")
	expect.Len(t, uitest.All[*xwidget.CheckBox](o.Dialogs[0].Content), 0)
}
