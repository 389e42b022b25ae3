package bookings

import (
	"settle.example/settle/internal/measure"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// Miss is a live room that a search left out.
type Miss struct {
	Findings             rooms.Findings
	Taken                core.Range // for fit.Taken, including the days that the host wants between guests
	MinNights, MaxNights int
	Week                 core.Pence
	KM                   float64 // from the search's place, if it has one
}

// WhyNot says in a few words why a search from [For] left a room out.
func (c Choice) WhyNot(room core.ID, s *core.RoomSearch) string {
	switch miss, isLive := c.Misses[room]; {
	case miss.Findings.Has(rooms.Taken):
		return whenTaken(miss.Taken, s.Dates)
	case miss.Findings.Has(rooms.Reopening):
		return "another guest may need it"
	case miss.Findings.Has(rooms.FamilyTooLarge):
		return "too small"
	case miss.Findings.Has(rooms.HomeFull):
		return "the home is full"
	case miss.Findings.Has(rooms.TooShort):
		return "minimum " + plural.Of(miss.MinNights, "night")
	case miss.Findings.Has(rooms.TooLong):
		return "maximum " + plural.Of(miss.MaxNights, "night")
	case s.Near && miss.KM > s.WithinKM:
		return "about " + measure.Miles(miss.KM) + " away"
	case s.MaxWeek > 0 && miss.Week > s.MaxWeek:
		return "over their budget"
	case isLive && len(c.Hits) == s.Limit:
		return "not in the first " + plural.Of(s.Limit, "result")
	}
	return "not available"
}

func whenTaken(taken, wanted core.Range) string {
	switch {
	case taken.From > wanted.From:
		return "taken from " + taken.From.Time().Format("2 Jan")
	case taken.To <= wanted.To:
		return "taken until " + taken.To.Time().Format("2 Jan")
	}
	return "taken on these nights"
}
