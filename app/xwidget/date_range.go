package xwidget

import (
	"cmp"
	"errors"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/internal/plural"
)

var (
	_ fyne.Widget = (*DateRangeField)(nil)
	_ Input       = (*DateRangeField)(nil)
)

// DateRangeField takes the day of arriving and the day of leaving, and says how
// many nights lie between.
type DateRangeField struct {
	composite
	// Arrive and Leave are the two fields.
	Arrive, Leave *DateField
	// OnRange is called when the field holds another whole range, or none
	// (two zero times).
	OnRange func(from, to time.Time)

	nights   *Text
	from, to time.Time
	wrong    *DateField // the date that the error is about, if it is not the first
}

const arrivalDate, leavingDate = "Arrival date", "Leaving date"

// NewDateRangeField returns an empty field for a stay.
func NewDateRangeField(changed func(from, to time.Time)) *DateRangeField {
	f := &DateRangeField{OnRange: changed, nights: NewText(Muted, "")}
	f.Arrive, f.Leave = NewDateField(nil), NewDateField(nil)
	f.Leave.Ahead = true
	f.Arrive.OnDate = func(t time.Time) {
		f.leaveAfter(t)
		f.changed()
	}
	f.Leave.OnDate = func(time.Time) { f.changed() }
	part := func(label string, d *DateField) fyne.CanvasObject {
		return VBox(2, NewText(Caption, label), Named(label, d))
	}
	f.nights.Hidden = true
	f.compose(f, VBox(look.Space8,
		FormColumn(456, Columns(2, 200, look.Space16, part(arrivalDate, f.Arrive), part(leavingDate, f.Leave))), f.nights))
	return f
}

func (f *DateRangeField) leaveAfter(arrival time.Time) {
	f.Leave.Min = time.Time{}
	if !arrival.IsZero() {
		f.Leave.Min = arrival.AddDate(0, 0, 1)
	}
}

// Value returns the range [from, to), two zero times when both are empty, or an error to show in the form.
func (f *DateRangeField) Value() (from, to time.Time, err error) {
	if from, err = f.Arrive.Value(); err != nil {
		return time.Time{}, time.Time{}, err
	}
	if to, err = f.Leave.parse(from); err != nil && !errors.Is(err, ErrNoDay) {
		return time.Time{}, time.Time{}, err
	}
	switch {
	case from.IsZero() && to.IsZero():
		return from, to, nil
	case from.IsZero():
		return time.Time{}, time.Time{}, errors.New("Enter the arrival date.") //nolint:staticcheck // shown as it is
	case to.IsZero():
		return time.Time{}, time.Time{}, errors.New("Enter the leaving date.") //nolint:staticcheck // shown as it is
	case !to.After(from):
		return time.Time{}, time.Time{}, errors.New("The leaving date must be after the arrival date.") //nolint:staticcheck // shown as it is
	}
	return from, to, nil
}

// SetValue puts a range into the field, without calling OnRange.
func (f *DateRangeField) SetValue(from, to time.Time) {
	f.from, f.to = from, to
	f.Arrive.SetValue(from)
	f.leaveAfter(from)
	f.Leave.SetValue(to)
	f.showNights()
}

// SetNow gives both fields a clock.
func (f *DateRangeField) SetNow(now func() time.Time) { f.Arrive.Now, f.Leave.Now = now, now }

// FocusTarget returns the date to correct, or else the day of arriving.
func (f *DateRangeField) FocusTarget() fyne.Focusable { return cmp.Or(f.wrong, f.Arrive).FocusTarget() }

// SetInvalid gives both fields a red border, or only the leaving date if that is wrong, or removes it.
func (f *DateRangeField) SetInvalid(v bool) {
	f.wrong = nil
	from, fromErr := f.Arrive.Value()
	if _, _, err := f.Value(); v && err != nil && fromErr == nil && !from.IsZero() {
		f.wrong = f.Leave
	}
	f.Arrive.SetInvalid(v && f.wrong == nil)
	f.Leave.SetInvalid(v)
}

func (f *DateRangeField) changed() {
	f.showNights()
	from, to, err := f.Value()
	if err != nil || from.Equal(f.from) && to.Equal(f.to) {
		return
	}
	f.from, f.to = from, to
	if f.OnRange != nil {
		f.OnRange(from, to)
	}
}

// showNights shows the number of nights.
func (f *DateRangeField) showNights() {
	from, to, err := f.Value()
	f.nights.Hidden = err != nil || from.IsZero()
	f.nights.Content = plural.Count(Nights(from, to), "night", "nights")
	f.Refresh()
}
