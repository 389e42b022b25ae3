package core

import "cmp"

// BookingKept is how long after the last night the names in a booking are kept, in days: a right to rent check is kept
// for at least a year after the letting.
const BookingKept = 366

// KeptUntil returns the last day on which the arrival's names and contacts are kept.
func (f *ArrivalFacts) KeptUntil(sys *System) Date {
	return min(f.At.Date()+Date(f.Nights+sys.Retention(f.Org)), MaxDate)
}

// ExpiredBy reports whether names and contacts that are saved with these facts are no longer kept on a day.
func (f *ArrivalFacts) ExpiredBy(sys *System, day Date) bool { return f.KeptUntil(sys) < day }

// ArrivalKept is the default number of days for which an arrival's names and contacts are kept. An organisation can
// change it with [amend.SetRetention]. No law sets it.
const ArrivalKept = 730

// Retention returns how many days after the nights wanted an organisation keeps an arrival's details.
func (s *System) Retention(org string) int { return cmp.Or(s.retention[org], ArrivalKept) }
