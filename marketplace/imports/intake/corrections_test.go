package intake_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/intake"
)

func nurseWith(name, heading, cell string) string {
	return "Ref,First name,Surname,Profession,Arrival date,Airport,Email," + heading +
		"\nIR-702," + name + ",Nurse,2027-04-20T10:00,LHR,nurse@example.org," + cell
}

func (w *trust) onlyNurse() amend.KnownArrival {
	w.t.Helper()
	all := must(w.here.KnownArrivals(w.t.Context()))(w)
	expect.Len(w.t, all, 1)
	return all[0]
}

func TestAListOnlyAddsToANote(t *testing.T) {
	w := newTrust(t)
	w.bring("arrivals", "form.csv", nurseWith("Bea,Cruz", "Comments", "Severe peanut allergy"))
	agency := nurseWith("Bea,Cruz", "Notes", "Visa granted")
	w.bring("arrivals", "agency.csv", agency)
	expect.Equal(t, w.onlyNurse().Personal.Note, "Severe peanut allergy\nVisa granted")
	expect.Equal(t, w.preview("arrivals", agency).Unchanged, 1)

	full := strings.Repeat("a", core.MaxProse)
	w.do(arrivals.EditPersonal{Arrival: w.onlyNurse().Arrival, Edit: func(p *core.Personal) { p.Note = full }})
	expect.Contains(t, w.bring("arrivals", "agency.csv", agency), "kept the current note")
	expect.Contains(t, w.bring("arrivals", "agency.csv", nurseWith("Bea,Cruz", "Flight,Notes", "BA74,Tall")), "would be too long")
	expect.Equal(t, w.onlyNurse().Personal.Note, full)
	expect.Equal(t, w.onlyNurse().Personal.Flight, "BA74")
}

func TestAListOnlyRemovesItsOwnNeeds(t *testing.T) {
	w := newTrust(t)
	w.bring("arrivals", "form.csv", nurseWith("Bea,Cruz", "Allergies", "cats"))
	for _, need := range []string{"parking", "step free"} {
		expect.Contains(t, w.bring("arrivals", "agency.csv", nurseWith("Bea,Cruz", "Needs", need)), "kept these needs")
		expect.Len(t, must(w.here.ArrivalDetail(t.Context(), w.onlyNurse().Arrival))(w).Needs.Names(), 2)
	}
}

func TestAnotherNameWithTheSameReferenceIsAQuestion(t *testing.T) {
	first, second := nurseWith("Bea,Curz", "Flight", "BA74"), nurseWith("Beatriz,Cruz", "Flight", "BA74")
	for answer, people := range map[string]int{"yes": 1, "no": 2} {
		w := newTrust(t)
		w.bring("arrivals", "a.csv", first)
		asked := w.preview("arrivals", second)
		expect.Equal(t, asked.Asks, []string{intake.AskSamePerson})
		expect.Len(t, asked.Rejected, 1)
		w.all = map[string]string{intake.AskSamePerson: answer}
		w.bring("arrivals", "a.csv", second)
		expect.Len(t, must(w.here.KnownArrivals(t.Context()))(w), people)
		w.all = nil
		expect.Equal(t, w.preview("arrivals", second).Unchanged, 1)
	}
}

func TestAnOldListKeepsACorrectedName(t *testing.T) {
	w, list := newTrust(t), nurseWith("Bea,Curz", "Flight", "BA74")
	w.bring("arrivals", "a.csv", list)
	w.do(arrivals.EditPersonal{Arrival: w.onlyNurse().Arrival, Edit: func(p *core.Personal) { p.Given, p.Family = "Beatriz", "Cruz" }})
	expect.Contains(t, w.bring("arrivals", "a.csv", list), "kept the current name")
	expect.Equal(t, w.onlyNurse().Personal.Family, "Cruz")
}

func TestAnotherNameIsAnsweredForEachPerson(t *testing.T) {
	list := func(first, second string) string {
		return nurseWith(first, "Flight", "BA74") + "\nIR-703," + second + ",Nurse,2027-04-20T10:00,LHR,other@example.org,BA74"
	}
	w, changed := newTrust(t), list("Beatriz,Cruz", "Marisol,Santos")
	w.bring("arrivals", "a.csv", list("Bea,Curz", "Tess,Santso"))
	w.all = map[string]string{"same_person:2": "yes"}
	half := w.preview("arrivals", changed)
	expect.Equal(t, []int{half.Updated, len(half.Rejected), len(half.OtherNames)}, []int{1, 1, 2})
	expect.Equal(t, half.OtherNames[1], intake.OtherName{Line: 3, Name: "Marisol Santos", Known: "Tess Santso"})
	w.all[intake.AskSamePerson] = "no"
	all := w.preview("arrivals", changed)
	expect.Equal(t, []int{all.Updated, all.New, len(all.Asks)}, []int{1, 1, 0})
}

func TestStaffNumbersAreNotFlights(t *testing.T) {
	w := newTrust(t)
	for _, c := range []struct{ date, code, flight string }{
		{"Start date", "E03972", ""}, {"Start date", "AB1234", ""}, {"Landing date", "E03972", ""}, {"Landing date", "BA118", "BA118"},
	} {
		p := w.preview("arrivals", "EEID,Full name,"+c.date+"\n"+c.code+",Ada Guest,16/04/2027")
		expect.Equal(t, p.Commands[0].(imports.ImportArrival).Personal.Flight, c.flight)
	}
}
