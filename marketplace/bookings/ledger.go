package bookings

import (
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

// Stay holds the nights of one booking. The figures in reports are sums of stays.
type Stay struct {
	Booking  core.ID
	Room     core.ID
	Title    string
	HostOrg  string
	GuestOrg string
	Area     string
	Group    string
	Paid     core.Range // the past nights that rent is due for. To count nights, use [Stay.SleptIn]
	Planned  core.Range
	Week     core.Pence
	AvgWeek  core.Pence
	People   int
	Persons  []core.ID // the arrivals, so that each is counted once
	Supply   core.Supply
	Guest    string
	Home     core.ID
	HostID   core.ID
	NotedOn  core.Date // the day on which its nights were last noted or corrected afterwards; zero where they were not

	Cap       core.Ref // the version that AvgWeek comes from
	NotCapped bool     // see SetAsideUncapped

	Earlier []core.EarlierRent // the rents before Week
	Late    []core.LateNights
	Began   core.Date // its first night, where a filter has clipped it

	Imported      *core.StayImported // set for a finished stay from a list, which has no Booking
	SupplyUnknown bool               // it was imported, and neither its room nor its host is in Settle

	EmptyUntil core.Date    // see [EmptyUntil]
	Away       []core.Range // the nights that a lead chose to pay as booked, although the guests were elsewhere

	Left []core.GuestLeft // of Persons, those who did not stay to the end
	Dues []core.Due       // when they land, if any may be late
}

// SleptIn counts the past nights of a period on which somebody slept in the room.
func (s *Stay) SleptIn(period core.Range) (count int) {
	s.EachSlept(s.Paid.Clip(period), func(run core.Range) { count += run.Nights() })
	return count
}

// EachSlept calls take with each run of these nights on which somebody slept in the room.
func (s *Stay) EachSlept(nights core.Range, take func(core.Range)) {
	if nights = s.OccupiedInner(nights); len(s.Away) == 0 {
		take(nights)
		return
	}
	for _, run := range nights.Without(s.Away...) {
		take(run)
	}
}

// Occupied returns the past nights since the guests moved in.
func (s *Stay) Occupied() core.Range { return s.OccupiedInner(s.Paid) }

// OccupiedInner leaves out the nights before the guests moved in.
func (s *Stay) OccupiedInner(nights core.Range) core.Range {
	return core.Some(core.Range{max(nights.From, s.EmptyUntil), nights.To})
}

// LandsAfter reports whether one of several guests had not landed by the last of some nights.
func (s *Stay) LandsAfter(guest core.ID, nights core.Range) bool {
	isLater := func(due core.Due) bool {
		return due.Guest == guest && !due.ForWork && due.At > firstToLand(s.Dues) && guests.NightOf(due.At) >= nights.To
	}
	return slices.ContainsFunc(s.Dues, isLater)
}

// SupplyNotRecorded is the code of stays whose kind of room is not known.
const SupplyNotRecorded = "not_recorded"

// SupplyCode returns the code of the stay's [core.Supply], or [SupplyNotRecorded].
func (s *Stay) SupplyCode() string {
	if s.SupplyUnknown {
		return SupplyNotRecorded
	}
	return s.Supply.String()
}

// NotedLater counts the nights that were recorded on or after end. A zero end means the end of each night's month.
func (s *Stay) NotedLater(nights core.Range, end core.Date) (n int) {
	for _, l := range s.Late {
		in := l.Clip(nights)
		if end.IsZero() {
			in.To = min(in.To, core.MonthOf(l.On).From)
		}
		if l.On >= end {
			n += max(0, in.Nights())
		}
	}
	return n
}

// Income returns the rent for some nights of a stay. Rounding continues from the slept into the planned nights.
func (s *Stay) Income(nights core.Range) core.Pence {
	rent, _ := s.Cost(nights)
	return rent
}

// SetAsideUncapped is for a stay in an organisation's room. It counts no saving for the rents that were only allowed
// because just homes were capped.
func (s *Stay) SetAsideUncapped(sys *core.System, in core.Included) {
	setAside := func(version core.Ref, week core.Pence, average *core.Pence) {
		policy, ok := sys.VersionOf(version)
		if ok && policy.HomesOnly && policy.Forbids(week, &core.RoomFacts{Area: s.Area, Included: in, Supply: core.SupplyHome}) {
			*average, s.NotCapped = 0, true
		}
	}
	setAside(s.Cap, s.Week, &s.AvgWeek)
	for i, was := range s.Earlier {
		setAside(was.Cap, was.Week, &s.Earlier[i].AvgWeek)
	}
}

// EachRent calls take with each rent that applies to some of the nights, and with those nights.
func (s *Stay) EachRent(nights core.Range, take func(core.EarlierRent, core.Range)) {
	for _, was := range s.Earlier {
		if in := nights.Clip(core.Range{core.MinDate, was.Until}); in.Nights() > 0 {
			take(was, in)
			nights.From = in.To
		}
	}
	if nights.Nights() > 0 {
		take(core.EarlierRent{Week: s.Week, Cap: s.Cap, AvgWeek: s.AvgWeek}, nights)
	}
}

// SavingUnknown reports whether the stay was imported from a place or time that has no average rent.
func (s *Stay) SavingUnknown() bool { return s.Imported != nil && s.AvgWeek <= 0 && !s.NotCapped }
