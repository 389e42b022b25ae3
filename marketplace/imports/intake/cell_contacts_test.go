package intake_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
)

func TestAListOnlyGivesContactsThatCanBeUsed(t *testing.T) {
	w := newTrust(t)
	for cells, want := range map[string]core.Personal{
		"joy@example.net (personal),0712 345678,1632 960123":      {Email: "joy@example.net", Phone: "0712 345678", TaxiPhone: "01632 960123"},
		"joy@example.net; je@example.com,07700 90030,01632 96012": {},
		"joy@example.net;,7012345678,770090030":                   {Email: "joy@example.net", Phone: "7012345678"},
	} {
		p := w.preview("arrivals", "Name,Arrival date,Email,Mobile,Taxi phone\nJoy Eze,10/05/2027 10:00,"+cells)
		want.Given, want.Family = "Joy", "Eze"
		expect.Equal(t, only(w, p.Commands).(imports.ImportArrival).Personal, want, cells)
		expect.Equal(t, strings.Contains(strings.Join(p.Cautions, ""), "mistyped (line 2)"), want.TaxiPhone == "", cells)
	}
}

func TestAMistypedNumberDoesNotReplaceAMembersOwn(t *testing.T) {
	w := newTrust(t)
	for _, number := range []string{"7700900001", "07700 90000", "07700 9OO001"} {
		w.bring("form", "a", form+omar+number+",Buddy")
		expect.Equal(t, w.phone("Omar Reed"), "07700900001")
	}
}
