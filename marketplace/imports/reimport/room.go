package reimport

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"unicode/utf8"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/rooms"
)

// noMaximum stands for a maximum stay of zero, which unlike an empty cell is a value.
const noMaximum = math.MaxInt32

// The cells that hold sets, named as people call them.
const (
	cellFeatures = "features"
	cellIncluded = "services included in the rent"
	cellJourney  = "journey to work"
)

// roomFacts are the facts that a list can give, apart from the sets of features and services.
type roomFacts struct {
	Outcode, Area                string
	Cell                         core.Cell
	Bed                          core.Bed
	Bathroom                     core.Bathroom
	Guests, MinNights, MaxNights int
	Household                    household
}

// household is one cell, because no children is only a value beside a number of adults.
type household struct{ adults, children int }

func roomFactsOf(f *core.RoomFacts) *roomFacts {
	return &roomFacts{
		f.Outcode, f.Area, f.Cell, f.Bed, f.Bathroom, f.Guests, f.MinNights, cmp.Or(f.MaxNights, noMaximum),
		household{f.Household.Adults, f.Household.Children},
	}
}

func roomWordsOf(text map[core.Field]string, f *core.RoomFacts) *rooms.RoomWords {
	return &rooms.RoomWords{
		Title: text[core.FieldTitle], Description: text[core.FieldDescription], HouseRules: text[core.FieldHouseRules],
		HouseholdNotes: rooms.HouseholdIn(text[core.FieldHousehold], f.Features),
	}
}

type (
	roomContact struct{ Email, Phone string }
	roomRent    struct{ Week core.Pence }
	roomAddress struct{ Address string }
)

// StoredRoom is what a row's room has now.
type StoredRoom struct{ Title, Address string }

// Room removes the old values from a row about a room, and fills its empty cells from the room. hasMaximum tells a
// maximum stay of zero from an empty cell.
func (r *Row) Room(id core.ID, c *imports.ImportRoom, hasMaximum bool) (stored StoredRoom, _ error) {
	room, err := r.v.Room(id)
	if err != nil || !room.Facts.Host.IsZero() { // the command leaves a claimed room alone
		c.Corrected = rooms.RoomSafety{}
		return stored, err
	}
	text, err := room.Words(r.v.Text)
	if err != nil {
		return stored, err
	}
	history, err := r.history(id)
	if err != nil {
		return stored, err
	}
	history, t, words := standing(r.m, history, refOf), trail{}, roomWordsOf(text, &room.Facts)
	var moved core.Clock
	if stored.Address, moved, err = r.readAddresses(t, history); err != nil {
		return stored, err
	}
	for _, e := range history {
		if err := r.readRoom(t, e, c.Email+c.Phone != ""); err != nil {
			return stored, err
		}
	}
	r.keepRoomFacts(t, &c.Facts, &room.Facts, c.AreaSuggested, hasMaximum)
	c.Known = keepBits(r, t, cellFeatures, c.Known, c.Facts.Features, room.Facts.Features)
	c.Includes = keepBits(r, t, cellIncluded, c.Includes, c.Facts.Included, room.Facts.Included)
	rent, address := roomRent{c.Week}, roomAddress{c.Address}
	r.keep(t, &rent, &roomRent{room.Week})
	r.keep(t, &address, &roomAddress{stored.Address})
	r.keep(t, &c.Words, words)
	c.Week, c.Address, stored.Title = rent.Week, address.Address, words.Title
	if !rooms.IsSameAddress(stored.Address, c.Address) {
		moved = math.MaxInt64
	}
	if !room.Facts.OfOrganisation() {
		if err := r.dropOldChecks(&c.Checks, history, moved); err != nil {
			return stored, err
		}
	}
	if err := r.keepCorrections(&c.Corrected, history); err != nil {
		return stored, err
	}
	c.DoubtsBathroom = c.DoubtsBathroom && r.madePrivate(t["Bathroom"], &room.Facts)
	c.Words.Title = cmp.Or(c.Words.Title, words.Title)
	c.Words.Description = r.prose(t["Description"], c.Words.Description, words.Description, "description", core.MaxProse)
	c.Words.HouseRules = r.prose(t["HouseRules"], c.Words.HouseRules, words.HouseRules, "house rules", core.MaxProse)
	c.Words.Pets, c.Words.Residents = cmp.Or(c.Words.Pets, words.Pets), cmp.Or(c.Words.Residents, words.Residents)
	c.Words.Availability = cmp.Or(c.Words.Availability, words.Availability)
	c.Commutes = slices.DeleteFunc(slices.Clone(c.Commutes), func(row core.Commute) bool {
		return r.keeps(t[cellJourney+row.Site], fmt.Sprint(row), fmt.Sprint(rooms.CommuteTo(room, row.Site)), cellJourney)
	})
	c.Unavailable = r.withoutReopened(c.Unavailable, room, history)
	if c.Email+c.Phone == "" {
		return stored, nil
	}
	opened, err := room.Opened(r.v.Opened)
	contact := roomContact{c.Email, c.Phone}
	r.keep(t, &contact, &roomContact{opened[core.FieldEmail], opened[core.FieldPhone]})
	c.Email, c.Phone = contact.Email, contact.Phone
	return stored, err
}

