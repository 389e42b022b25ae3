package booking_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/booking"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/marketplace"
)

func TestALeadAtAThirdTrustIsNotToldToAct(t *testing.T) {
	for _, f := range []*fake{accepted(marketplace.SideGuest), confirmed(marketplace.SideGuest, date(2026, 11, 19))} {
		f.detail.Side, f.detail.Actions = marketplace.SideNone, nil
		f.detail.Address, f.detail.Phone, f.detail.DoorNotes = "", "", ""
		d := uitest.New(t)
		d.Person.Roles, d.Person.Org = marketplace.RoleLead, "RTP"
		d.Put(booking.New(d, f, ui.ToID(ui.PageBooking, empty.Booking)))
		uitest.Wants(t, uitest.Unfold(d.Page()), "You cannot see the address", "The host is responsible for this check")
		uitest.Lacks(t, d.Page(), "will appear", "has not received the address", "Do the right to rent check", "You can record", "Record whether", "Ask them")
	}
}

func TestALeadWhoRecordsAnAnswerDidNotAccept(t *testing.T) {
	f := accepted(marketplace.SideGuest)
	f.detail.Steps[1].Who, f.detail.RecordedBy = lead, lead
	_, page := open(t, withSteps{f})
	uitest.Wants(t, uitest.Unfold(page), "You recorded that the host accepted by phone or email")
	uitest.Lacks(t, page, "You accepted")

	f.detail.Fold.Via = marketplace.ViaApp
	_, page = open(t, f)
	uitest.Wants(t, page, "You accepted on behalf of Amara Obi in Settle.")
}
