package progress

import (
	"fmt"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals/support"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/report"
)

// Share is how many of the people who were due some support received it.
type Share struct {
	due, received int
	optional      bool // for somebody, who is not counted
	inherited     bool // somebody was due it before Settle, and is not counted
	unknown       bool // for somebody, so nobody is counted
	exact         bool // for a reader who may see small numbers
}

// Percent returns the share to the nearest 10%. It is not shown if nobody was due, or either count is small.
//
// Dividing rounded counts would turn 8 of 12 into 100%, so the share itself is rounded. Among about 10 people, 90% would
// reveal that exactly one missed out, so the top is given as "85% or more".
func (s Share) Percent() (percent int, orMore, shown bool) {
	if s.due == 0 || isSmall(s.due) || isSmall(s.received) {
		return 0, false, false
	}
	percent = support.Count{Due: s.due, Received: s.received}.Percent()
	if percent >= 90 && publishCount(s.due) == 10 {
		return 85, true, true
	}
	return percent, false, true
}

// FewOf returns the number due, to the nearest 5, if it is 8 or more and only 1 to 7 people received the support.
// Otherwise it returns zero. Any percentage, even a ceiling, would narrow down those counts.
func (s Share) FewOf() int {
	if s.exact || isSmall(s.due) || !isSmall(s.received) {
		return 0
	}
	return publishCount(s.due)
}

// Cell returns the share as people read it.
func (s Share) Cell() report.Cell {
	percent, orMore, shown := s.Percent()
	switch {
	case s.unknown:
		return report.Text(report.NotKnown)
	case s.due == 0 && s.optional:
		return notTracked
	case s.due == 0 && s.inherited:
		return beforeSettle
	case s.due == 0:
		return notDue
	case s.exact:
		return report.Text(plural.Number(s.received) + " of " + plural.Number(s.due))
	case s.FewOf() > 0:
		return report.Text("Fewer than 8 of about " + plural.Number(s.FewOf()))
	case !shown:
		return report.Suppressed()
	case orMore:
		return report.Text(fmt.Sprintf("%d%% or more", percent))
	case percent == 0 && s.received > 0:
		return report.Text("Under 5%")
	}
	return report.Percent(percent)
}

// strictCell is Cell for a figure whose 100% must mean everyone.
func (s Share) strictCell() report.Cell {
	if s.Cell() == report.Percent(100) && s.received < s.due {
		return report.Text("95% or more")
	}
	return s.Cell()
}

// bounds returns the percentages that the cell could mean. Rankings and risks use only these, so they reveal nothing more.
func (s Share) bounds() (least, most float64) {
	percent, orMore, shown := s.Percent()
	switch {
	case s.exact && s.due > 0:
		least = 100 * float64(s.received) / float64(s.due)
		return least, least
	case s.FewOf() > 0:
		return 0, 100 * float64(spanOf(core.FigureWithheld).high) / float64(spanOf(s.FewOf()).low)
	case !shown:
		return 0, 100
	case orMore:
		return float64(percent), 100
	case s.received == 0:
		return 0, 0
	}
	return float64(max(0, percent-5)), float64(min(100, percent+5))
}

func (s Share) atMost() float64 {
	_, most := s.bounds()
	return most
}

// isBehind reports whether the share must be lower than another.
func (s Share) isBehind(other Share) bool {
	least, _ := other.bounds()
	return s.atMost() < least
}

// isLow reports whether every share that the cell could mean is low.
func (s Share) isLow() bool {
	if s.exact {
		return support.Count{Due: s.due, Received: s.received}.Low()
	}
	return s.atMost() <= support.LowPercent+5
}

// isUnclear is true of "Fewer than 8 of about 10", which could be 1 of 12 or 7 of 8.
func (s Share) isUnclear() bool { return s.FewOf() > 0 && !s.isLow() }
