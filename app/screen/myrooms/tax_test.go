package myrooms_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
)

func TestTheTaxYearSaysWhenTheLimitIsPassed(t *testing.T) {
	h, booking := newLongStay(t)
	d := h.open(taxes)
	uitest.Wants(t, d.Page(), "Earned so far £2,520.00", "Expected for the year £4,200.00", "Over the limit £450.00",
		"Based on current bookings, you will go over your limit of £3,750.00 on 12 December 2027.",
		"HS223", "This is not tax advice.", "somebody else also has income", "You pay tax on your whole profit", "tell HMRC by 31 January 2030", "council tax", "Capital Gains Tax")
	first[*xwidget.Grid](d.Page()).OnActivated(0)
	expect.Equal(t, d.Routes, []ui.Route{ui.ToID(ui.PageBooking, booking)})

	year := first[*xwidget.Select](d.Page())
	year.SetValue("2026-27")
	year.OnChanged(xwidget.Option{Value: "2026-27"})
	uitest.Wants(t, d.Page(), "Earned so far £210.00", "Tax-free amount left £7,290.00", "you will stay within your limit")
	expect.Equal(t, d.Noted, []ui.Route{taxes.Set("year", "2026-27")})

	h.goTo(on(12, 20))
	uitest.Wants(t, h.open(taxes).Page(), "You went over your limit of £3,750.00 on 12 December 2027.")
}
