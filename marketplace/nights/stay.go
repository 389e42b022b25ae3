package nights

import (
	"slices"

	"settle.example/settle/marketplace/bookings"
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

	EmptyUntil core.Date    // see [bookings.EmptyUntil]
	Away       []core.Range // the nights that a lead chose to pay as booked, although the guests were elsewhere

	Left []core.GuestLeft // of Persons, those who did not stay to the end
	Dues []core.Due       // when they land, if any may be late
}

// SleptIn counts the past nights of a period on which somebody slept in the room.
func (s *Stay) SleptIn(period core.Range) (count int) {
	s.eachSlept(s.Paid.Clip(period), func(run core.Range) { count += run.Nights() })
	return count
}

// eachSlept calls take with each run of these nights on which somebody slept in the room.
func (s *Stay) eachSlept(nights core.Range, take func(core.Range)) {
	if nights = s.occupiedIn(nights); len(s.Away) == 0 {
		take(nights)
		return
	}
	for _, run := range nights.Without(s.Away...) {
		take(run)
	}
}

// Occupied returns the past nights since the guests moved in.
func (s *Stay) Occupied() core.Range { return s.occupiedIn(s.Paid) }

// occupiedIn leaves out the nights before the guests moved in.
func (s *Stay) occupiedIn(nights core.Range) core.Range {
	return core.RangeOrZero(core.Range{From: max(nights.From, s.EmptyUntil), To: nights.To})
}

// landsAfter reports whether one of several guests had not landed by the last of some nights.
func (s *Stay) landsAfter(guest core.ID, nights core.Range) bool {
	isLater := func(due core.Due) bool {
		return due.Guest == guest && !due.ForWork && due.At > bookings.FirstToLand(s.Dues) && guests.NightOf(due.At) >= nights.To
	}
	return slices.ContainsFunc(s.Dues, isLater)
}

// SupplyNotRecorded is the code of stays whose kind of room is not known.
const SupplyNotRecorded = "not_recorded"

// supplyCode returns the code of the stay's [core.Supply], or [SupplyNotRecorded].
func (s *Stay) supplyCode() string {
	if s.SupplyUnknown {
		return SupplyNotRecorded
	}
	return s.Supply.String()
}

// notedLater counts the nights that were recorded on or after end. A zero end means the end of each night's month.
func (s *Stay) notedLater(nights core.Range, end core.Date) (n int) {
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

// income returns the rent for some nights of a stay. Rounding continues from the slept into the planned nights.
func (s *Stay) income(nights core.Range) core.Pence {
	rent, _ := s.cost(nights)
	return rent
}

// SetAsideUncapped is for a stay in an organisation's room. It counts no saving for the rents that were only allowed
// because just homes were capped.
func (s *Stay) SetAsideUncapped(sys *core.System, in core.Included) {
	setAside := func(version core.Ref, week core.Pence, average *core.Pence) {
		policy, ok := sys.CapVersionOf(version)
		if ok && policy.HomesOnly && policy.Forbids(week, &core.RoomFacts{Area: s.Area, Included: in, Supply: core.SupplyHome}) {
			*average, s.NotCapped = 0, true
		}
	}
	setAside(s.Cap, s.Week, &s.AvgWeek)
	for i, was := range s.Earlier {
		setAside(was.Cap, was.Week, &s.Earlier[i].AvgWeek)
	}
}

// eachRent calls take with each rent that applies to some of the nights, and with those nights.
func (s *Stay) eachRent(nights core.Range, take func(core.EarlierRent, core.Range)) {
	for _, was := range s.Earlier {
		if in := nights.Clip(core.Range{From: core.MinDate, To: was.Until}); in.Nights() > 0 {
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

// EachStay calls take, reusing one Stay, for each booking of the room that has nights, and again if another guest's nights
// interrupt it. Paid is [arrived, left), or runs to the booking's end if no departure is recorded; it never includes
// tonight. A night counts if the calendar holds it, or if it was noted later and nobody else had the room. Planned is
// the future nights of bookings that are accepted and not lapsed, confirmed or under way. The average is that of the
// room's area in the cap version under which the rent was set. Two people in one room count as one night. Empty
// nights are only known for a booking that has its guests' landings.
func EachStay(sys *core.System, r *core.Room, today core.Date, take func(*Stay)) {
	var s Stay
	for _, b := range r.Bookings {
		slept, planned := slept(b, today), planned(b, today)
		var more []core.Range
		if b.Noted != nil && len(b.Noted.Nights) > 1 {
			more = b.Noted.Nights[1:]
		}
		if slept.Nights() <= 0 && planned.Nights() <= 0 {
			continue
		}
		s = Stay{
			Booking: b.ID, Room: r.ID, HostOrg: r.Facts.HostOrg, GuestOrg: b.Facts.GuestOrg, Area: b.Area,
			Paid: slept, Planned: planned, Week: b.Week, People: len(b.Facts.People), Persons: b.Facts.People,
			Supply: r.Facts.Supply, Home: r.Facts.Home, HostID: r.HostPerson(), Cap: b.Cap,
		}
		if s.Group, s.Left = b.StaffGroup(), b.GuestsLeft; len(s.Left) > 0 {
			s.Persons = slices.DeleteFunc(slices.Clone(s.Persons), b.NeverStayed)
			s.People = len(s.Persons)
		}
		if s.Dues = b.Dues; len(s.Dues) > 0 && !b.ArrivedOn.IsZero() {
			s.EmptyUntil = bookings.EmptyUntil(b.Dates, b.ArrivedOn, s.Dues)
		}
		s.AvgWeek, s.Late = sys.AverageUnder(b.Cap, b.Area, b.Included), b.Late
		for _, was := range b.Earlier {
			was.AvgWeek = sys.AverageUnder(was.Cap, b.Area, b.Included)
			s.Earlier = append(s.Earlier, was)
		}
		if r.Facts.OfOrganisation() {
			s.SetAsideUncapped(sys, b.Included)
		}
		if b.Noted != nil {
			s.NotedOn = b.Noted.On
		}
		take(&s)
		for _, nights := range more {
			if s.Paid, s.Planned = core.RangeOrZero(core.Range{From: nights.From, To: min(nights.To, today)}), (core.Range{}); s.Paid.Nights() > 0 {
				take(&s)
			}
		}
	}
}

// slept returns the nights slept so far, or the zero range. For a noted stay it returns only the first continuous
// range.
func slept(b *core.Booking, today core.Date) core.Range {
	if b.Noted != nil {
		if len(b.Noted.Nights) == 0 {
			return core.Range{}
		}
		first := b.Noted.Nights[0]
		return core.RangeOrZero(core.Range{From: first.From, To: min(first.To, today)})
	}
	if b.ArrivedOn.IsZero() {
		return core.Range{}
	}
	to := b.Dates.To
	if !b.LeftOn.IsZero() {
		to = b.LeftOn
	}
	return core.RangeOrZero(core.Range{From: b.ArrivedOn, To: min(to, today)}.Clip(b.Held))
}

// planned returns the nights agreed and still to come.
func planned(b *core.Booking, today core.Date) core.Range {
	switch b.State {
	case core.StateAccepted:
		if b.ConfirmBy.Date() < today {
			return core.Range{}
		}
	case core.StateConfirmed, core.StateArrived:
	default:
		return core.Range{}
	}
	return core.RangeOrZero(core.Range{From: max(b.Dates.From, today), To: b.Dates.To})
}
