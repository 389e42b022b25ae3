package marketplace

import (
	"cmp"
	"slices"
)

// importedStayID includes the organisation, so that one cannot replace another's stays.
type importedStayID struct {
	org  string
	stay ID
}

// ImportedStays returns the statements of kind stay.imported that apply. It takes and returns them oldest first.
func ImportedStays(all []Statement) (current []Statement) {
	seen := make(map[importedStayID]bool, len(all))
	for _, s := range slices.Backward(all) {
		if f, ok := s.Fact.(*StayImported); ok && !seen[importedStayID{f.Org, f.Stay}] {
			if seen[importedStayID{f.Org, f.Stay}] = true; f.Nights.Nights() > 0 {
				current = append(current, s)
			}
		}
	}
	slices.Reverse(current)
	return current
}

// CountedStays is [ImportedStays] as reports count them. Each night keeps the date of the import that added it.
func CountedStays(sys *System, all []Statement) (stays []Stay) {
	known, late := map[importedStayID]Range{}, map[importedStayID][]LateNights{}
	for _, s := range all {
		if f, ok := s.Fact.(*StayImported); ok {
			id := importedStayID{f.Org, f.Stay}
			late[id], known[id] = lateAfterChange(late[id], known[id], f.Nights, s.date()), f.Nights
		}
	}
	for _, s := range ImportedStays(all) {
		f := s.Fact.(*StayImported)
		stay := f.Counted(sys, s.date())
		stay.Late = late[importedStayID{f.Org, f.Stay}]
		stays = append(stays, stay)
	}
	return stays
}

// Counted returns the stay as reports count it. It has an average only if a rent cap applied on its first night.
func (f *StayImported) Counted(sys *System, recorded Date) Stay {
	s := Stay{
		Room: f.Room, HostID: f.Host, HostOrg: f.HostOrg, GuestOrg: f.Org, Area: cmp.Or(f.Area, "Area not recorded"),
		Group: f.Group, Paid: f.Nights, Week: f.Week, People: len(f.People), Persons: f.People,
		NotedOn: recorded, Imported: f, SupplyUnknown: sys.Persons[f.Host] == nil,
	}
	if policy, ok := sys.CapOn(f.Nights.From); ok {
		s.Cap, s.AvgWeek = policy.Ref, sys.AverageUnder(policy.Ref, f.Area, f.Included)
	}
	if nights := f.Nights.Nights(); f.Total > 0 { // the last night takes the odd pence
		week := f.Total * 7 / Pence(nights)
		s.Earlier = []EarlierRent{{Until: f.Nights.To - 1, Week: week, Cap: s.Cap, AvgWeek: s.AvgWeek}}
		s.Week = 7 * (f.Total - Rent(week, nights-1))
	}
	return s
}

// refuseImported stops nights that came from a list from being recorded a second time.
func (p *party) refuseImported(v View, nights Range) error {
	all, err := v.Statements(StayImported{}.Kind())
	for _, s := range ImportedStays(all) {
		if f := s.Fact.(*StayImported); f.Nights.Overlaps(nights) && p.includesAny(f.People) {
			return Errorf(Invalid, "This guest’s stay from %s has already been imported. "+
				"To change it, correct your list of stays and import it again.", f.Nights).On("dates")
		}
	}
	return err
}

// SavingUnknown reports whether the stay was imported from a place or time that has no average rent.
func (s *Stay) SavingUnknown() bool { return s.Imported != nil && s.AvgWeek <= 0 && !s.NotCapped }

// SavingUnknown reports whether none of the nights slept has an average to compare with.
func (r NightsRow) SavingUnknown() bool { return r.NoAverage > 0 && r.NoAverage+r.Uncapped == r.Nights }
