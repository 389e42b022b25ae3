package xwidget_test

import (
	"strings"
	"testing"

	"settle.example/settle/app/xwidget"
)

func TestFieldShowsItsError(t *testing.T) {
	rent := xwidget.NewMoneyField("a week")
	f := xwidget.NewField("Rent", "What you ask for", rent)
	show(t, xwidget.VBox(0, f), 500, 200)
	without := f.HeightFor(500)
	_, err := rent.Pence()
	if f.Check(err) {
		t.Error("an empty amount passes")
	}
	if s := textOf(f); !strings.Contains(s, "Error: Enter an amount in pounds") {
		t.Errorf("the field shows %q", s)
	}
	if f.HeightFor(500) <= without {
		t.Error("the error takes no room")
	}
	if got := f.AccessibilityLabel(); got != "Rent. What you ask for. Error: Enter an amount in pounds, such as 118.52." {
		t.Errorf("label %q", got)
	}
	if !f.Check(nil) || f.HeightFor(500) != without {
		t.Error("the error stays")
	}
}
