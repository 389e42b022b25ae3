package pack_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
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
	for _, fact := range []string{"link your passport", "right to complain to your employer", "ico.org.uk/make-a-complaint"} {
		expect.Contains(t, all, fact)
	}
}
