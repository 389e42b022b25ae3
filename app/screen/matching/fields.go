package matching

import (
	"slices"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers/match"
)

// helpFields ask which help is needed and, for one-off help other than a pickup, when.
type helpFields struct {
	kinds *xwidget.Select
	day   *xwidget.DateField
	clock *xwidget.ClockField
	boxes []fyne.CanvasObject // the three, with their labels
}

func (p *page) newHelpFields(changed func()) *helpFields {
	var options []xwidget.Option
	for _, kind := range match.Kinds() {
		options = append(options, xwidget.Option{Value: kind.String(), Label: kind.Label()})
	}
	f := &helpFields{day: p.newDayField(0, changed), clock: xwidget.NewClockField()}
	f.kinds = xwidget.NewSelect("", options, func(xwidget.Option) {
		f.showTime()
		changed()
	})
	kind, _ := core.ParseOfferKind(p.route.Get("kind"))
	if !slices.Contains(match.Kinds(), kind) {
		kind = core.OfferBuddy
	}
	f.kinds.SetValue(kind.String())
	if at, err := time.Parse(time.RFC3339, p.route.Get("at")); err == nil && f.needsTime() {
		f.day.SetValue(core.DateOf(at).Time())
		f.clock.SetText(at.In(core.London).Format("15:04"))
	}
	f.clock.OnChanged = func(string) { changed() }
	f.boxes = []fyne.CanvasObject{sized(250, "Type of help", f.kinds), sized(199, "Date needed", f.day), sized(110, "UK time", f.clock)}
	f.showTime()
	return f
}

func (f *helpFields) kind() core.OfferKind {
	kind, _ := core.ParseOfferKind(f.kinds.Value()) // every option is one
	return kind
}

func needsTime(kind core.OfferKind) bool {
	return kind.OneOff() && kind != core.OfferPickup
}

func (f *helpFields) needsTime() bool { return needsTime(f.kind()) }

func (f *helpFields) showTime() {
	for _, box := range f.boxes[1:] {
		if f.needsTime() {
			box.Show()
		} else {
			box.Hide()
		}
	}
}

const enterTime = "Enter the date and time when this help is needed, for example 7 12 2026 and 14:30."

// at is zero unless a time is needed and both fields are valid.
func (f *helpFields) at() core.Instant {
	day := ui.DateIn(f.day)
	hour, minute, err := f.clock.Value()
	if !f.needsTime() || day.IsZero() || err != nil {
		return 0
	}
	y, m, d := day.Time().Date()
	return core.InstantOf(time.Date(y, m, d, hour, minute, 0, 0, core.London))
}

func (p *page) newDayField(value core.Date, changed func()) *xwidget.DateField {
	f := xwidget.NewDateField(nil)
	f.Now = p.desk.Now
	f.SetValue(ui.DayOf(value))
	normalise := f.OnBlur
	f.OnDate = func(time.Time) { changed() }
	f.OnBlur = func() {
		normalise()
		changed()
	}
	return f
}

func sized(width float32, label string, input xwidget.Input) fyne.CanvasObject {
	f := xwidget.NewField(label, "", input)
	return container.NewGridWrap(fyne.NewSize(width, f.HeightFor(width)), f)
}
