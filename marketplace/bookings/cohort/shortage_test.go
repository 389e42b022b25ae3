package cohort_test

import (
	"slices"
	"testing"

	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/core"
)

var today = core.NewDate(2027, 1, 31)

func nights(from, to int) core.Range {
	return core.Range{From: today + core.Date(from), To: today + core.Date(to)}
}

// hospital and cell are on one meridian, where a step is about 11 km. So a room serves hospitals up to 2 steps away.
func hospital(name string, step int) assets.Place {
	return assets.Place{Code: name, Name: name, Lat: 51 + float64(step)/10}
}

func cell(step int) core.Cell { return core.Cell{Lat: int32(5100 + 10*step)} }

func TestAMonthNamesEveryHospitalThatIsShortOnAnyNight(t *testing.T) {
	redhill, crawley, frimley := hospital("Redhill", 0), hospital("Crawley", 1), hospital("Frimley", 9)
	o := cohort.OutlookOf(today, []cohort.Need{
		{Arrival: core.ID{1}, Org: "RTP", Work: redhill, Nights: nights(2, 6)},
		{Arrival: core.ID{2}, Org: "RTP", Work: crawley, Nights: nights(4, 6)},
		{Arrival: core.ID{3}, Org: "RTP", Work: crawley, Nights: nights(5, 6)},
		{Arrival: core.ID{4}, Org: "RXX", Work: redhill, Nights: nights(2, 3)},
		{Arrival: core.ID{5}, Org: "RA2", Work: redhill, Nights: nights(6, 9)},
		{Arrival: core.ID{6}, Org: "RDU", Work: frimley, Nights: nights(20, 29)},
	}, []cohort.Home{{Cell: cell(0), Free: []core.Range{nights(0, 99)}}, {Free: []core.Range{nights(0, 99)}}})
	expect.Len(t, o.Months, cohort.OutlookMonths)
	february := o.Months[1]
	expect.Equal(t, february.Hardest, cohort.Night{Date: today + 5, Needed: 3, Short: 2, Free: 2})
	expect.Equal(t, february.Groups, []cohort.HospitalGroup{
		{
			Hospitals: []string{"Crawley", "Redhill"}, Worst: today + 5, Short: 2,
			People: cohort.People{Arrivals: []core.ID{{1}, {2}, {3}}, Orgs: []string{"RTP", "RXX"}},
		},
		{Hospitals: []string{"Frimley"}, Worst: today + 20, Short: 1, People: cohort.People{Arrivals: []core.ID{{6}}, Orgs: []string{"RDU"}}},
	})
	expect.Len(t, o.Months[2].Groups, 0)
	public := o.Public().Months[1]
	expect.Equal(t, public.Hardest, cohort.Night{})
	expect.Equal(t, public.Groups[1], cohort.HospitalGroup{Hospitals: []string{"Frimley"}, People: cohort.People{Orgs: []string{"RDU"}}})
}

func TestAnUnknownWorkplaceIsReportedButBlamesNoHospital(t *testing.T) {
	needs := []cohort.Need{
		{Arrival: core.ID{1}, Org: "RXX", Nights: nights(0, 1)},
		{Arrival: core.ID{1}, Org: "RXX", Nights: nights(3, 4)},
		{Arrival: core.ID{2}, Org: "RTP", Work: hospital("Redhill", 0), Nights: nights(0, 1)},
		{Arrival: core.ID{3}, Org: "RA2", Nights: nights(400, 401)},
	}
	for rooms, want := range map[int][]string{1: {"Workplace not known"}, 2: nil} {
		o := cohort.OutlookOf(today, needs, slices.Repeat([]cohort.Home{{Cell: cell(0), Free: []core.Range{nights(0, 9)}}}, rooms))
		var names []string
		for _, g := range o.Months[0].Groups {
			names = append(names, g.Name())
		}
		expect.Equal(t, names, want)
		expect.Equal(t, o.Unlocated, cohort.People{Arrivals: []core.ID{{1}}, Orgs: []string{"RXX"}})
	}
}
