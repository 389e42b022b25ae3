package ui

import (
	"time"

	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
)

// DateOf converts a widget's day to a date. The zero time gives the zero date.
func DateOf(day time.Time) core.Date {
	if day.IsZero() {
		return 0
	}
	return core.NewDate(day.Date())
}

// DayOf returns the inverse of DateOf.
func DayOf(d core.Date) time.Time {
	if d.IsZero() {
		return time.Time{}
	}
	return d.Time()
}

// DateIn returns the date in a field, or zero if the field is empty or invalid.
func DateIn(f *xwidget.DateField) core.Date {
	day, _ := f.Value() // zero with every error
	return DateOf(day)
}

// PenceIn returns the amount in a field, or zero if the field is empty or invalid.
func PenceIn(f *xwidget.MoneyField) core.Pence {
	pence, err := f.Pence()
	if err != nil {
		return 0
	}
	return core.Pence(pence)
}
