package probable

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/catchup"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/diary"
	"settle.example/settle/marketplace/guests"
)

// Absence is a sign that a guest was not in their room, although their arrival is recorded.
type Absence struct {
	Doubt string      // empty if there is no sign
	Way   command.Way // to put the record right, or to find out. It only opens a form
	Empty core.Range  // the first to the last of the nights when Settle knows that nobody was there
}

// Absence returns what is known of some nights, or else any sign. See also [Stay.Word].
func (s *Stay) Absence(nights core.Range) Absence {
	return cmp.Or(s.Empty(nights), s.Sign(nights))
}

// Sign looks for a reason to check, which does not show that anything is wrong. A shared room's must apply to every guest.
func (s *Stay) Sign(nights core.Range) Absence {
	switch all := s.allGuests; {
	case s.isOwn():
	case all(func(j *arrivals.Journey) bool { return j.Closed && (j.Left.IsZero() || j.Left > s.Dates.From) }):
		return Absence{Doubt: closedRecord, Way: s.leftWay(min(cmp.Or(s.Journeys[0].Left, s.Dates.To), s.Now.Date()))}
	case all(func(j *arrivals.Journey) bool { return j.Heard < nights.To && silence(j) != "" }):
		j := s.Journeys[0]
		return Absence{Doubt: silence(j), Way: command.Way{Label: "Record call", Do: j.Tick(catchup.Next(j), core.StepDone, 0), Open: true}}
	}
	return Absence{}
}

func (s *Stay) allGuests(are func(*arrivals.Journey) bool) bool {
	return len(s.Journeys) >= max(1, s.Guests) && !slices.ContainsFunc(s.Journeys, func(j *arrivals.Journey) bool { return !are(j) })
}

func (s *Stay) leftWay(on core.Date) command.Way {
	return command.Way{Label: "They have left", Do: bookings.MarkLeft{Booking: s.Booking, On: on}, Open: true}
}

// spell is some nights that a guest did not spend in the room.
type spell struct {
	nights core.Range // From is MinDate if nobody has said when it began
	doubt  string
	isLate bool // they had not landed

	isUndated bool // it may have begun sooner
}

// Empty finds the nights when every guest was elsewhere. It takes some runs of nights in order, and gives the first reason.
func (s *Stay) Empty(runs ...core.Range) (a Absence) {
	if s.isOwn() || len(runs) == 0 {
		return a
	}
	var spells [][]spell // of each guest
	isEverAway := func(j *arrivals.Journey) bool {
		spells = append(spells, s.spells(j, core.Range{From: runs[0].From, To: runs[len(runs)-1].To}))
		return len(spells[len(spells)-1]) > 0
	}
	if !s.allGuests(isEverAway) {
		return a
	}
	for _, run := range runs {
		for night := run.From; night < run.To; night++ {
			last, isEmpty := lastToGo(spells, night)
			if !isEmpty {
				continue
			}
			if a.Doubt == "" {
				a = Absence{last.doubt, s.wayFor(last, night), core.Range{From: night}}
			}
			a.Empty.To = night + 1
		}
	}
	return a
}

// wayFor proposes no leaving date before the nights in question, because those may have been paid for.
func (s *Stay) wayFor(away spell, first core.Date) command.Way {
	switch {
	case away.isLate:
		return command.Way{Label: "Correct this booking", Do: bookings.CorrectBooking{Booking: s.Booking}, Open: true}
	case away.isUndated, away.nights.From < first:
		return s.leftWay(0)
	}
	return s.leftWay(min(first, s.Now.Date()))
}

// lastToGo returns the latest of the guests' spells on a night, if they each have one.
func lastToGo(spells [][]spell, night core.Date) (last spell, allAway bool) {
	for _, own := range spells {
		i := slices.IndexFunc(own, func(x spell) bool { return x.nights.From <= night && night < x.nights.To })
		if i < 0 {
			return last, false
		}
		if last.doubt == "" || own[i].nights.From > last.nights.From {
			last = own[i]
		}
	}
	return last, true
}

// spells returns at least those that a guest has in some nights. Where they overlap, the first gives the reason.
func (s *Stay) spells(j *arrivals.Journey, nights core.Range) (all []spell) {
	stay := s.Dates
	for _, bed := range j.Beds() {
		if bed.Booking == s.Booking {
			stay.From = cmp.Or(bed.ArrivedOn, stay.From)
		}
	}
	if arrivals.FirstNightFor(stay, j).Undecided {
		abroad := core.Range{From: core.MinDate, To: guests.NightOf(j.Lands)}
		all = append(all, spell{nights: abroad, doubt: "Their arrival date is now " + j.Lands.Date().Long() + ".", isLate: true})
	}
	elsewhere := j.Plan().Whereabouts().Elsewhere(s.Booking)
	for _, away := range elsewhere {
		mayHaveGoneSooner := away.Place == guests.InUndatedHome && len(elsewhere) == 1
		closedAfterTheseNights := nights.To <= away.Nights.From && away.Nights.From < s.Dates.To
		if mayHaveGoneSooner && closedAfterTheseNights {
			away.Nights.From = core.MinDate
		}
		all = append(all, spell{nights: away.Nights, doubt: doubtWords(away.Place, away.Nights.From), isUndated: mayHaveGoneSooner})
	}
	hasSaid := func(n diary.Note) bool {
		isAboutThisGuest := n.About == j.Arrival || len(s.Journeys) == 1
		return !n.Left.IsZero() && n.Left == s.Booking && isAboutThisGuest
	}
	if slices.ContainsFunc(s.Reminders, hasSaid) {
		all = append(all, spell{nights: core.Range{From: core.MinDate, To: core.MaxDate}, doubt: saidLeft})
	}
	return all
}
