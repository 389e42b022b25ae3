package xwidget

import (
	"errors"
	"regexp"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/internal/written"
)

var (
	_ fyne.Widget = (*DateField)(nil)
	_ Input       = (*DateField)(nil)
)

// DateField accepts a date typed day first, or picked from a calendar that the button or Down opens. It normalises the
// text when it loses focus.
type DateField struct {
	TextField
	// Min and Max bound the date, both included; zero is no bound.
	Min, Max time.Time
	// Ahead takes a date without a year to be the next such day. Otherwise it is the nearest within the bounds.
	Ahead bool
	// Now returns the current time; nil uses the system clock.
	Now func() time.Time
	// OnDate is called when the date changes, with the zero time for none. It fires once the year is typed, or at the
	// latest on focus loss.
	OnDate func(time.Time)

	open *popover
	last time.Time
}

// NewDateField returns an empty date field.
func NewDateField(changed func(time.Time)) *DateField {
	f := &DateField{OnDate: changed}
	f.Placeholder, f.Chars, f.MaxLength = "Day month year", 18, 40
	f.trailing = NewGlyphButton(look.IconCalendar, "Open the calendar", f.show)
	f.extend(f, 1)
	f.entry.onKey = func(ev *fyne.KeyEvent) bool {
		if ev.Name == fyne.KeyDown {
			f.show()
			return true
		}
		return false
	}
	f.OnBlur = f.normalise
	f.TextField.OnChanged = func(s string) {
		if s == "" || hasWholeYear(s) {
			f.report()
		}
	}
	return f
}

func (f *DateField) today() time.Time {
	if f.Now == nil {
		return DayOf(time.Now())
	}
	return DayOf(f.Now())
}

// parse reads the text without checking the bounds.
func (f *DateField) parse(earliest time.Time) (time.Time, error) {
	if f.Ahead && earliest.IsZero() {
		earliest = f.today()
	}
	return dayOrError(written.DayField{Min: earliest, Max: f.Max, Soonest: f.Ahead}.Read(f.Text(), written.DayFirst, f.today()))
}

// Value returns the date, the zero time for an empty field, or an error to show in the form.
func (f *DateField) Value() (time.Time, error) {
	t, err := f.parse(f.Min)
	switch {
	case errors.Is(err, ErrNoDay):
		return time.Time{}, nil
	case err != nil:
		return time.Time{}, err
	case !f.Min.IsZero() && t.Before(f.Min):
		return time.Time{}, errors.New("Enter a date on or after " + FormatDay(f.Min) + ".") //nolint:staticcheck // shown as it is
	case !f.Max.IsZero() && t.After(f.Max):
		return time.Time{}, errors.New("Enter a date on or before " + FormatDay(f.Max) + ".") //nolint:staticcheck // shown as it is
	}
	return t, nil
}

// SetValue puts a date into the field; the zero time empties it.
func (f *DateField) SetValue(t time.Time) {
	f.last = t
	f.SetText(FormatDay(t))
}

// hasWholeYear reports whether the year is fully typed. A partial or missing year would parse as another date.
func hasWholeYear(s string) bool {
	return wholeYear.MatchString(s)
}

var wholeYear = regexp.MustCompile(`\d\D+(19|20|21)\d\d\s*$|^\d{4}-\d\d-\d\d$`)

func (f *DateField) normalise() {
	if t, err := f.Value(); err == nil {
		f.SetText(FormatDay(t))
	}
	f.report()
}

func (f *DateField) report() {
	t, err := f.Value()
	if err != nil || t.Equal(f.last) {
		return
	}
	f.last = t
	if f.OnDate != nil {
		f.OnDate(t)
	}
}

// show opens the calendar under the field.
func (f *DateField) show() {
	if f.Disabled() || f.open != nil {
		return
	}
	value, _ := f.Value()
	picker := NewDayPicker(value, f.today(), func(t time.Time) {
		f.open.close()
		f.SetText(FormatDay(t))
		f.report()
	})
	picker.Min, picker.Max = f.Min, f.Max
	if value.IsZero() && !f.Min.IsZero() && picker.cursor.Before(f.Min) {
		picker.cursor = f.Min
	}
	f.open = newPopover(f, Pad(12, picker), 0, func() {
		f.open = nil
		focusOn(f.entry)
	})
	focusOn(picker)
}
