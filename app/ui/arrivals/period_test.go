package arrivals_test

import (
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/arrivals"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
)

func TestOneControlChoosesWhoIsListed(t *testing.T) {
	desk, list := uitest.New(t), cohort()
	open := func(r ui.Route) *xwidget.Select {
		page := arrivals.Open(desk, &overview{gapData: gapData{GapData: &listed{data: list}}}, r)
		desk.Put(page)
		page.(ui.Shower).Shown()
		expect.Len(t, uitest.All[*xwidget.Tabs](desk.Page())[0].Options, 2)
		return uitest.All[*xwidget.Select](desk.Page())[0]
	}
	start := ui.To(ui.PageArrivals).Set("show", "gaps").Set("org", "RTP").Set("text", "a")
	open(start.Set("month", "2027-01-01")).OnChanged(xwidget.Option{Value: "everyone"})

	period := open(desk.Routes[0])
	expect.Equal(t, period.Value(), "everyone")
	expect.Equal(t, desk.Window().Canvas().Focused() == fyne.Focusable(period), true)
	expect.Equal(t, list.asked[0].Org+" "+list.asked[0].Text, "RTP a")
	expect.Equal(t, list.asked[0].From, 0)

	period.OnChanged(xwidget.Option{Value: "expected"})
	expect.NotEqual(t, list.asked[len(list.asked)-1].From, 0)
	period.OnChanged(xwidget.Option{Value: "7"})
	expect.Equal(t, desk.Routes[1].Set("focus", ""), start.Set("days", "7"))
}

// listed adds a list of everyone to the gaps.
type listed struct {
	*data
	gapData
}

func TestASearchCanContinueOutsideThePeriod(t *testing.T) {
	desk, _ := openGrid(t, ui.To(ui.PageArrivals).Set("show", "gaps").Set("text", "Dhruv"))
	uitest.Press(t, desk, "Search everyone")
	expect.Equal(t, desk.Routes[0].String(), "arrivals?down=yes&past=yes&search=yes&show=all&text=Dhruv")
}
