package xwidget

import (
	"strconv"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/internal/measure"
)

// The weekdays of a calendar, Monday first, whatever the system's locale.
var weekdayHeads = [7]string{"Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"}

// firstOfMonth returns the first day of the month that t is in.
func firstOfMonth(t time.Time) time.Time { return Day(t.Year(), t.Month(), 1) }

// weekdayColumn is 0 for Monday to 6 for Sunday.
func weekdayColumn(t time.Time) int { return (int(t.Weekday()) + 6) % 7 }

func monthTitle(t time.Time) string { return t.Month().String() + " " + strconv.Itoa(t.Year()) }

// dayAfterKey returns the day to which a key moves a calendar's cursor from d, or false if the key does not move it.
func dayAfterKey(d time.Time, key fyne.KeyName) (time.Time, bool) {
	if months, ok := map[fyne.KeyName]int{fyne.KeyPageUp: -1, fyne.KeyPageDown: 1}[key]; ok {
		return measure.AddMonths(d, months), true
	}
	days, ok := map[fyne.KeyName]int{
		fyne.KeyLeft: -1, fyne.KeyRight: 1, fyne.KeyUp: -7, fyne.KeyDown: 7, fyne.KeyHome: -weekdayColumn(d), fyne.KeyEnd: 6 - weekdayColumn(d),
	}[key]
	return d.AddDate(0, 0, days), ok
}
