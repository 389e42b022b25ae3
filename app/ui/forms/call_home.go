package forms

import (
	"cmp"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui/parts"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/arrivals/catchup"
	"settle.example/settle/marketplace/safety"
)

// askHome starts its questions again whenever another home is selected, so that no answer passes to another host.
func (f *callForm) askHome() {
	f.home = f.about(f.call)
	if len(f.call.Homes) == 0 {
		f.rows = append(f.rows, f.home.rows...)
		return
	}
	var homes []callOption[*catchup.Call]
	for i, name := range f.call.HomeNames(catchup.BookingsOf(&f.guest)) {
		homes = append(homes, callOption[*catchup.Call]{f.call.Homes[i], name})
	}
	f.whose = askInCall(f, "Whose home are they in?", "", homes...)
	f.whose.group.OnChanged = func(xwidget.Option) {
		f.home = f.about(cmp.Or(f.whose.value(), f.call))
		f.whose.row.Objects = xwidget.Ruled(append([]fyne.CanvasObject{f.whose.Field}, f.home.rows...)...).Objects
		f.whose.row.Refresh()
	}
}

// about returns the questions about one place.
func (f *callForm) about(call *catchup.Call) *callForm {
	home := &callForm{desk: f.desk, call: call, guest: f.guest}
	if advice := call.Advice(); call.OwnGuest {
		home.rows = append(home.rows, xwidget.NewInsetText(advice))
	} else if advice != "" {
		report := ReportProblemButton(f.desk, f.src, safety.Report{Person: call.Journey.Arrival}, false)
		home.rows = append(home.rows, xwidget.Inset(look.Space4, 0, look.Space4, 0, parts.Line(xwidget.NewText(xwidget.Strong, advice), report)))
	}
	home.askMovingIn()
	home.askStillThere()
	home.askFeelings()
	home.askRightToRent()
	home.askLeaving()
	return home
}
