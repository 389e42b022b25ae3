package arrivals

import (
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// A new colleague may already be in the UK. Every version counts steps, nights and erasure from the stored landing, so
// that holds their first working day, or an earlier first night. See [core.Arrival.InUK].

// InUKLabel is what forms, pages and lists call such a person.
const InUKLabel = "Already in the UK"

// longestWait is the most days by which a first night can precede the first working day.
const longestWait = 90

// InUKLanding returns what to store as the landing. Either day can be zero.
func InUKLanding(firstDay, firstNight core.Date) core.Instant {
	if firstDay.IsZero() || firstNight < firstDay && firstNight >= firstDay-longestWait {
		return core.LandingOn(firstNight)
	}
	return core.LandingOn(firstDay)
}

// DropFlight removes the details of a flight.
func DropFlight(f *core.ArrivalFacts, p *core.Personal) {
	f.Airport, p.Flight, p.Terminal = "", "", ""
}

// MarkInUK records that someone is in the UK, and their first working day if it is known.
func MarkInUK(id core.ID, firstDay core.Date) []command.Command {
	all := []command.Command{TickStep{Arrival: id, Step: core.StepInUK, State: core.StepDone}}
	if firstDay.IsZero() {
		return all
	}
	return append(all, TickStep{Arrival: id, Step: core.DayStart, State: core.StepPlanned, On: firstDay})
}

// SetFirstWorkingDay sets anyone's first working day. For someone in the UK it also moves the stored landing, but if they need a bed
// they keep an earlier first night.
type SetFirstWorkingDay struct {
	Arrival  core.ID
	FirstDay core.Date
	InUK     bool // also record that they are in the UK
}

// Decide implements [command.Command].
func (c SetFirstWorkingDay) Decide(v command.View) ([]core.Draft, error) {
	a, err := v.Arrival(c.Arrival)
	if err != nil {
		return nil, err
	}
	tick := TickStep{Arrival: c.Arrival, Step: core.DayStart, State: core.StepPlanned, On: c.FirstDay}
	if !c.InUK && !a.InUK() {
		return tick.Decide(v)
	}
	ownHome, err := a.HasOwnHome(v.Opened)
	if err != nil {
		return nil, err
	}
	fields, err := a.Opened(v.Opened)
	if err != nil {
		return nil, err
	}
	was := ArrivalSeen{Facts: a.Facts.Unsealed(fields), Personal: guests.PersonalOf(fields)}
	next := was
	firstNight := a.Facts.At.Date()
	earlier, err := v.BookedElsewhere(a.ID, core.Range{From: firstNight - 2, To: firstNight - 1}, core.ID{})
	if err != nil {
		return nil, err
	}
	if ownHome || a.OnlyStartsWork() && !earlier.IsZero() { // the old working day would pass for a late first night
		firstNight = 0
	}
	next.Facts.At = InUKLanding(c.FirstDay, firstNight)
	DropFlight(&next.Facts, &next.Personal)
	change := ChangeArrival{Arrival: c.Arrival, Facts: next.Facts, Personal: &next.Personal, Was: &was}
	drafts, err := command.Batch{Commands: append([]command.Command{RefuseExpired(next.Facts), change}, MarkInUK(c.Arrival, c.FirstDay)...)}.Decide(v)
	if !c.InUK && (next.Facts.At == was.Facts.At || core.CodeOf(err) == core.NotAllowed) { // a pastoral person can only tick
		return tick.Decide(v)
	}
	return drafts, err
}

// RefuseExpired stops a batch whose personal details would be erased at once. It writes nothing.
type RefuseExpired core.ArrivalFacts

// Decide implements [command.Command].
func (c RefuseExpired) Decide(v command.View) ([]core.Draft, error) {
	facts := core.ArrivalFacts(c)
	if !facts.ExpiredBy(v.System(), core.DateOf(v.Now())) {
		return nil, nil
	}
	return nil, core.Errorf(core.Invalid, "This date is so long ago that Settle would erase their name straight away. "+
		"For a new starter who lives here, use “%s” with their first working day. "+
		"If they already work here, add them under Colleagues.", InUKLabel).On("at")
}

// LandingNoun names the stored landing where only the facts are at hand. Without an airport, there may be no flight.
func LandingNoun(airport string) string {
	if airport == "" {
		return "arrival"
	}
	return "landing"
}
