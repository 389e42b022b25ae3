package intake_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/imports"
)

func TestTheFlightIsTheOneThatLandsHere(t *testing.T) {
	o := newOffice(t)
	for _, c := range []struct{ headings, cells, want string }{
		{"Flight number,Connecting flight", "EK335,EK001", "EK001"},
		{"Flight number,Onward flight", "EK335,EK001", "EK001"},
		{"Flight to UK,Flight number", "EK001,EK335", "EK001"},
		{"Connecting flight,Flight to London", "EK335,EK001", "EK001"},
		{"Arrival flight,Onward flight", "EK001,BA1326", "EK001"},
		{"Flight 1,Flight 2", "EK335,EK001", "EK001"},
		{"First flight,Second flight", "EK335,EK001", "EK001"},
		{"First leg,Second leg", "EK335,EK001", "EK001"},
		{"First leg,Second leg", "BA118,", "BA118"},
		{"Flight,Flight", "EK335,EK001", "EK001"},
		{"Confirmed flight,Connecting flight", "EK335,EK001", "EK001"},
		{"Flight,Connecting flight,Revised flight", "EK335,EK001,EK003", "EK003"},
		{"Flight number,Connecting flight", "EK335,TBC", "TBC"},
		{"Flight number,Connecting flight", "BA118,", "BA118"},
		{"Flight number,Connecting flight", "BA118,Direct", "BA118"},
		{"Flight number,Departure date,Flight number", "EK001,20/04/2027,EK002", "EK001"},
		{"Flight number,Return date,Flight number", "EK001,20/04/2027,EK002", "EK001"},
		{"Flight number,Return flight", "EK001,EK002", "EK001"},
		{"Flight number,Spouse's connecting flight", "BA118,EK001", "BA118"},
		{"Leaving date,Flight number", "20/04/2027,EK001", "EK001"},
	} {
		list := "Name,Arrival date," + c.headings + "\nCy Third,16/03/2027," + c.cells + "\n"
		if c.want == "BA118" || c.want == "TBC" { // someone else in the list does change planes
			list += "Di Fourth,16/03/2027,QR931,QR003\n"
		}
		p, err := o.plan(t, "arrivals", []byte(list))
		expect.NoError(t, err)
		if got := p.Commands[0].(imports.ImportArrival).Personal.Flight; got != c.want {
			t.Errorf("%q gives %q, want %q", list, got, c.want)
		}
	}
}
