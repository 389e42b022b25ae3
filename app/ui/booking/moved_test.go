package booking_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/booking"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
)

// movedAway is a booking by RA2 whose guest is now at RTP, as a lead at org sees it.
func movedAway(t *testing.T, org string, others ...marketplace.BookingRow) *uitest.Desk {
	t.Helper()
	f := confirmed(marketplace.SideGuest, december.From)
	f.rows, f.detail.MovedGuests = others, []marketplace.MovedGuest{{Arrival: id(101), Org: "RTP", Mine: org == "RTP"}}
	if org == "RTP" {
		f.detail.Side, f.detail.Actions = marketplace.SideNone, nil
	}
	d := uitest.New(t)
	d.Person.Roles, d.Person.Org = marketplace.RoleLead, org
	d.Put(booking.New(d, f, ui.ToID(ui.PageBooking, empty.Booking)))
	return d
}

func TestAGuestsFormerTrustOnlyManagesTheBooking(t *testing.T) {
	page := movedAway(t, "RA2").Page()
	uitest.Wants(t, page, guest+" has moved to Surrey and Sussex", "Nurse, Surrey and Sussex", "still manages this booking", "Cancel booking")
	uitest.Lacks(t, page, "Create pack", "Move to another room", "Record move", "Royal Surrey County")
	uitest.Wants(t, movedAway(t, "RA2", marketplace.BookingRow{Booking: id(10), Dates: december}).Page(), "Record move")
}

func TestAGuestsNewTrustSendsThePack(t *testing.T) {
	d := movedAway(t, "RTP")
	uitest.Wants(t, d.Page(), "Your trust sends the arrival pack", "Find another room")
	uitest.Press(t, d, "Create pack")
	expect.Equal(t, d.Routes[0] == ui.ToID(ui.PagePack, id(101)), true)
	uitest.Press(t, d, "Find another room")
	uitest.Wants(t, d.Sheets[0].Content, "ask a lead at Royal Surrey")
}
