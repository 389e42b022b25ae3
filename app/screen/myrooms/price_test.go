package myrooms_test

import (
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
)

func TestThePriceIsSetUnderTheCap(t *testing.T) {
	h := newHosted(t)
	d := h.open(pageOf(h.room))
	week := first[*xwidget.MoneyField](d.Page())
	week.SetText("120")
	week.OnChanged("120")
	uitest.Press(t, d, "Save rent")
	expect.Contains(t, fieldIn(d.Page(), "Weekly rent").Error, "£120.00 a week is over the rent cap for Guildford.")
	expect.Equal(t, h.Listing(h.room).Week, 110_00)

	uitest.Press(t, d, "Set rent to the cap (£117.71)")
	uitest.Press(t, d, "Save rent")
	expect.Equal(t, h.Listing(h.room).Week, 117_71)
}
