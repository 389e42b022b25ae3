package booking_test

import (
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

func TestAProbableTenancyIsShownBeforeAccepting(t *testing.T) {
	s := withHost(t, func(c *rooms.ListRoom) { c.Declared.Premises, c.Facts.Shared = core.Annexe, core.SharedNo }).requested()
	d := s.open(s.host)
	uitest.Press(t, d, "Accept")
	uitest.Wants(t, dialog(t, d, "Accept this guest?"), "The guest will probably be an assured tenant")
}
