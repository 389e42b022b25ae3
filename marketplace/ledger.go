package marketplace

import (
	"cmp"
	"fmt"
	"slices"
)

// NightsBy is a set of what to group the ledger by.
type NightsBy uint8

// The groupings.
const (
	ByMonth NightsBy = 1 << iota
	ByHostOrg
	ByGuestOrg
	ByArea
	ByGroup
	BySupply
)

// NightsFilter restricts the ledger. Dates are half-open; zero is open.
type NightsFilter struct {
	From, To  Date
	By        NightsBy
	HostOrg   string
	GuestOrg  string
	Area      string
	Group     string
	Follow    bool   // count an organisation under its successor
	WithMonth Date   // Stays, for rent owed: only nights in the month of this date, whether or not they were empty
	Supply    string // see [Stay.SupplyCode]
	Unnamed   bool   // Stays: titles and guests may be empty, because decrypting names is slow
}

// NightsRow is one group of the ledger, not yet suppressed. Rent includes nights on which a room waited for a late guest.
type NightsRow struct {
	Month    Date // the first of the month
	HostOrg  string
	GuestOrg string
	Area     string
	Group    string
	Nights   int // slept, up to today
	Planned  int // agreed, still to come
	People   int // different people behind the nights slept
	Rooms    int // different rooms behind the nights slept
	Stays    int
	Rent     Pence
	Average  Pence // the nights slept at the area average
	Saving   Pence // Average − Rent

	PlannedPeople int // different people behind the nights planned
	NoAverage     int // imported nights that have no average to compare with
	NotedLater    int // nights slept that were noted after the period; where it has no end, after their month

	Uncapped     int    // nights slept in organisations' rooms at rents above the cap, for which no saving is counted
	UncappedRent Pence  // their part of Rent
	AveragesFrom string // the source and age of the averages behind Saving; only if the ledger is not grouped

	Supply string // see [Stay.SupplyCode]
	Hosts  int    // different hosts behind the nights slept; only if the ledger is grouped by supply
}

// Stay holds the nights of one booking. The figures in reports are sums of stays.
type Stay struct {
	Booking  ID
	Room     ID
	Title    string
	HostOrg  string
	GuestOrg string
	Area     string
	Group    string
	Paid     Range // the past nights that rent is due for. To count nights, use [Stay.SleptIn]
	Planned  Range
	Week     Pence
	AvgWeek  Pence
	People   int
	Persons  []ID // the arrivals, so that each is counted once
	Supply   Supply
	Guest    string
	Home     ID
	HostID   ID
	NotedOn  Date // the day on which its nights were last noted or corrected afterwards; zero where they were not

	Cap       Ref  // the version that AvgWeek comes from
	NotCapped bool // see SetAsideUncapped

	Earlier []EarlierRent // the rents before Week
	Late    []LateNights
	Began   Date // its first night, where a filter has clipped it

	Imported      *StayImported // set for a finished stay from a list, which has no Booking
	SupplyUnknown bool          // it was imported, and neither its room nor its host is in Settle

	EmptyUntil Date    // see [EmptyUntil]
	Away       []Range // the nights that a lead chose to pay as booked, although the guests were elsewhere

	left []GuestLeft // of Persons, those who did not stay to the end
	dues []Due       // when they land, if any may be late
}

// SleptIn counts the past nights of a period on which somebody slept in the room.
func (s *Stay) SleptIn(period Range) (count int) {
	s.eachSlept(s.Paid.Clip(period), func(run Range) { count += run.Nights() })
	return count
}

func (s *Stay) eachSlept(nights Range, take func(Range)) {
	if nights = s.occupied(nights); len(s.Away) == 0 {
		take(nights)
		return
	}
	for _, run := range nights.Without(s.Away...) {
		take(run)
	}
}

// Occupied returns the past nights since the guests moved in.
func (s *Stay) Occupied() Range { return s.occupied(s.Paid) }

func (s *Stay) occupied(nights Range) Range {
	return some(Range{max(nights.From, s.EmptyUntil), nights.To})
}

// landsAfter reports whether one of several guests had not landed by the last of some nights.
func (s *Stay) landsAfter(guest ID, nights Range) bool {
	isLater := func(due Due) bool {
		return due.Guest == guest && !due.ForWork && due.At > firstToLand(s.dues) && NightOf(due.At) >= nights.To
	}
	return slices.ContainsFunc(s.dues, isLater)
}

