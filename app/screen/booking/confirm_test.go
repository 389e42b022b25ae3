package booking_test

import (
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
)

func TestConfirmingAnImportedRoomTakesItsAddress(t *testing.T) {
	s := withoutRoom(t).fromList(imports.ImportRoom{}).accepted()
	d := s.open(s.Founder)
	uitest.Press(t, d, "Confirm booking")
	form := dialog(t, d, "Confirm this booking?")
	uitest.Lacks(t, form, "the arrival pack will include the address")
	in[*xwidget.TextField](t, form).SetText("4 Invented Road, Guildford GU2 7XX ")
	submit(t, d, "Confirm")
	expect.Equal(t, s.state(), core.StateConfirmed)
	expect.Equal(t, s.detail().Address, "4 Invented Road, Guildford GU2 7XX")
}

// withPartner records that the guest is now coming with a partner.
func (s *stay) withPartner() *stay {
	s.ChangeGuest(s.guest, func(f *core.ArrivalFacts) { f.Needs = core.NeedCouple })
	return s
}

func TestAConfirmedBookingWarnsWhenTheFamilyNoLongerFits(t *testing.T) {
	s := byPhone(t).confirmed().withPartner()
	uitest.Wants(t, s.open(s.Founder).Page(), "This room may not suit the guest", "This room sleeps 1, but 2 people are coming.")
}
