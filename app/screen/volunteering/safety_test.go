package volunteering_test

import (
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/safety"
)

func TestADriverReportsAProblemWithOnePassenger(t *testing.T) {
	c := newCar(t, 3)
	desk := c.mine()
	uitest.Wants(t, desk.Page(), "Waiting for your")
	uitest.Press(t, desk, "Report a problem")
	input[*xwidget.RadioGroup](desk, 0).SetValue("Bola Example")
	submit(desk)
	input[*xwidget.Select](desk, 0).SetValue(string(safety.KindOther))
	input[*xwidget.TextField](desk, 0).SetText("A stranger tried to collect her.")
	submit(desk)
	expect.Equal(t, desk.Done[0].(safety.Report).Pairing, c.pairings[1])

	c.Do(c.Founder, safety.Report{Pairing: c.pairings[0], Kind: safety.KindSafety, Text: "He drove too fast."})
	page := c.mine().Page()
	uitest.Wants(t, page, "A stranger tried to collect her.")
	uitest.Lacks(t, page, "too fast", "Safety incident")
}
