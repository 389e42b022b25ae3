package bookinglist

import (
	"cmp"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// filters is the line of choices: what to look for, whose, which state and month, and the view.
type filters struct {
	text                *xwidget.TextField
	whose, state, month *xwidget.Select
	tabs                *xwidget.Tabs
	whoseBox, weeks     *fyne.Container
	stateBox, monthBox  *fyne.Container
	root                *fyne.Container
}

func newFilters(s *screen) *filters {
	f := &filters{text: xwidget.NewSearchField("Guest, room or host")}
	f.text.MaxLength = 120
	f.text.OnChanged = func(text string) {
		c := s.c
		c.text = text
		s.changed(c)
	}
	f.whose = xwidget.Named("Whose bookings", xwidget.NewSelect("", whoseOptions(s.desk.Me()), func(o xwidget.Option) {
		c := s.c
		c.whose = o.Value
		s.changed(c)
	}))
	f.state = xwidget.Named("Status", xwidget.NewSelect("", stateOptions(), func(o xwidget.Option) {
		c := s.c
		c.state = o.Value
		if o.Value == stateOpen {
			c.state = "" // the list's default
		}
		s.changed(c)
	}))
	f.month = xwidget.Named("Month", xwidget.NewSelect("Any month", months(s.desk.Now()), func(o xwidget.Option) {
		c := s.c
		c.month = o.Value
		s.changed(c)
	}))
	views := []xwidget.Option{{Value: viewTimeline, Label: "Chart"}, {Value: viewList, Label: "List"}}
	f.tabs = xwidget.NewTabs(views, s.c.view, func(view string) {
		c := s.c
		c.view = view
		s.desk.SetSetting(ui.SettingBookingsView, view)
		s.changed(c)
	})
	wide := func(w float32, o fyne.CanvasObject) *fyne.Container {
		return container.NewGridWrap(fyne.NewSize(w, look.InputHeight), o)
	}
	f.stateBox, f.monthBox = wide(164, f.state), wide(152, f.month)
	f.whoseBox, f.weeks = wide(184, f.whose), weekButtons(s)
	f.whoseBox.Hidden = true
	f.root = xwidget.Flow(look.Space8, wide(220, f.text), f.whoseBox, f.stateBox, f.monthBox, f.weeks)
	f.text.SetText(s.c.text)
	f.show(s.c)
	return f
}

// show fills the fields without calling back. It changes the search text only to clear it.
func (f *filters) show(c choices) {
	f.whose.SetValue(c.whose)
	f.state.SetValue(cmp.Or(c.state, stateOpen))
	f.month.SetValue(c.month)
	f.tabs.Hidden = c.view == viewForecast // it is a report, with its own item in the menu
	f.tabs.SetCurrent(c.view)
	if c.text == "" && f.text.Text() != "" {
		f.text.SetText("")
	}
	f.stateBox.Hidden, f.monthBox.Hidden, f.root.Hidden = c.view != viewList, c.view == viewTimeline, c.view == viewForecast
	f.weeks.Hidden = c.view != viewTimeline
	f.root.Refresh()
}

// weekButtons move the timeline.
func weekButtons(s *screen) *fyne.Container {
	button := func(label string, weeks core.Date) fyne.CanvasObject {
		b := xwidget.NewButton(xwidget.Quiet, label, func() {
			c := s.c
			c.week = 0
			if weeks != 0 {
				c.week = s.weeks.period(s.c).From + 7*weeks
			}
			s.changed(c)
		})
		b.Repeats = true
		return b
	}
	return xwidget.Row(0, button("Earlier", -timelineStep), button("Today", 0), button("Later", timelineStep))
}

// whoseOptions is whose bookings a person may choose from: those who answer for an organisation see more than their own.
func whoseOptions(me command.Me) []xwidget.Option {
	if !placesGuests(me) {
		return []xwidget.Option{{Value: whoseMine, Label: "My bookings"}}
	}
	return []xwidget.Option{
		{Value: whoseMine, Label: "All our bookings"},
		{Value: whoseGuests, Label: "Our guests"},
		{Value: whoseRooms, Label: "Our rooms"},
		{Value: whoseAll, Label: "All organisations"},
	}
}

// showWhose shows the filter for trusts once it is of use, or if the route has set it.
func (s *screen) showWhose() {
	me := s.desk.Me()
	isOfUse := !me.OneTrust || s.c.trust() != "" || s.c.whose == whoseGuests
	if isOfUse && placesGuests(me) && s.filters.whoseBox.Hidden {
		s.filters.whoseBox.Show()
		s.root.Refresh()
	}
}
