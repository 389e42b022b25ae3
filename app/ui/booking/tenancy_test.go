package booking_test

import (
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/marketplace"
)

func TestAProbableTenancyIsShownBeforeAccepting(t *testing.T) {
	const warning = "The guest will probably be an assured tenant."
	f := requested(marketplace.SideHost)
	f.detail.Tenancy = warning
	d, _ := open(t, f)
	uitest.Press(t, d, "Accept")
	uitest.Wants(t, dialog(t, d, "Accept this guest?").Content, warning)
}