// SupplyNotRecorded is the code of stays whose kind of room is not known.
const SupplyNotRecorded = "not_recorded"

// SupplyCode returns the code of the stay's [Supply], or [SupplyNotRecorded].
func (s *Stay) SupplyCode() string {
	if s.SupplyUnknown {
		return SupplyNotRecorded
	}
	return s.Supply.String()
}

// NightsReport groups stays as a filter asks, in the order of month, host organisation, guest organisation, area, staff
// group and supply. Nights are counted by the month in which they begin. The rent of a part of a stay is what its nights add
// to the rent of the stay, so that the parts of a stay add up to the penny however they are grouped.
type NightsReport struct {
	f      NightsFilter
	follow follower
	groups grouping
}

// NewNightsReport returns an empty report.
func NewNightsReport(f NightsFilter, sys *System) *NightsReport {
	return &NightsReport{f, follower{sys: sys, f: f, to: map[string]string{}}, newGrouping(f)}
}

// CountAsOne makes a merged record the same person as the one that was kept. Call it before adding any stay.
func (r *NightsReport) CountAsOne(merged, kept ID) {
	r.groups.ids[merged] = numberOf(r.groups.ids, kept)
}

// Add adds a stay to the report. It does not retain s.
func (r *NightsReport) Add(s *Stay) {
	host, guest := r.follow.org(s.HostOrg), r.follow.org(s.GuestOrg)
	if r.f.admits(s, host, guest) {
		r.groups.add(s, host, guest)
	}
}

// Rows returns the grouped rows.
func (r *NightsReport) Rows() []NightsRow {
	rows := r.groups.rows()
	if len(rows) == 1 && r.follow.sys != nil {
		rows[0].AveragesFrom = r.groups.used.origins(r.follow.sys)
	}
	return rows
}

// SelectStays returns the stays behind a figure, clipped to the filter's dates, so that their nights and money add up
// to it.
func SelectStays(stays []Stay, f NightsFilter, sys *System) []Stay {
	follow := follower{sys: sys, f: f, to: map[string]string{}}
	window := f.window()
	var selected []Stay
	for _, s := range stays {
		if !f.admits(&s, follow.org(s.HostOrg), follow.org(s.GuestOrg)) {
			continue
		}
		s.Began = s.firstNight()
		s.Paid, s.Planned = some(s.Paid.Clip(window)), some(s.Planned.Clip(window))
		if s.Paid.Nights() > 0 || s.Planned.Nights() > 0 {
			selected = append(selected, s)
		}
	}
	return selected
}

// window returns the nights that the filter asks for.
func (f NightsFilter) window() Range {
	w := Range{MinDate, MaxDate}
	if !f.From.IsZero() {
		w.From = f.From
	}
	if !f.To.IsZero() {
		w.To = f.To
	}
	if !f.WithMonth.IsZero() {
		w = w.Clip(monthOf(f.WithMonth))
	}
	return w
}

// admits reports whether a stay matches the filter when counted under the organisations host and guest.
func (f NightsFilter) admits(s *Stay, host, guest string) bool {
	return (f.HostOrg == "" || f.HostOrg == host) && (f.GuestOrg == "" || f.GuestOrg == guest) &&
		(f.Area == "" || f.Area == s.Area) && (f.Group == "" || f.Group == s.Group) && (f.Supply == "" || f.Supply == s.SupplyCode())
}

// follower maps an organisation to its successor if the filter asks for that.
type follower struct {
	sys *System
	f   NightsFilter
	to  map[string]string
}

func (f *follower) org(code string) string {
	if !f.f.Follow || f.sys == nil {
		return code
	}
	to, ok := f.to[code]
	if !ok {
		to = f.sys.OrgOn(code, MaxDate)
		f.to[code] = to
	}
	return to
}

// nightsKey is the grouping key without the month: the numbers of host organisation, guest organisation, area, staff
// group and supply.
type nightsKey [5]int32

// groupKey is a key and a month by their numbers: cheaper to look up than five strings and a date.
type groupKey struct {
	key   int32
	month int32
}

type nightsGroup struct {
	row NightsRow
	// The numbers of the people, rooms and hosts in the group, with duplicates.
	people, planned, rooms, hosts []int32
}

