package computer

// ClockDay counts days since 1970.
type ClockDay int64

// ClockGraceDays is the longest step that is believed at once, and how long a longer one must last, in days.
const ClockGraceDays = 7

// ClockDates is what a computer remembers about its clock, to decide how far to believe it before deleting anything.
// It is stored as JSON.
//
// A computer that was off for a year cannot be told from one whose clock is a year fast. Asking other computers does not
// settle it either, because they may share a faulty time server. So a jump is believed only once it has lasted.
type ClockDates struct {
	Shown    ClockDay // by the clock, when it was last read
	Believed ClockDay // the latest day that is taken to have come
	JumpedTo ClockDay // the first day after a jump that is not believed yet; zero without one
}

// On returns the dates after the clock has shown today. disputed means that other computers show an earlier date.
func (d ClockDates) On(today ClockDay, disputed bool) ClockDates {
	switch {
	case today < d.JumpedTo:
		d.JumpedTo = 0
	case d.JumpedTo != 0 && today >= d.JumpedTo+ClockGraceDays && !disputed:
		// Today may be another jump, so only the days around the first are believed.
		d.Believed, d.JumpedTo = min(d.Shown, d.JumpedTo+ClockGraceDays), 0
	}
	switch {
	case d.Believed == 0, today <= d.Believed+ClockGraceDays:
		d.Believed = max(d.Believed, today)
	case d.JumpedTo == 0:
		d.JumpedTo = today
	}
	d.Shown = today
	return d
}

// Certain returns the day by which things may be deleted for good.
func (d ClockDates) Certain() ClockDay { return min(d.Shown, d.Believed) }

// Doubted returns by how many days the clock may be fast.
func (d ClockDates) Doubted() int { return int(d.Shown - d.Certain()) }
