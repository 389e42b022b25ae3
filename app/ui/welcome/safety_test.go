package welcome_test

import (
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/safety"
)

func TestADriverReportsAProblemWithOnePassenger(t *testing.T) {
	c := newCar(t, 3)
	uitest.Wants(t, c.desk.Page(), "Waiting for your")
	uitest.Press(t, c.desk, "Report a problem")
	input[*xwidget.RadioGroup](c.desk, 0).Selected = 1
	submit(c.desk)
	input[*xwidget.Select](c.desk, 0).SetValue(string(safety.KindOther))
	input[*xwidget.TextField](c.desk, 0).SetText("A stranger tried to collect her.")
	submit(c.desk)
	expect.Equal(t, c.desk.Done[0].(safety.Report).Pairing, c.pairings[1].Pairing)

	c.world.Founder.Do(safety.Report{Pairing: c.pairings[0].Pairing, Kind: safety.KindSafety, Text: "He drove too fast."})
	c.open(c.driver, minePage)
	uitest.Wants(t, c.desk.Page(), "A stranger tried to collect her.")
	uitest.Lacks(t, c.desk.Page(), "too fast", "Safety incident")
}
