package offer_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/offer"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/safety"
)

func TestAStoppedVolunteerCannotBeAsked(t *testing.T) {
	d, desk := lift(), uitest.New(t)
	d.offer.Mine, d.offer.Facts.Volunteer, d.offer.Clearance.Unapproved = false, id(77), "This driver has not been approved yet."
	desk.Put(offer.New(desk, d, ui.ToID(ui.PageOffer, d.offer.Offer)))
	uitest.Wants(t, desk.Page(), "has not been approved yet", "Request help")
	uitest.Press(t, desk, "Stop placements")
	d.offer.Clearance.Stopped = true
	desk.Dialogs[0].Verbs[1].Do()
	expect.Equal(t, desk.Done, []marketplace.Command{safety.StopPlacements{Subject: id(77)}})
	uitest.Wants(t, desk.Page(), marketplace.NotAvailable)
	uitest.Lacks(t, desk.Page(), "Request help", "Stop placements")
}