// grouping gathers stays into rows. It never looks at single nights: a stay of a year costs twelve steps.
type grouping struct {
	by     NightsBy
	window Range
	end    Date             // of the period; zero is open
	words  map[string]int32 // 0 is none
	keys   map[nightsKey]int32
	groups map[groupKey]*nightsGroup
	ids    map[ID]int32 // each person's and room's number
	party  []int32      // the numbers of the current stay's people
	at     ID           // and its room
	room   int32        // that room's number
	used   averagesUsed
}

func newGrouping(f NightsFilter) grouping {
	return grouping{
		by: f.By, window: f.window(), end: f.To, used: averagesUsed{},
		words: map[string]int32{"": 0}, keys: map[nightsKey]int32{}, groups: map[groupKey]*nightsGroup{}, ids: map[ID]int32{},
	}
}

func (g *grouping) add(s *Stay, host, guest string) {
	slept, planned := some(s.Paid.Clip(g.window)), some(s.Planned.Clip(g.window))
	all := Range{min(slept.From, planned.From), max(slept.To, planned.To)}
	switch {
	case slept == Range{}:
		all = planned
	case planned == Range{}:
		all = slept
	}
	if all.Nights() <= 0 {
		return
	}
	key := g.key(s, host, guest)
	g.party = g.party[:0]
	for _, p := range s.Persons {
		g.party = append(g.party, numberOf(g.ids, p))
	}
	if len(g.groups) == 0 || g.at != s.Room {
		g.at, g.room = s.Room, numberOf(g.ids, s.Room)
	}
	if g.by&ByMonth == 0 {
		g.count(groupKey{key: key}, s, slept, planned)
		return
	}
	for m := monthIndex(all.From); monthStart(m) < all.To; m++ {
		month := Range{monthStart(m), monthStart(m + 1)}
		g.count(groupKey{key, int32(m) + 1}, s, some(slept.Clip(month)), some(planned.Clip(month)))
	}
}

func (g *grouping) key(s *Stay, host, guest string) int32 {
	var k nightsKey
	for i, part := range [...]struct {
		by   NightsBy
		word string
	}{{ByHostOrg, host}, {ByGuestOrg, guest}, {ByArea, s.Area}, {ByGroup, s.Group}, {BySupply, s.SupplyCode()}} {
		if g.by&part.by != 0 {
			k[i] = numberOf(g.words, part.word)
		}
	}
	return numberOf(g.keys, k)
}

// numberOf interns k: it returns k's number, assigning the next one if k is new.
func numberOf[K comparable](of map[K]int32, k K) int32 {
	n, ok := of[k]
	if !ok {
		n = int32(len(of))
		of[k] = n
	}
	return n
}

// named reverses numberOf: it returns the values indexed by their numbers.
func named[K comparable](of map[K]int32) []K {
	all := make([]K, len(of))
	for k, n := range of {
		all[n] = k
	}
	return all
}

func (g *grouping) count(key groupKey, s *Stay, slept, planned Range) {
	if slept.Nights() == 0 && planned.Nights() == 0 {
		return
	}
	group := g.groups[key]
	if group == nil {
		group = &nightsGroup{}
		g.groups[key] = group
	}
	row := &group.row
	row.Stays++
	if planned.Nights() > 0 {
		row.Planned += planned.Nights()
		group.planned = g.appendPresent(group.planned, s, planned)
	}
	if slept.Nights() == 0 {
		return
	}
	rent, average := s.cost(slept)
	row.Rent += rent
	row.Average += average
	row.Saving += average - rent
	if s.NotCapped {
		row.addUncapped(s, slept)
	}
	count := s.SleptIn(slept)
	if count == 0 {
		return
	}
	slept = s.occupied(slept)
	row.Nights += count
	row.NotedLater += min(count, s.notedLater(slept, g.end))
	if s.SavingUnknown() {
		row.NoAverage += count
	}
	if g.by == 0 {
		s.eachSlept(slept, func(run Range) { g.used.add(s, run) })
	}
	group.people = g.appendPresent(group.people, s, slept)
	group.rooms = append(group.rooms, g.room)
	if g.by&BySupply != 0 { // a home with no named host still has one
		group.hosts = append(group.hosts, numberOf(g.ids, cmp.Or(s.HostID, s.Home, s.Room)))
	}
}