// dropOldChecks removes the dates that the room had before it moved house, because a list goes on repeating them.
func (r *Row) dropOldChecks(s *rooms.RoomSafety, history []*core.Entry, moved core.Clock) error {
	dates := map[core.Field]*core.Date{
		core.FieldGasSafety: &s.Gas, core.FieldElectrical: &s.Electrical,
		core.FieldSmokeAlarm: &s.SmokeAlarm, core.FieldCOAlarm: &s.COAlarm,
	}
	for _, e := range history {
		if e.Clock >= moved || listedFacts(e) == nil {
			continue
		}
		opened, err := r.v.Opened(e.Ref)
		if err != nil {
			return err
		}
		for field, date := range dates {
			if !date.IsZero() && opened[field] == date.String() {
				*date = 0
			}
		}
	}
	return nil
}

// keepCorrections keeps the dates that are earlier than those which an import gave the room. A date that the room has had
// before is only out of date, and one that someone typed is never replaced.
func (r *Row) keepCorrections(s *rooms.RoomSafety, history []*core.Entry) error {
	dates := map[core.Field]*core.Date{core.FieldGasSafety: &s.Gas, core.FieldElectrical: &s.Electrical}
	for field, date := range dates {
		corrects, isOld := false, false
		for _, e := range history {
			if date.IsZero() || listedFacts(e) == nil {
				continue
			}
			opened, err := r.v.Opened(e.Ref)
			if err != nil {
				return err
			}
			if text, changed := opened[field]; changed {
				saved, _ := core.ParseDate(text) // zero if it was removed
				corrects, isOld = *date < saved && r.m.runOf(e.Ref) != nil, isOld || saved == *date
			}
		}
		if !corrects || isOld {
			*date = 0
		}
	}
	return nil
}

// madePrivate reports whether a room's bathroom is private only because the row's list was read that way.
func (r *Row) madePrivate(steps []step, f *core.RoomFacts) bool {
	if f.Bathroom != core.BathroomPrivate || len(steps) == 0 {
		return false
	}
	last := steps[len(steps)-1].entry
	byEarlyImport := len(steps) == 1 && f.Import != [16]byte{} && r.m.runOf(last) == nil // which left no statement
	if r.Wrote(last) || byEarlyImport {
		return true
	}
	r.note("bathroom")
	return false
}

// prose returns what a row makes of a record's text. A list can replace its own words, but only adds to anyone else's.
func (r *Row) prose(steps []step, row, current, label string, limit int) string {
	byOthers := slices.ContainsFunc(steps, func(s step) bool { return s.value != "" && !r.Wrote(s.entry) })
	if row == "" || !byOthers {
		return cmp.Or(row, current)
	}
	both := written.AddLines(current, row)
	deleted := slices.ContainsFunc(steps, func(s step) bool { return r.Wrote(s.entry) && strings.HasSuffix(s.value, plain(row)) })
	if both != current && (deleted || utf8.RuneCountInString(both) > limit) {
		r.note(label)
		return current
	}
	return both
}

func (r *Row) keepRoomFacts(t trail, f, stored *core.RoomFacts, areaSuggested, hasMaximum bool) {
	row, current := roomFactsOf(f), roomFactsOf(stored)
	if !hasMaximum {
		row.MaxNights = current.MaxNights
	}
	if areaSuggested {
		row.Area = ""
	}
	if r.keep(t, row, current); row.Outcode != f.Outcode { // the position and area go with the postcode
		row.Cell = current.Cell
	}
	f.Outcode, f.Area, f.Cell, f.Bed, f.Bathroom = row.Outcode, cmp.Or(row.Area, f.Area), row.Cell, row.Bed, row.Bathroom
	f.Guests, f.MinNights = cmp.Or(row.Guests, current.Guests), cmp.Or(row.MinNights, current.MinNights)
	f.Household.Adults, f.Household.Children = row.Household.adults, row.Household.children
	if f.MaxNights = row.MaxNights; f.MaxNights == noMaximum {
		f.MaxNights = 0
	}
}

func listedFacts(e *core.Entry) *core.RoomFacts {
	switch f := e.Fact.(type) {
	case *core.RoomListed:
		return &f.Facts
	case *core.RoomChanged:
		return &f.Facts
	}
	return nil
}

func (r *Row) readRoom(t trail, e *core.Entry, withContact bool) error {
	if f, ok := e.Fact.(*core.RoomPriced); ok {
		t.add(e.Ref, &roomRent{f.Week})
	}
	if f, ok := e.Fact.(*core.RoomListed); ok {
		t.add(e.Ref, &roomRent{f.Week})
	}
	if f, ok := e.Fact.(*core.CommuteStated); ok {
		t.set(e.Ref, cellJourney+f.Commute.Site, fmt.Sprint(f.Commute))
	}
	facts := listedFacts(e)
	if facts == nil {
		return nil
	}
	t.add(e.Ref, roomFactsOf(facts))
	t.set(e.Ref, cellFeatures, fmt.Sprint(uint64(facts.Features)))
	t.set(e.Ref, cellIncluded, fmt.Sprint(uint64(facts.Included)))
	text, err := r.v.Text(e.Ref)
	if t.add(e.Ref, roomWordsOf(text, facts)); err != nil || !withContact {
		return err
	}
	opened, err := r.v.Opened(e.Ref) // only the fields that the entry changed
	if email, ok := opened[core.FieldEmail]; ok {
		t.add(e.Ref, &struct{ Email string }{email})
	}
	if phone, ok := opened[core.FieldPhone]; ok {
		t.add(e.Ref, &struct{ Phone string }{phone})
	}
	return err
}

