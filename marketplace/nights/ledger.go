package nights

import (
	"cmp"
	"fmt"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

// By is a set of what to group the ledger by.
type By uint8

// The groupings.
const (
	ByMonth By = 1 << iota
	ByHostOrg
	ByGuestOrg
	ByArea
	ByGroup
	BySupply
)

// Filter restricts the ledger. Dates are half-open; zero is open.
type Filter struct {
	From, To  core.Date
	By        By
	HostOrg   string
	GuestOrg  string
	Area      string
	Group     string
	Follow    bool      // count an organisation under its successor
	WithMonth core.Date // Stays, for rent owed: only nights in the month of this date, whether or not they were empty
	Supply    string    // see [Stay.supplyCode]
	Unnamed   bool      // Stays: titles and guests may be empty, because decrypting names is slow
}

// Row is one group of the ledger, not yet suppressed. Rent includes nights on which a room waited for a late guest.
type Row struct {
	Month    core.Date // the first of the month
	HostOrg  string
	GuestOrg string
	Area     string
	Group    string
	Nights   int // slept, up to today
	Planned  int // agreed, still to come
	People   int // different people behind the nights slept
	Rooms    int // different rooms behind the nights slept
	Stays    int
	Rent     core.Pence
	Average  core.Pence // the nights slept at the area average
	Saving   core.Pence // Average − Rent

	PlannedPeople int // different people behind the nights planned
	NoAverage     int // imported nights that have no average to compare with
	NotedLater    int // nights slept that were noted after the period; where it has no end, after their month

	Uncapped     int        // nights slept in organisations' rooms at rents above the cap, for which no saving is counted
	UncappedRent core.Pence // their part of Rent
	AveragesFrom string     // the source and age of the averages behind Saving; only if the ledger is not grouped

	Supply string // see [Stay.supplyCode]
	Hosts  int    // different hosts behind the nights slept; only if the ledger is grouped by supply
}

// Report groups stays as a filter asks, in the order of month, host organisation, guest organisation, area, staff
// group and supply. Nights are counted by the month in which they begin. The rent of a part of a stay is what its nights add
// to the rent of the stay, so that the parts of a stay add up to the penny however they are grouped.
type Report struct {
	f      Filter
	follow follower
	groups grouping
}

// NewReport returns an empty report.
func NewReport(f Filter, sys *core.System) *Report {
	return &Report{f, follower{sys: sys, f: f, to: map[string]string{}}, newGrouping(f)}
}

// CountAsOne makes a merged record the same person as the one that was kept. Call it before adding any stay.
func (r *Report) CountAsOne(merged, kept core.ID) {
	r.groups.ids[merged] = numberOf(r.groups.ids, kept)
}

// Add adds a stay to the report. It does not retain s.
func (r *Report) Add(s *Stay) {
	host, guest := r.follow.org(s.HostOrg), r.follow.org(s.GuestOrg)
	if r.f.admits(s, host, guest) {
		r.groups.add(s, host, guest)
	}
}

// Rows returns the grouped rows.
func (r *Report) Rows() []Row {
	rows := r.groups.rows()
	if len(rows) == 1 && r.follow.sys != nil {
		rows[0].AveragesFrom = r.groups.used.origins(r.follow.sys)
	}
	return rows
}

// SelectStays returns the stays behind a figure, clipped to the filter's dates, so that their nights and money add up
// to it.
func SelectStays(stays []Stay, f Filter, sys *core.System) []Stay {
	follow := follower{sys: sys, f: f, to: map[string]string{}}
	window := f.window()
	var selected []Stay
	for _, s := range stays {
		if !f.admits(&s, follow.org(s.HostOrg), follow.org(s.GuestOrg)) {
			continue
		}
		s.Began = s.firstNight()
		s.Paid, s.Planned = core.RangeOrZero(s.Paid.Clip(window)), core.RangeOrZero(s.Planned.Clip(window))
		if s.Paid.Nights() > 0 || s.Planned.Nights() > 0 {
			selected = append(selected, s)
		}
	}
	return selected
}

// window returns the nights that the filter asks for.
func (f Filter) window() core.Range {
	w := core.Range{From: core.MinDate, To: core.MaxDate}
	if !f.From.IsZero() {
		w.From = f.From
	}
	if !f.To.IsZero() {
		w.To = f.To
	}
	if !f.WithMonth.IsZero() {
		w = w.Clip(core.MonthOf(f.WithMonth))
	}
	return w
}

// admits reports whether a stay matches the filter when counted under the organisations host and guest.
func (f Filter) admits(s *Stay, host, guest string) bool {
	return (f.HostOrg == "" || f.HostOrg == host) && (f.GuestOrg == "" || f.GuestOrg == guest) &&
		(f.Area == "" || f.Area == s.Area) && (f.Group == "" || f.Group == s.Group) && (f.Supply == "" || f.Supply == s.supplyCode())
}

// follower maps an organisation to its successor if the filter asks for that.
type follower struct {
	sys *core.System
	f   Filter
	to  map[string]string
}

func (f *follower) org(code string) string {
	if !f.f.Follow || f.sys == nil {
		return code
	}
	to, ok := f.to[code]
	if !ok {
		to = f.sys.OrgOn(code, core.MaxDate)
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
	row Row
	// The numbers of the people, rooms and hosts in the group, with duplicates.
	people, planned, rooms, hosts []int32
}

// grouping gathers stays into rows. It never looks at single nights: a stay of a year costs twelve steps.
type grouping struct {
	by     By
	window core.Range
	end    core.Date        // of the period; zero is open
	words  map[string]int32 // 0 is none
	keys   map[nightsKey]int32
	groups map[groupKey]*nightsGroup
	ids    map[core.ID]int32 // each person's and room's number
	party  []int32           // the numbers of the current stay's people
	at     core.ID           // and its room
	room   int32             // that room's number
	used   averagesUsed
}

func newGrouping(f Filter) grouping {
	return grouping{
		by: f.By, window: f.window(), end: f.To, used: averagesUsed{},
		words: map[string]int32{"": 0}, keys: map[nightsKey]int32{}, groups: map[groupKey]*nightsGroup{}, ids: map[core.ID]int32{},
	}
}

func (g *grouping) add(s *Stay, host, guest string) {
	slept, planned := core.RangeOrZero(s.Paid.Clip(g.window)), core.RangeOrZero(s.Planned.Clip(g.window))
	all := core.Range{From: min(slept.From, planned.From), To: max(slept.To, planned.To)}
	switch {
	case slept == core.Range{}:
		all = planned
	case planned == core.Range{}:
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
	for m := core.MonthIndex(all.From); core.MonthStart(m) < all.To; m++ {
		month := core.Range{From: core.MonthStart(m), To: core.MonthStart(m + 1)}
		g.count(groupKey{key, int32(m) + 1}, s, core.RangeOrZero(slept.Clip(month)), core.RangeOrZero(planned.Clip(month)))
	}
}

func (g *grouping) key(s *Stay, host, guest string) int32 {
	var k nightsKey
	for i, part := range [...]struct {
		by   By
		word string
	}{{ByHostOrg, host}, {ByGuestOrg, guest}, {ByArea, s.Area}, {ByGroup, s.Group}, {BySupply, s.supplyCode()}} {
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

// keysInOrder reverses numberOf: it returns the values indexed by their numbers.
func keysInOrder[K comparable](of map[K]int32) []K {
	all := make([]K, len(of))
	for k, n := range of {
		all[n] = k
	}
	return all
}

func (g *grouping) count(key groupKey, s *Stay, slept, planned core.Range) {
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
	slept = s.occupiedIn(slept)
	row.Nights += count
	row.NotedLater += min(count, s.notedLater(slept, g.end))
	if s.SavingUnknown() {
		row.NoAverage += count
	}
	if g.by == 0 {
		s.eachSlept(slept, func(run core.Range) { g.used.add(s, run) })
	}
	group.people = g.appendPresent(group.people, s, slept)
	group.rooms = append(group.rooms, g.room)
	if g.by&BySupply != 0 { // a home with no named host still has one
		group.hosts = append(group.hosts, numberOf(g.ids, cmp.Or(s.HostID, s.Home, s.Room)))
	}
}

// rows names the groups, counts each person and room once in each, and sorts.
func (g *grouping) rows() []Row {
	keys, words := keysInOrder(g.keys), keysInOrder(g.words)
	count := distinct{seen: make([]int32, len(g.ids))}
	rows := make([]Row, 0, len(g.groups))
	for key, group := range g.groups {
		row, k := group.row, keys[key.key]
		row.HostOrg, row.GuestOrg, row.Area, row.Group = words[k[0]], words[k[1]], words[k[2]], words[k[3]]
		row.Supply, row.Hosts = words[k[4]], count.of(group.hosts)
		if key.month > 0 {
			row.Month = core.MonthStart(int(key.month) - 1)
		}
		row.People, row.PlannedPeople, row.Rooms = count.of(group.people), count.of(group.planned), count.of(group.rooms)
		rows = append(rows, row)
	}
	slices.SortFunc(rows, func(a, b Row) int {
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

// NotedLaterWords says that n nights were noted after a period that ends before the day end: "3 of these nights were
// noted after 5 April 2026." A zero end is the end of each night's month. A negative n withholds the number; for zero
// there is nothing to say.
func NotedLaterWords(n int, end core.Date) string {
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

// appendPresent adds the numbers of the stay's people, except those who had left before the nights or landed after them.
func (g *grouping) appendPresent(to []int32, s *Stay, nights core.Range) []int32 {
	for i, person := range s.Persons {
		if bookings.OwnNights(nights, person, s.Left).Nights() > 0 && !s.landsAfter(person, nights) {
			to = append(to, g.party[i])
		}
	}
	return to
}

// SavingUnknown reports whether none of the nights slept has an average to compare with.
func (r Row) SavingUnknown() bool { return r.NoAverage > 0 && r.NoAverage+r.Uncapped == r.Nights }
