package intake_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/intake"
)

func TestAnEmptyLandingIsAskedAbout(t *testing.T) {
	const list = "Name,Landing date,Airport,First working day,Route\n" +
		"Ada Obi,16/04/2027,LHR,23/04/2027,\n" +
		"Bea Second,,,23/04/2027,\n" +
		"Cy Third,,,23/04/2027,\n" +
		"Di Fourth,Already in the UK,,23/04/2027,\n" +
		"Eve Fifth,,,23/04/2027,Domestic"
	w := newTrust(t)
	p := w.preview("arrivals", list)
	expect.Equal(t, p.NoFlights, []intake.NoFlight{{Line: 3, Name: "Bea Second"}, {Line: 4, Name: "Cy Third"}})
	expect.Equal(t, p.Result(), intake.Result{Accepted: 3, Rejected: 2})
	expect.Equal(t, p.Asks, []string{intake.AskInUK})

	w.all = map[string]string{intake.AskInUK: "no", p.NoFlights[0].Field(): "yes"}
	p = w.preview("arrivals", list)
	expect.Equal(t, p.Result(), intake.Result{Accepted: 4})
	expect.Equal(t, only(w, p.LeftOut).Text, "Cy Third")
	expect.Equal(t, p.Commands[1].(imports.ImportArrival).Journey.InUK, true)

	w.bring("arrivals", "list.csv", list)
	w.all = nil
	expect.Equal(t, w.preview("arrivals", list).NoFlights, p.NoFlights[1:], "Bea’s record has her answer")
	expect.Len(t, w.preview("arrivals", "Name,First working day\nGil Local,23/04/2027").NoFlights, 0)
}
