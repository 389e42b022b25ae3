package imports

import (
	"cmp"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
)

// CountedStays is [bookings.ImportedStays] as reports count them. Each night keeps the date of the import that added it.
func CountedStays(sys *core.System, all []command.Statement) (stays []nights.Stay) {
	known, late := map[bookings.ImportedStayID]core.Range{}, map[bookings.ImportedStayID][]core.LateNights{}
	for _, s := range all {
		if f, ok := s.Fact.(*core.StayImported); ok {
			id := bookings.ImportedStayID{Org: f.Org, Stay: f.Stay}
			late[id], known[id] = core.LateAfterChange(late[id], known[id], f.Nights, s.Date()), f.Nights
		}
	}
	for _, s := range bookings.ImportedStays(all) {
		f := s.Fact.(*core.StayImported)
		stay := CountedStay(f, sys, s.Date())
		stay.Late = late[bookings.ImportedStayID{Org: f.Org, Stay: f.Stay}]
		stays = append(stays, stay)
	}
	return stays
}

// CountedStay returns the stay as reports count it. It has an average only if a rent cap applied on its first night.
func CountedStay(f *core.StayImported, sys *core.System, recorded core.Date) nights.Stay {
	s := nights.Stay{
		Room: f.Room, HostID: f.Host, HostOrg: f.HostOrg, GuestOrg: f.Org, Area: cmp.Or(f.Area, "Area not recorded"),
		Group: f.Group, Paid: f.Nights, Week: f.Week, People: len(f.People), Persons: f.People,
		NotedOn: recorded, Imported: f, SupplyUnknown: sys.Persons[f.Host] == nil,
	}
	if policy, ok := sys.CapOn(f.Nights.From); ok {
		s.Cap, s.AvgWeek = policy.Ref, sys.AverageUnder(policy.Ref, f.Area, f.Included)
	}
	if nights := f.Nights.Nights(); f.Total > 0 { // the last night takes the odd pence
		week := f.Total * 7 / core.Pence(nights)
		s.Earlier = []core.EarlierRent{{Until: f.Nights.To - 1, Week: week, Cap: s.Cap, AvgWeek: s.AvgWeek}}
		s.Week = 7 * (f.Total - core.Rent(week, nights-1))
	}
	return s
}
