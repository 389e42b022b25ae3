package bookings_test

import (
	"context"
	"slices"
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/bookings"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/assets"
	"settle.example/settle/internal/feature/shortage"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
)

var (
	bedsNeeded = ui.To(ui.PageBookings).Set("view", "forecast")
	redhill    = assets.Place{Code: "RTP04", Name: "East Surrey Hospital", Lat: 51.22, Lon: -0.16}
)

// planning has 2 people who need a bed, and 10 rooms in Guildford.
type planning struct {
	fake
	work assets.Place
}

func (p *planning) BedShortages(context.Context) (shortage.Outlook, error) {
	stay := m.Range{From: m.NewDate(2027, 1, 14), To: m.NewDate(2027, 2, 11)}
	needs := []shortage.Need{{Arrival: m.ID{1}, Work: p.work, Nights: stay}, {Arrival: m.ID{2}, Work: p.work, Nights: stay}}
	homes := slices.Repeat([]shortage.Home{{Cell: m.Cell{Lat: 5124, Lon: -60}, Free: []m.Range{stay}}}, 10)
	return shortage.Find(m.NewDate(2026, 11, 24), needs, homes), nil
}

func (*planning) Arrivals(context.Context, m.ArrivalFilter) ([]m.ArrivalRow, error) {
	return []m.ArrivalRow{{Arrival: m.ID{1}}, {Arrival: m.ID{2}}, {Arrival: m.ID{3}}}, nil
}

func TestBedsNeededNamesTheHospitalThatIsShort(t *testing.T) {
	d := uitest.New(t)
	d.Put(bookings.New(d, &planning{work: redhill}, bedsNeeded))
	uitest.Wants(t, d.Page(), "too few rooms, starting in January 2027", "East Surrey Hospital: 2 short",
		"No rooms for 2 people on 14 January. Also short in February.")
	uitest.Press(t, d, "View 2 people")
	expect.Equal(t, d.Sheets[0].Title, "2 people without a bed")
	uitest.Button(d.Sheets[0].Content, "Find beds").OnTapped()
	expect.Equal(t, d.Routes[0].People(), []m.ID{{1}, {2}})
}

func TestBedsNeededGivesNoAllClearForUnknownWorkplaces(t *testing.T) {
	d := uitest.New(t)
	d.Put(bookings.New(d, &planning{work: assets.Place{Code: "RA201", Lat: 51.24, Lon: -0.61}}, bedsNeeded))
	uitest.Wants(t, d.Page(), "No shortage found in the next 6 months")
	d.Put(bookings.New(d, &planning{}, bedsNeeded))
	uitest.Wants(t, d.Page(), "does not know the workplace of 2 people", "for people whose workplace is known")
}

func TestOnlyThoseWhoPlanSeeTheBedsNeeded(t *testing.T) {
	d := uitest.New(t)
	d.Prefs[ui.SettingBookingsView] = "forecast"
	d.Put(bookings.New(d, &planning{}, ui.To(ui.PageBookings)))
	uitest.Wants(t, d.Page(), "Chart")
	d.Person.Roles = m.RoleHost
	d.Put(bookings.New(d, &planning{work: redhill}, bedsNeeded))
	uitest.Lacks(t, d.Page(), "Beds needed", "short")
}