// keepBits treats each member of a set as a cell. It returns known without those for which the row is out of date.
func keepBits[S ~uint16 | ~uint32](r *Row, t trail, cell string, known, row, current S) S {
	for bit := S(1); bit != 0; bit <<= 1 {
		if (row^current)&known&bit == 0 {
			continue
		}
		one := trail{}
		for _, s := range t[cell] {
			var set uint64
			if _, err := fmt.Sscan(s.value, &set); err == nil {
				one.set(s.entry, cell, fmt.Sprint(S(set)&bit != 0))
			}
		}
		if r.keeps(one[cell], fmt.Sprint(row&bit != 0), fmt.Sprint(current&bit != 0), cell) {
			known &^= bit
		}
	}
	return known
}

// readAddresses adds a room's addresses to the trail, and returns the last, and when it last moved house. A room gets a new
// address by moving to another home, or when that of its home is changed.
func (r *Row) readAddresses(t trail, history []*core.Entry) (address string, moved core.Clock, _ error) {
	all, homes := slices.Clone(history), map[core.ID]string{}
	for _, e := range history {
		f := listedFacts(e)
		if f == nil || f.Home.IsZero() {
			continue
		}
		if _, read := homes[f.Home]; !read {
			more, err := r.history(f.Home)
			if err != nil {
				return "", 0, err
			}
			all, homes[f.Home] = append(all, standing(r.m, more, refOf)...), ""
		}
	}
	slices.SortStableFunc(all, func(a, b *core.Entry) int { return cmp.Or(cmp.Compare(a.Clock, b.Clock), a.Ref.Compare(b.Ref)) })
	var home core.ID
	for _, e := range all {
		if f := listedFacts(e); f != nil {
			home = f.Home
		} else if _, ofHome := homes[e.Subject]; ofHome {
			opened, err := r.v.Opened(e.Ref)
			if err != nil {
				return "", 0, err
			}
			homes[e.Subject] = cmp.Or(opened[core.FieldAddress], homes[e.Subject])
		}
		if address != homes[home] {
			if !rooms.IsSameAddress(address, homes[home]) {
				moved = e.Clock
			}
			address = homes[home]
			t.add(e.Ref, &roomAddress{address})
		}
	}
	return address, moved, nil
}

// withoutReopened returns the ranges without the nights that were blocked and that someone has made available again.
func (r *Row) withoutReopened(ranges []core.Range, room *core.Room, history []*core.Entry) (kept []core.Range) {
	var opened []core.Range
	for _, e := range history {
		switch f := e.Fact.(type) {
		case *core.KeeperOpened:
			if !r.m.runOf(f.Asked).isUndo() {
				opened = append(opened, f.Ranges...)
			}
		case *core.RoomBlockAsked:
			if f.Open {
				opened = append(opened, f.Ranges...)
			}
		}
	}
	if opened == nil {
		return ranges
	}
	for _, wanted := range ranges {
		for night := wanted.From; night < wanted.To; night++ {
			blocked := false
			for _, b := range room.Blocks {
				blocked = blocked || b.From <= night && night < b.To
			}
			switch last := len(kept) - 1; {
			case !blocked && slices.ContainsFunc(opened, func(o core.Range) bool { return o.From <= night && night < o.To }):
				r.note("available nights")
			case last >= 0 && kept[last].To == night:
				kept[last].To++
			default:
				kept = append(kept, core.Range{From: night, To: night + 1})
			}
		}
	}
	return kept
}

// WasListedAs reports whether a room has ever had an outcode together with a title. An empty title matches any.
func WasListedAs(v command.View, room core.ID, outcode, title string) (bool, error) {
	history, err := (&Row{v: v}).history(room)
	for _, e := range history {
		if f := listedFacts(e); f != nil && f.Outcode == outcode {
			text, err := v.Text(e.Ref)
			if err != nil || title == "" || written.Fold(text[core.FieldTitle]) == written.Fold(title) {
				return err == nil, err
			}
		}
	}
	return false, err
}

// Titles returns every title that a room has had.
func Titles(v command.View, room core.ID) (all []string, _ error) {
	history, err := (&Row{v: v}).history(room)
	if err != nil {
		return nil, err
	}
	for _, e := range history {
		if listedFacts(e) == nil {
			continue
		}
		text, err := v.Text(e.Ref)
		if err != nil {
			return nil, err
		}
		all = append(all, text[core.FieldTitle])
	}
	return all, nil
}
