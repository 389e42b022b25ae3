package safety

import (
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// doubtDays allows for a stopped person's changes arriving late.
const doubtDays = 30

// replaces reports whether a guest moved into a room, since stopped, during the nights of an arrangement.
func replaces(b *core.Booking, bed core.Arrangement, stopped core.Instant) bool {
	return bed.LeftFor(b.ArrivedOn, stopped.Date()) && b.LeftOn != b.ArrivedOn
}

func (d *desk) isReplaced(bed core.Arrangement, stays []stay) bool {
	return slices.ContainsFunc(d.stops().all, func(s *stop) bool {
		return slices.ContainsFunc(stays, func(b stay) bool { return s.covers(b.room) && replaces(b.Booking, bed, s.since) })
	})
}

// doubts finds what a lead must check because Settle does not know whose an arranged bed is, or because a stopped host can
// still record dates.
func (d *desk) doubts(a *core.Arrival, stops []*stop, stays []stay) (all []Doubt) {
	add := func(x Doubt) {
		x.Guest, x.Org = a.ID, a.Facts.Org
		all = append(all, x)
	}
	for _, s := range stops {
		for _, b := range stays {
			if s.covers(b.room) && d.lengthenedByHost(s, b.Booking) {
				add(Doubt{Kind: DoubtLaterDeparture, Booking: b.Booking})
			}
		}
	}
	for _, bed := range a.Arranged {
		if bed.Gap != core.GapBed || bed.Days.To <= d.today || a.Closed {
			continue
		}
		if d.isReplaced(bed, stays) || untilNextBed(a, bed, stays) != bed.Days && d.isRecorded(stays, bed.Days.From) {
			add(Doubt{Kind: DoubtOldBed, Bed: bed})
			continue
		}
		for _, later := range d.stops().all {
			if later.guests[a.ID] == nil && later.since > stops[0].since && d.now < later.since+exposedDays*day {
				add(Doubt{Kind: DoubtAnotherStop, Bed: bed, Name: d.keptName(later.person, later.name)})
			}
		}
	}
	return all
}

// lengthenedByHost reports whether a stopped host had the last word on a stay, and ends it after a lead last dealt with it.
func (d *desk) lengthenedByHost(s *stop, b *core.Booking) bool {
	byHost := false
	for _, step := range slices.Backward(b.Trail) {
		if !slices.Contains(s.hidden, step.By) {
			return byHost && step.At >= s.since && b.LeftOn > step.At.Date()
		}
		byHost = byHost || d.now < step.At+doubtDays*day
	}
	return false
}

// UnbookedWarning returns a query that says that a trust's rent for some nights leaves out beds that a stop kept from being
// booked. Its answer may be empty, and must stay out of files for finance.
func UnbookedWarning(org string, nights core.Range) func(command.View) (string, error) {
	return func(v command.View) (string, error) { return unbookedWarning(v, org, nights) }
}

func unbookedWarning(v command.View, org string, nights core.Range) (string, error) {
	return withDesk(v, func(d *desk) (string, error) {
		var beds []core.Ref
		for _, s := range d.stops().all {
			for _, a := range d.currentGuests(s, []string{org}) {
				for _, x := range a.Arranged {
					due := x.Gap == core.GapBed && x.Days.To > s.since.Date() && x.Days.Overlaps(nights)
					if due && a.Facts.Org == org && !d.isRecorded(d.staysOf(ids(a.ID))[a.ID], x.Days.From) {
						beds = with(beds, x.Said)
					}
				}
			}
		}
		if len(beds) == 0 {
			return "", nil
		}
		return plural.Count(len(beds), "bed is", "beds are") + " only marked as arranged after a move for safety, so not included. " +
			"A host’s rent is added once their room is booked.", nil
	})
}

// ResumeWarning says what guests lose when placements with a person or room resume. It may be empty.
func ResumeWarning(v command.View, subject core.ID) (string, error) {
	return withDesk(v, func(d *desk) (string, error) {
		var guests []core.ID
		unbooked := ""
		for _, s := range d.stops().about(subject) {
			for _, a := range d.currentGuests(s, nil) {
				guests = with(guests, a.ID)
				if slices.ContainsFunc(a.Arranged, func(x core.Arrangement) bool {
					return x.Gap == core.GapBed && x.Days.To > s.since.Date()
				}) {
					unbooked = " A bed is still only marked as arranged. If it is a room in Settle, its host is not paid until it is booked."
				}
			}
		}
		if len(guests) == 0 {
			return "", nil
		}
		return "Resuming ends the protection of " + plural.Of(len(guests), "guest") + ". Settle will no longer warn anyone that " +
			"this person’s computer could show where they live, so speak to their leads." + unbooked, nil
	})
}

// Doubt is something about a protected guest's nights that only her lead can check.
type Doubt struct {
	Kind    DoubtKind
	Guest   core.ID
	Org     string
	Booking *core.Booking
	Bed     core.Arrangement
	Name    string
}

// DoubtKind says which fields of a Doubt apply.
type DoubtKind uint8

// The kinds.
const (
	DoubtLaterDeparture DoubtKind = iota // the stopped host has lengthened Booking
	DoubtOldBed                          // she has left Bed, or it became a booking whose host is now stopped too
	DoubtAnotherStop                     // Name has been stopped since, and Bed may be theirs
)
