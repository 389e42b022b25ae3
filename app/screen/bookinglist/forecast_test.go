package bookinglist_test

import (
	"slices"
	"testing"

	"settle.example/settle/app/screen/bookinglist"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
)

var bedsNeeded = usual.Set("view", "forecast")

// newPlanning has 2 people who need a bed from 14 January, and 2 rooms in Guildford.
func newPlanning(t *testing.T, org, site string) (s *smallscheme.Scheme, people []core.ID) {
	t.Helper()
	s = smallscheme.New(t)
	for host, guest := range map[string]string{"Pat Lane": "Ada", "Ruth Bell": "Bea"} {
		s.Room(s.Member(host))
		c := nurse(s, guest, org, 9)
		c.Facts.Site = site
		people = append(people, s.Do(s.Founder, c).Subjects[0])
	}
	return s, people
}

func TestBedsNeededNamesTheHospitalThatIsShort(t *testing.T) {
	s, people := newPlanning(t, "RTP", "RTP04")
	s.Do(s.Founder, arrivals.Arrange{Arrival: s.Guest("Cai", 9), Gap: core.GapBed})
	d, _ := show(t, s, s.Founder, bedsNeeded)
	uitest.Wants(t, d.Page(), "too few rooms, starting in January 2027", "East Surrey Hospital: 2 short",
		"No rooms for 2 people on 14 January. Also short in February.")
	uitest.Press(t, d, "View 2 people")
	expect.Equal(t, d.Sheets[0].Title, "2 people without a bed")
	uitest.Button(d.Sheets[0].Content, "Find beds").OnTapped()
	sorted := func(ids []core.ID) []core.ID {
		return slices.SortedFunc(slices.Values(ids), func(a, b core.ID) int { return slices.Compare(a[:], b[:]) })
	}
	expect.Equal(t, sorted(d.Routes[0].People()), sorted(people))
}

func TestBedsNeededGivesNoAllClearForUnknownWorkplaces(t *testing.T) {
	for site, wants := range map[string][]string{
		"RA201": {"No shortage found in the next 6 months"},
		"ZZ999": {"does not know the workplace of 2 people", "for people whose workplace is known"},
	} {
		s, _ := newPlanning(t, "RA2", site)
		d, _ := show(t, s, s.Founder, bedsNeeded)
		uitest.Wants(t, d.Page(), wants...)
	}
}

func TestOnlyThoseWhoPlanSeeTheBedsNeeded(t *testing.T) {
	s, _ := newPlanning(t, "RTP", "RTP04")
	d := s.Desk(s.Founder)
	d.Prefs[ui.SettingBookingsView] = "forecast"
	d.Put(bookinglist.New(d, s.Founder.Store, usual))
	uitest.Wants(t, d.Page(), "Chart")
	d, _ = show(t, s, s.Join("Hana Host", "RA2", core.RoleHost), bedsNeeded)
	uitest.Wants(t, d.Page(), "No bookings yet")
	uitest.Lacks(t, d.Page(), "Beds needed", "short")
}
