package booking_test

import (
	"testing"

	"settle.example/settle/app/ui/uitest"
	m "settle.example/settle/marketplace"
)

func TestAProbableTenancyIsShownBeforeAccepting(t *testing.T) {
	s := withHost(t, func(c *m.ListRoom) { c.Declared.Premises, c.Facts.Shared = m.Annexe, m.SharedNo }).requested()
	d := s.open(s.host)
	uitest.Press(t, d, "Accept")
	uitest.Wants(t, dialog(t, d, "Accept this guest?"), "The guest will probably be an assured tenant")
}
