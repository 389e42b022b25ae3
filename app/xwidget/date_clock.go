package xwidget

import (
	"errors"

	"fyne.io/fyne/v2"

	"settle.example/settle/internal/written"
)

var (
	_ fyne.Widget = (*ClockField)(nil)
	_ Input       = (*ClockField)(nil)
)

// ErrNoClock is the error of a [ClockField]. Its text is shown to the user.
var ErrNoClock = errors.New("Enter a time of day, such as 06:05 or 8.35pm.") //nolint:staticcheck // shown as it is

// ClockField accepts a time of day in common forms: 2035, 20.35, 8.35pm. It normalises the text when it loses focus.
type ClockField struct {
	TextField
}

// NewClockField returns an empty field.
func NewClockField() *ClockField {
	f := &ClockField{}
	f.MaxLength, f.Chars = 20, 8
	f.extend(f, 1)
	f.OnBlur = f.normalise
	return f
}

// Value returns the time of day, or an error to show in the form.
func (f *ClockField) Value() (hour, minute int, err error) {
	hour, minute, ok := written.Clock(f.Text())
	if !ok {
		return 0, 0, ErrNoClock
	}
	return hour, minute, nil
}

// SetValue puts a time of day into the field.
func (f *ClockField) SetValue(hour, minute int) { f.SetText(pad2(hour) + ":" + pad2(minute)) }

func (f *ClockField) normalise() {
	if hour, minute, err := f.Value(); err == nil {
		f.SetValue(hour, minute)
	}
}
