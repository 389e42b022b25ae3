package matching_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

func TestAnswersGivenByPhone(t *testing.T) {
	o := newOffice(t)
	o.offerInSettle("RA2", pickup, "Al")
	o.offerInSettle("RA2", pickup, "Bo")
	o.offerInSettle("RXX", buddy, "Cy")
	anu := o.arrival("Anu", "LHR")
	o.ask(anu, pickup, "Al", "Bo")
	o.ask(anu, buddy, "Cy")
	o.open(ui.FindVolunteer(match.Need{Arrival: anu, Kind: pickup}))
	o.press("Record that Al declined")
	o.reload()
	o.press("Record that Bo accepted")
	enter(last(o.Dialogs).Content, "Driver’s phone", "07700 900123")
	o.confirmDialog()
	expect.Equal(t, last(o.Done).(volunteers.AcceptPairing).Phone, "07700 900123")
	o.reload()
	o.wants("Bo has accepted")
	uitest.Lacks(t, o.Page(), "Bo accepted", "Cy accepted")
}
