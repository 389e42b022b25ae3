package marketplace

import "fmt"

// LateNights are nights that were written down after they were over. A report made in between lacks them.
type LateNights struct {
	Range
	On Date // the day on which they were written down
}

// dateNights records the past nights that an entry has added to a stay, and forgets those that it has taken away.
func (f *roomFold) dateNights(e *Entry, b *Booking) {
	stay := b.stay(f.notes[b.ID])
	if stay == b.known {
		return
	}
	kept := b.Late[:0]
	for _, l := range b.Late {
		if l.Range = l.Clip(stay); l.Nights() > 0 {
			kept = append(kept, l)
		}
	}
	today := e.date()
	for _, added := range subtractRanges([]Range{some(Range{stay.From, min(stay.To, today)})}, []Range{b.known}) {
		kept = append(kept, LateNights{added, today})
	}
	b.Late, b.known = kept, stay
}

// notedLater counts those of the nights that were written down on the day end or later. A zero end is the end of each
// night's month.
func (s *Stay) notedLater(nights Range, end Date) (n int) {
	for _, l := range s.Late {
		in := l.Clip(nights)
		if end.IsZero() {
			in.To = min(in.To, monthOf(l.On).From)
		}
		if l.On >= end {
			n += max(0, in.Nights())
		}
	}
	return n
}

// NotedLaterWords says that n nights were noted after a period that ends before the day end: "3 of these nights were
// noted after 5 April 2026." A zero end is the end of each night's month. A negative n withholds the number; for zero
// there is nothing to say.
func NotedLaterWords(n int, end Date) string {
	after := "the month was over"
	if !end.IsZero() {
		after = (end - 1).Long()
	}
	switch {
	case n == 0:
		return ""
	case n < 0:
		return "Some of these nights were noted after " + after + "."
	case n == 1:
		return "1 of these nights was noted after " + after + "."
	}
	return fmt.Sprintf("%d of these nights were noted after %s.", n, after)
}
