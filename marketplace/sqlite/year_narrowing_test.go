//go:build trials

package sqlite_test

import (
	"reflect"
	"slices"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/sqlite"
)

// daysLater crosses each limit on the age of news.
var daysLater = []int{0, 1, 3, 7, 11, 13, 14, 15, 22, 28, 31, 45, 90, 400}

// checkNarrowing checks that SQL only saves time: the rules of who is told give the same answer from every row in the
// store. It asks each computer now, and as if it had then been left alone.
func (w *week) checkNarrowing() {
	now := w.clock.Time
	defer func() { w.clock.Time = now }()

	for _, days := range daysLater {
		w.clock.Time = now.AddDate(0, 0, days)
		release := w.holdClock()
		for _, c := range w.computers() {
			narrowed, whole, err := sqlite.AgreementsWithNews(w.t.Context(), c.store)
			expect.NoError(w.t, err)
			for _, g := range whole {
				if !slices.ContainsFunc(narrowed, func(kept notice.Agreement) bool { return isSameAgreement(kept, g) }) {
					w.breaks("narrowing", "%d days later, %s’s computer loses or changes %s", days, c.name, w.nameOf(g.ID))
				}
			}
			if len(narrowed) > len(whole) {
				w.breaks("narrowing", "%d days later, %s’s computer has news that the rules do not give", days, c.name)
			}
		}
		release()
	}
}

// isSameAgreement compares a stay by its terms, because it holds a function.
func isSameAgreement(a, b notice.Agreement) bool {
	if a.ID != b.ID || !reflect.DeepEqual(a.Terms(), b.Terms()) {
		return false
	}
	a.Stay, b.Stay = nil, nil
	return reflect.DeepEqual(a, b)
}
