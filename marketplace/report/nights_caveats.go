package report

import (
	"context"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
)

// Caveats is what the nights of a period do not show.
type Caveats struct {
	Unrecorded nights.Row // past nights of confirmed bookings whose arrival nobody has recorded
	Unfinished int        // stays that are counted until their booked end, which has passed with no departure recorded
}

// CaveatSource knows the caveats of some nights. The store is one.
type CaveatSource interface {
	Caveats(ctx context.Context, f nights.Filter) (Caveats, error)
	// BookedUnchecked reports whether a room that was booked for any of the nights, at any trust, has no safety check dates.
	// It reads every room.
	BookedUnchecked(ctx context.Context, nights core.Range) (bool, error)
}

// UnrecordedNights is a star if the nights could identify someone, unless the figure may be exact.
func (c Caveats) UnrecordedNights(exact bool) Cell {
	if !exact && c.Unrecorded.Nights > 0 && traceable(c.Unrecorded).People < smallest {
		return Suppressed()
	}
	return Int(int64(c.Unrecorded.Nights))
}

// NotRecordedYet returns the words that go beside a recorded figure: "and 946 not recorded yet". It is empty for 0.
func NotRecordedYet(n int) string {
	if n <= 0 {
		return ""
	}
	return "and " + plural.Number(n) + " not recorded yet"
}

// Uncounted says that confirmed nights are missing from the figures. It is empty if none are.
func (c Caveats) Uncounted(exact bool) string {
	const why = " not counted, because nobody has recorded that the guests arrived."
	switch n, shown := c.UnrecordedNights(exact).Number(); {
	case !shown:
		return "Some confirmed stays are" + why
	case n > 0:
		return plural.Count(int(n), "night of a confirmed stay is", "nights of confirmed stays are") + why
	}
	return ""
}

// Assumed says that the figures may include nights after a guest had left. It is empty if every departure is recorded.
func (c Caveats) Assumed(exact bool) string {
	const many, why = "stays are counted until their bookings ended", ", because nobody has recorded when the guests left."
	switch {
	case c.Unfinished == 0:
		return ""
	case !exact:
		return "Some " + many + why
	}
	return plural.Count(c.Unfinished, "stay is counted until its booking ended", many) + why
}
