package probable

import (
	"cmp"
	"slices"

	"settle.example/settle/internal/feature/catchup"
	"settle.example/settle/marketplace"
)

// Absence is a sign that a guest was not in their room, although their arrival is recorded.
type Absence struct {
	Doubt string          // empty if there is no sign
	Way   marketplace.Way // to put the record right, or to find out. It only opens a form
}

// Absence looks for such a sign in some nights. The rent is paid whatever it finds, so news that could be about anything,
// such as an incident or an unread message, is not worth a question. An export also asks [News.WordAbout].
func (s *Stay) Absence(nights marketplace.Range) Absence {
	isElsewhere := func(j *marketplace.Journey) bool {
		doubt, from := s.elsewhere(j, nights)
		return doubt != "" && (from.IsZero() || from > s.Dates.From) // or else this is where they went
	}
	stillToLand := func(j *marketplace.Journey) bool {
		return j.Plan().BeganBeforeLanding(s.Booking) && marketplace.NightOf(j.Lands) > nights.From
	}
	// A shared room's rent is due while any of its guests is there.
	switch all := s.allGuests; {
	case s.isOwn():
	case all(stillToLand) && !s.First().BeforeWork:
		return Absence{"Their arrival date is now " + s.Lands().Date().Long() + ".", marketplace.CorrectionWay(s.Booking)}
	case all(isElsewhere):
		return s.departure(nights)
	case all(func(j *marketplace.Journey) bool { return j.Heard < nights.To && silence(j) != "" }):
		j := s.Journeys[0]
		return Absence{silence(j), marketplace.Way{Label: "Record call", Do: j.Tick(catchup.Next(j), marketplace.StepDone, 0), Open: true}}
	}
	return Absence{}
}

func (s *Stay) allGuests(are func(*marketplace.Journey) bool) bool {
	return len(s.Journeys) > 0 && !slices.ContainsFunc(s.Journeys, func(j *marketplace.Journey) bool { return !are(j) })
}

// departure proposes the day on which the last guest went.
func (s *Stay) departure(nights marketplace.Range) (a Absence) {
	var left marketplace.Date
	for _, j := range s.Journeys {
		if doubt, from := s.elsewhere(j, nights); from >= left {
			a.Doubt, left = doubt, from
		}
	}
	left = min(cmp.Or(left, s.Dates.To), s.Now.Date())
	a.Way = marketplace.Way{Label: "They have left", Do: marketplace.MarkLeft{Booking: s.Booking, On: left}, Open: true}
	return a
}
