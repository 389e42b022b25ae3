package nights

import (
	"cmp"
	"fmt"
	"slices"
	"sort"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// HostYear is a host's income in one tax year. Earned, Expected and Nights are those under Rent a Room.
type HostYear struct {
	Year       string // "2026-27"
	From, To   core.Date
	Limit      core.Pence
	Earned     core.Pence // nights slept
	Expected   core.Pence // with the nights agreed
	Nights     int
	NotedLater int       // of these nights, those that were noted after the year was over
	CrossesOn  core.Date // the date on which the limit is crossed at the present bookings; zero: not
	PerBooking []HostIncome
	Unrecorded int // past nights that are not counted, because nobody has recorded the guest's arrival

	Home   core.ID // the home that decides the limit
	Shared bool    // somebody else had income from letting in it during the year
	Unsaid bool    // a room counts as part of the main home because its host has not said what it is part of

	// Ordinary property income: nights in rooms that were no part of the main home.
	OtherEarned, OtherExpected core.Pence
	OtherNights                int
}

// Late says in a sentence how many nights of the year were noted after it was over; empty where none was.
func (y *HostYear) Late() string { return NotedLaterWords(y.NotedLater, y.To) }

// ChooseBy returns the last day on which to tell HMRC how the year is to be counted.
func (y *HostYear) ChooseBy() core.Date {
	year := y.To.Time().Year() + int(command.RuleOn("rent_a_room_choose_years", y.From).Number)
	return core.DateOf(command.RuleOn("rent_a_room_choose_by", y.From).In(year))
}

// Notes returns what a host should know of the year beside its figures, a paragraph each.
func (y *HostYear) Notes(today core.Date) []string {
	var notes []string
	if late := y.Late(); late != "" {
		notes = append(notes, late)
	}
	if y.Unrecorded > 0 {
		notes = append(notes, "These figures leave out "+plural.Of(y.Unrecorded, "booked night")+", because nobody has recorded "+
			"that the guest arrived. If they stayed, ask their recruitment lead to record the arrival.")
	}
	if y.Expected > y.Limit {
		choose := "To choose this method, tell HMRC by %s."
		if y.ChooseBy() < today {
			choose = "The deadline to choose this method was %s."
		}
		notes = append(notes, rooms.RuleText(today, "rent_a_room_methods"), fmt.Sprintf(
			"If you choose to be taxed on your income above the limit, you would pay tax on %s. "+
				"If your costs are under %s, this amount is less than your profit. "+choose,
			y.Expected-y.Limit, y.Limit, y.ChooseBy().Long()))
	}
	if y.Shared {
		notes = append(notes, "The limit is halved, because somebody else also has income from letting in your home in this tax year.")
	}
	if y.OtherExpected > 0 {
		notes = append(notes, fmt.Sprintf("You have earned %s for %s outside the Rent a Room scheme. "+
			"You can expect this to reach %s in total. It counts as ordinary property income, because the room is not part "+
			"of your main home.",
			y.OtherEarned, plural.Of(y.OtherNights, "night"), y.OtherExpected))
	}
	if slices.ContainsFunc(y.PerBooking, func(b HostIncome) bool { return b.Booking.IsZero() }) {
		notes = append(notes, "Imported stays come from your trust’s own list, so check their rent against your records. "+
			"Settle assumes that they were in your main home, unless the listing says otherwise.")
	}
	if y.Unsaid {
		notes = append(notes, "One of your listings does not give the type of home. "+
			"Settle assumes that the room is in your main home. If this is wrong, edit the listing.")
	}
	return notes
}

// TaxNotes returns the notes that apply to every host and year, one paragraph each.
func TaxNotes(today core.Date) []string {
	return []string{
		rooms.RuleText(today, "rent_a_room_requires", "rent_a_room_flats", "rent_a_room_receipts", "rent_a_room_part_year"),
		rooms.RuleText(today, "council_tax"), rooms.RuleText(today, "capital_gains"),
		"Settle works out your income from the nights that guests stay. " +
			"When you work out your tax under the Rent a Room scheme, use the actual amounts and dates of payments. " +
			strings.TrimSpace("This is not tax advice. "+rooms.StaleRuleNote(today)),
	}
}

// HostIncome is one booking's part of a year.
type HostIncome struct {
	Booking core.ID // zero for an imported stay
	Title   string
	Nights  int
	Amount  core.Pence
	Earned  core.Pence // of Amount, for the nights slept
	Other   bool       // not under Rent a Room

	Calculation string     // of Amount; see [RentCalculation]
	Dates       core.Range // of its nights in the year
}

// RentARoomLimit returns the limit in the tax year of a day: halved where somebody else has income from letting in the home.
func RentARoomLimit(shared bool, on core.Date) core.Pence {
	key := "rent_a_room_limit"
	if shared {
		key = "rent_a_room_limit_shared"
	}
	return core.Pence(command.RuleOn(key, on).Number)
}

// Lettings holds one host's homes, rooms and stays.
type Lettings struct {
	Homes []*core.Home
	Rooms []*core.Room
	Stays []Stay

	Unrecorded []core.Range // see [HostYear]
}

// Years is the host's income by tax year against the Rent a Room limit, from the earliest year with a night to the
// latest, the present one always among them.
//
// Income is counted by night: slept nights are earned, and agreed future nights are expected as well. The scheme counts
// receipts, before expenses, on the day of payment. So if guests pay in advance or in arrears, the host must use their
// own records at the start and end of a year.
func (l *Lettings) Years(today core.Date) []HostYear {
	main, other := l.byPremises()
	present := rooms.TaxYearOf(today)
	first, last := present, present
	all := slices.Clone(l.Unrecorded)
	for i := range l.Stays {
		all = append(all, l.Stays[i].Paid, l.Stays[i].Planned)
	}
	for _, nights := range all {
		if nights.Nights() > 0 {
			first = earlier(first, rooms.TaxYearOf(nights.From))
			last = later(last, rooms.TaxYearOf(nights.To-1))
		}
	}
	var years []HostYear
	for y := first; y.From <= last.From; y = rooms.TaxYearOf(y.To) {
		years = append(years, l.year(y, main, other))
	}
	return years
}

// byPremises splits the stays into nights in the main home and nights elsewhere. A host may move out during a stay.
func (l *Lettings) byPremises() (main, other []Stay) {
	for _, s := range l.Stays {
		r := l.room(s.Room)
		s.Began = s.firstNight()
		from := core.MinDate
		for _, next := range append(slices.Clip(r.Declarations), core.Declaration{Since: core.MaxDate}) {
			part, days := s, core.Range{From: from, To: next.Since}
			part.Paid, part.Planned = core.RangeOrZero(s.Paid.Clip(days)), core.RangeOrZero(s.Planned.Clip(days))
			if r.PremisesOn(from).RentARoom() {
				main = append(main, part)
			} else {
				other = append(other, part)
			}
			from = max(from, next.Since)
		}
	}
	return main, other
}

func (l *Lettings) room(id core.ID) *core.Room {
	if i := slices.IndexFunc(l.Rooms, func(r *core.Room) bool { return r.ID == id }); i >= 0 {
		return l.Rooms[i]
	}
	return &core.Room{}
}

func (l *Lettings) year(year core.Range, main, other []Stay) HostYear {
	h := HostYear{Year: yearName(year), From: year.From, To: year.To}
	for _, nights := range l.Unrecorded {
		h.Unrecorded += core.RangeOrZero(nights.Clip(year)).Nights()
	}
	let := map[core.ID]bool{}
	for i := range main {
		if s := &main[i]; h.add(s, false) {
			room := l.room(s.Room)
			let[cmp.Or(s.Home, room.Facts.Home)] = true
			h.Unsaid = h.Unsaid || s.Imported == nil && room.Declared().Premises == core.PremisesUnknown
		}
	}
	for i := range other {
		h.add(&other[i], true)
	}
	slices.SortStableFunc(h.PerBooking, func(a, b HostIncome) int {
		return cmp.Or(-cmp.Compare(a.Amount, b.Amount), slices.Compare(a.Booking[:], b.Booking[:]))
	})
	for _, home := range l.Homes {
		if !let[home.ID] && !l.mayBeMain(home, year.To-1) {
			continue
		}
		if shared := core.OverlapsAny(home.SharedDays(), year); shared || !h.Shared && !let[h.Home] {
			h.Home, h.Shared = home.ID, shared
		}
	}
	if h.Limit = RentARoomLimit(h.Shared, year.From); h.Expected > h.Limit {
		h.CrossesOn = crossing(main, year, h.Limit)
	}
	return h
}

// mayBeMain returns false for a home whose rooms are all retired or declared to be in no main home.
func (l *Lettings) mayBeMain(h *core.Home, on core.Date) bool {
	may := true
	for _, r := range l.Rooms {
		if r.Facts.Home != h.ID {
			continue
		}
		if may = r.State != core.RoomRetired && r.PremisesOn(on).RentARoom(); may {
			break
		}
	}
	return may
}

// add counts a stay's nights of the year, and reports whether it has any.
func (y *HostYear) add(s *Stay, other bool) bool {
	year := core.Range{From: y.From, To: y.To}
	slept, planned := core.RangeOrZero(s.Paid.Clip(year)), core.RangeOrZero(s.Planned.Clip(year))
	nights := slept.Nights() + planned.Nights()
	if nights == 0 {
		return false
	}
	earned := s.income(slept)
	amount := earned + s.income(planned)
	if other {
		y.OtherEarned, y.OtherExpected, y.OtherNights = y.OtherEarned+earned, y.OtherExpected+amount, y.OtherNights+slept.Nights()
	} else {
		y.Earned, y.Expected, y.Nights = y.Earned+earned, y.Expected+amount, y.Nights+slept.Nights()
	}
	y.NotedLater += s.notedLater(slept, year.To)
	n := len(y.PerBooking)
	if n == 0 || s.Imported != nil || y.PerBooking[n-1].Booking != s.Booking || y.PerBooking[n-1].Other != other {
		y.PerBooking = append(y.PerBooking, HostIncome{Booking: s.Booking, Title: s.Title, Other: other})
	}
	row := &y.PerBooking[len(y.PerBooking)-1]
	row.Nights, row.Amount, row.Earned = row.Nights+nights, row.Amount+amount, row.Earned+earned
	for _, part := range append(s.ByRent(slept), s.ByRent(planned)...) {
		row.Dates = core.Range{From: cmp.Or(row.Dates.From, part.Nights.From), To: part.Nights.To}
		row.Calculation = RentCalculation(row.Calculation, part.Nights.Nights(), part.Week, part.Rent)
	}
	return true
}

// crossing returns the first night of the year with which income passes the limit.
func crossing(stays []Stay, year core.Range, limit core.Pence) core.Date {
	through := func(night core.Date) (sum core.Pence) {
		upTo := core.Range{From: year.From, To: night + 1}
		for i := range stays {
			s := &stays[i]
			sum += s.income(s.Paid.Clip(upTo)) + s.income(s.Planned.Clip(upTo))
		}
		return sum
	}
	n := sort.Search(year.Nights(), func(i int) bool { return through(year.From+core.Date(i)) > limit })
	return year.From + core.Date(n)
}

func earlier(a, b core.Range) core.Range {
	if b.From < a.From {
		return b
	}
	return a
}

func later(a, b core.Range) core.Range {
	if b.From > a.From {
		return b
	}
	return a
}

// yearName returns a tax year as people write it: 2026-27.
func yearName(year core.Range) string {
	y := year.From.Time().Year()
	return fmt.Sprintf("%d-%02d", y, (y+1)%100)
}
