package app

import (
	"testing"

	"settle.example/settle/app/screen/scheme"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/pack"
)

func TestKeptSchemeDetailsShowWhatChangedMeanwhile(t *testing.T) {
	d, source := alone(t)
	input := func(label string) *xwidget.TextField { return controlOf(d, label).(*xwidget.TextField) }
	s := scheme.New(d, source, ui.To(ui.PageScheme))
	d.Put(s)
	input("Out-of-hours").SetText("+44 1632")
	for topic, text := range map[string]string{"mailbox": "newer@example.org", "out_of_hours": "+44 1632 960150"} {
		_, err := d.Do(pack.SetWords{Org: "RA2", Topic: topic, Text: text})
		expect.NoError(t, err)
	}
	uitest.Return(s)
	expect.Equal(t, input("Your team").Text(), "newer@example.org")
	expect.Equal(t, input("Out-of-hours").Text(), "+44 1632")
}
