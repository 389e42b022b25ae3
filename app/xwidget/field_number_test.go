package xwidget_test

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/xwidget"
)

func TestMoneyField(t *testing.T) {
	m := xwidget.NewMoneyField("a week")
	w := show(t, xwidget.VBox(0, m, xwidget.NewButton(xwidget.Quiet, "Go", nil)), 400, 120)
	w.Canvas().FocusNext()
	typed(w, "1200.5")
	w.Canvas().FocusNext()
	if p, err := m.Pence(); p != 120050 || err != nil {
		t.Errorf("the field holds %d, %v", p, err)
	}
	if m.Text() != "1,200.50" {
		t.Errorf("the field was tidied to %q", m.Text())
	}
	if s := textOf(m); !strings.Contains(s, "£") || !strings.Contains(s, "a week") {
		t.Errorf("the field shows %q", s)
	}
}

func TestNumberField(t *testing.T) {
	n := xwidget.NewNumberField(1, 12)
	w := show(t, xwidget.VBox(0, n), 300, 80)
	tests := []struct {
		text string
		want int
		ok   bool
	}{
		{"3", 3, true}, {" 12 ", 12, true}, {"0", 0, false}, {"13", 0, false}, {"", 0, false}, {"three", 0, false}, {"1.5", 0, false}, {"99999999999", 0, false},
	}
	for _, tc := range tests {
		t.Run(tc.text, func(t *testing.T) {
			n.SetText(tc.text)
			got, err := n.Value()
			if got != tc.want || (err == nil) != tc.ok {
				t.Errorf("value %d, %v", got, err)
			}
		})
	}
	n.SetValue(11)
	w.Canvas().FocusNext()
	press(w, fyne.KeyUp, fyne.KeyUp, fyne.KeyUp)
	if v, _ := n.Value(); v != 12 {
		t.Errorf("three times Up from 11 is %d, want the most, 12", v)
	}
	press(w, fyne.KeyDown)
	if v, _ := n.Value(); v != 11 {
		t.Errorf("Down from 12 is %d", v)
	}
}