// rows names the groups, counts each person and room once in each, and sorts.
func (g *grouping) rows() []NightsRow {
	keys, words := named(g.keys), named(g.words)
	count := distinct{seen: make([]int32, len(g.ids))}
	rows := make([]NightsRow, 0, len(g.groups))
	for key, group := range g.groups {
		row, k := group.row, keys[key.key]
		row.HostOrg, row.GuestOrg, row.Area, row.Group = words[k[0]], words[k[1]], words[k[2]], words[k[3]]
		row.Supply, row.Hosts = words[k[4]], count.of(group.hosts)
		if key.month > 0 {
			row.Month = monthStart(int(key.month) - 1)
		}
		row.People, row.PlannedPeople, row.Rooms = count.of(group.people), count.of(group.planned), count.of(group.rooms)
		rows = append(rows, row)
	}
	slices.SortFunc(rows, func(a, b NightsRow) int {
		return cmp.Or(cmp.Compare(a.Month, b.Month), cmp.Compare(a.HostOrg, b.HostOrg), cmp.Compare(a.GuestOrg, b.GuestOrg),
			cmp.Compare(a.Area, b.Area), cmp.Compare(a.Group, b.Group), cmp.Compare(a.Supply, b.Supply))
	})
	return rows
}

// distinct counts distinct numbers without allocating a set for each count.
type distinct struct {
	seen []int32 // the turn in which each number was seen last
	turn int32
}

func (d *distinct) of(numbers []int32) (n int) {
	d.turn++
	for _, i := range numbers {
		if d.seen[i] != d.turn {
			d.seen[i] = d.turn
			n++
		}
	}
	return n
}

// notedLater counts the nights that were recorded on or after end. A zero end means the end of each night's month.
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
	after := "the end of the month"
	if !end.IsZero() {
		after = (end - 1).Long()
	}
	switch {
	case n == 0:
		return ""
	case n < 0:
		return "Some of these nights were recorded after " + after + "."
	case n == 1:
		return "1 of these nights was recorded after " + after + "."
	}
	return fmt.Sprintf("%d of these nights were recorded after %s.", n, after)
}

// EachStay calls take, reusing one Stay, for each booking of the room that has nights, and again if another guest's nights
// interrupt it. Paid is [arrived, left), or runs to the booking's end if no departure is recorded; it never includes
// tonight. A night counts if the calendar holds it, or if it was noted later and nobody else had the room. Planned is
// the future nights of bookings that are accepted and not lapsed, confirmed or under way. The average is that of the
// room's area in the cap version under which the rent was set. Two people in one room count as one night. Empty
// nights are only known for a booking that has its guests' landings.
func EachStay(sys *System, r *Room, today Date, take func(*Stay)) {
	var s Stay
	for _, b := range r.Bookings {
		slept, planned := b.slept(today), b.planned(today)
		var more []Range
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
		if s.Group, s.left = b.StaffGroup(), b.GuestsLeft; len(s.left) > 0 {
			s.Persons = slices.DeleteFunc(slices.Clone(s.Persons), b.neverStayed)
			s.People = len(s.Persons)
		}
		if s.dues = b.Dues; len(s.dues) > 0 && !b.ArrivedOn.IsZero() {
			s.EmptyUntil = EmptyUntil(b.Dates, b.ArrivedOn, s.dues)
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
			if s.Paid, s.Planned = some(Range{nights.From, min(nights.To, today)}), (Range{}); s.Paid.Nights() > 0 {
				take(&s)
			}
		}
	}
}

// slept returns the nights slept so far, or the zero range. For a noted stay it returns only the first continuous
// range.
func (b *Booking) slept(today Date) Range {
	if b.Noted != nil {
		if len(b.Noted.Nights) == 0 {
			return Range{}
		}
		first := b.Noted.Nights[0]
		return some(Range{first.From, min(first.To, today)})
	}
	if b.ArrivedOn.IsZero() {
		return Range{}
	}
	to := b.Dates.To
	if !b.LeftOn.IsZero() {
		to = b.LeftOn
	}
	return some(Range{b.ArrivedOn, min(to, today)}.Clip(b.Held))
}

// planned returns the nights agreed and still to come.
func (b *Booking) planned(today Date) Range {
	switch b.State {
	case StateAccepted:
		if b.ConfirmBy.Date() < today {
			return Range{}
		}
	case StateConfirmed, StateArrived:
	default:
		return Range{}
	}
	return some(Range{max(b.Dates.From, today), b.Dates.To})
}
