package pack_test

import (
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
)

func TestWhatIsNotArrangedIsListedAndNeverGuessed(t *testing.T) {
	w := newWorld(t, landing(1, 14, 6))
	w.plan(core.DayStart, core.NewDate(2027, 1, 25))
	expect.Contains(t, text(w.pack()), "Your first working day is Monday 25 January 2027.")

	w.land(landing(2, 2, 12))
	p := w.pack()
	var codes []string
	for _, missing := range p.Missing() {
		codes = append(codes, missing.Code)
	}
	expect.Equal(t, codes, []string{
		"landing_time", "pickup", "phone", "bed", "workplace", "start", "out_of_hours", "guardian",
	})
	for _, guess := range []string{"25 January", "12:00", "nduction", "eposit", "£"} {
		expect.Lacks(t, text(p), guess)
	}
}

func TestThePackExplainsEVisasAndHowToComplain(t *testing.T) {
	all := text(newWorld(t, landing(1, 14, 6)).pack())
	for _, fact := range []string{"link your passport", "object to how it is used", "restricted", "right to complain to your employer", "ico.org.uk/make-a-complaint"} {
		expect.Contains(t, all, fact)
	}
}

func TestTheShortListKeepsEveryWordOfThePack(t *testing.T) {
	w := newWorld(t, landing(1, 14, 6))
	full := text(w.pack())
	w.do(arrivals.ChooseSteps{Short: true})
	expect.Equal(t, w.pack().Journey.Step("bank").Untracked, true)
	expect.Equal(t, text(w.pack()), full)
}

func TestATrustCanTrackOneOptionalStep(t *testing.T) {
	w := newWorld(t, landing(1, 14, 6))
	w.do(arrivals.ChooseSteps{Short: true})
	saved, err := w.store.Steps(t.Context(), "RA2")
	expect.NoError(t, err)
	steps := slices.Clone(saved.Template)
	steps[steps.Index("bank")].Optional = false
	w.do(arrivals.SetJourney{Org: "RA2", From: core.DateOf(now) + 1, Steps: steps})
	j := w.pack().Journey
	expect.Equal(t, []bool{j.Step("bank").Untracked, j.Step("gp").Untracked}, []bool{false, true})
}
