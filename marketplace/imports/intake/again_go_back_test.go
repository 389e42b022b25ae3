package intake_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/intake"
)

func (w *trust) guest(given string) (guest amend.KnownArrival) {
	for _, known := range must(w.here.KnownArrivals(w.t.Context()))(w) {
		if known.Personal.Given == given {
			guest = known
		}
	}
	return guest
}

func TestAFlightOnlyGoesBackWhenSomeoneSaysSo(t *testing.T) {
	const list = "Ref,Name,Arrival date\nA1,Ada Obi,"
	const oldCopy = list + "10/05/2027 10:00\nA3,Cy Third,20/06/2027 10:00"
	for _, file := range []string{"first", "second", "copy"} {
		for answer, want := range map[string]string{"": "2027-05-12", "no": "2027-05-12", "yes": "2027-05-10"} {
			w := newTrust(t)
			w.bring("arrivals", "first", list+"10/05/2027 10:00")
			w.bring("arrivals", "second", list+"12/05/2027 06:00")
			w.swap()
			plans, apply, err := w.plan("arrivals", file, oldCopy)
			expect.NoError(t, err)
			expect.NoError(t, apply())
			asked := only(w, plans[0].OlderValues)
			expect.Equal(t, []any{asked.Name, asked.Details, asked.Waits}, []any{"Ada Obi", "landing", file != "first"})
			expect.Equal(t, len(plans[0].Rejected) == 1, file != "first", file)
			expect.Equal(t, w.guest("Cy").At.Date().String(), "2027-06-20")
			w.all = map[string]string{intake.AskGoBack + ":2": answer}
			said := w.bring("arrivals", file, oldCopy)
			expect.Equal(t, w.guest("Ada").At.Date().String(), want, file, answer, said)
		}
	}
}

func TestGoingBackNeverUndoesATypedCorrection(t *testing.T) {
	w, list := newTrust(t), "Name,Arrival date,Flight\nAda Obi,10/05/2027 10:00,BA 74"
	w.bring("arrivals", "a", list)
	w.do(arrivals.EditPersonal{Arrival: w.guest("Ada").Arrival, Edit: func(p *core.Personal) { p.Flight = "BA 75" }})
	w.all = map[string]string{intake.AskGoBack: "yes"}
	expect.Len(t, w.preview("arrivals", list).OlderValues, 0)
	w.bring("arrivals", "a", list)
	expect.Equal(t, w.guest("Ada").Personal.Flight, "BA 75")
}

func TestAnOldCopyOfAnyListIsAskedAbout(t *testing.T) {
	const host = "Host,Email,Phone,Title,Postcode,Weekly rent\nNora Field,nora@example.org,"
	for name, c := range map[string][3]string{
		"rent":          {"hosts", host + ",Loft,GU2 7XX,90", host + ",Loft,GU2 7XX,95"},
		"host’s number": {"hosts", host + "07700 900001,Loft,GU2 7XX,90", host + "07700 900002,Loft,GU2 7XX,90"},
		"directory":     {"directory", "Name,Phone\nCricket club,01632 960553", "Name,Phone\nCricket club,01632 960554"},
	} {
		w := newTrust(t)
		w.bring(c[0], "a", c[1])
		w.bring(c[0], "b", c[2])
		expect.Equal(t, w.preview(c[0], c[1]).Result(), intake.Result{Rejected: 1}, name)
		w.all = map[string]string{intake.AskGoBack: "yes"}
		expect.Equal(t, w.preview(c[0], c[1]).Result(), intake.Result{Accepted: 1}, name)
	}
}
