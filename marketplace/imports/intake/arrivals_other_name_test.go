package intake_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/imports/intake"
)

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
