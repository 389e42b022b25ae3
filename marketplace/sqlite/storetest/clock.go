package storetest

import (
	"testing"
	"time"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
)

// Clock is a time that a test sets.
type Clock struct{ Time time.Time }

// Now returns the clock's time.
func (c *Clock) Now() time.Time { return c.Time }

// SetDay moves the clock to 9:00 on a day.
func (c *Clock) SetDay(on core.Date) { c.Time = on.Time().Add(9 * time.Hour) }

// RunOn lets days pass while the stores are in use, so that they do not take it for a jump of the clock.
func (c *Clock) RunOn(t testing.TB, days int, stores ...*sqlite.Store) {
	t.Helper()
	for ; days > 0; days -= 7 {
		c.Time = c.Time.AddDate(0, 0, min(days, 7))
		for _, s := range stores {
			if err := s.Ripen(t.Context()); err != nil {
				t.Fatal(err)
			}
		}
	}
}
