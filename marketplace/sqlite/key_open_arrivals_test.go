package sqlite_test

import (
	"fmt"
	"strings"
	"testing"

	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func TestWhoReadsFaithHealthAndOrigin(t *testing.T) {
	lead, c := storetest.Found(t)
	host := storetest.Invite(t, lead, c, t.TempDir(), "Siân Rees", "RA2", core.RoleHost)
	other := storetest.Invite(t, lead, c, t.TempDir(), "Tom Price", "RXX", core.RoleLead)
	storetest.Exchange(t, lead, host)
	room := storetest.AddRoom(t, host, c, 0)
	storetest.Exchange(t, lead, host)
	dates := core.Range{From: core.DateOf(c.Time) + 40, To: core.DateOf(c.Time) + 50}
	id := storetest.Do(t, lead, arrivals.RecordArrival{Alias: "Refugee with clinical training", Personal: core.Personal{Given: "Samira"}, Facts: core.ArrivalFacts{
		Group: "refugee", Route: core.RouteRefugee, At: core.InstantOf(dates.From.Time()), Needs: core.NeedHalalKitchen, Languages: []string{"ar"},
	}}).Began[0]
	booking := storetest.Do(t, lead, bookings.RequestBooking{Room: room, Arrivals: []core.ID{id}, Dates: dates}).Began[0]

	const nothing = "other unknown [] []; found 0; asked []"
	reads := func(who string, s *sqlite.Store, want string) {
		t.Helper()
		storetest.Exchange(t, lead, s)
		a, err := sqlite.Unfiltered{Of: s}.ArrivalDetail(t.Context(), id)
		if err != nil {
			t.Fatal(err)
		}
		b, err := s.BookingDetail(t.Context(), booking)
		if err != nil {
			t.Fatal(err)
		}
		n, err := s.CountArrivals(t.Context(), guests.ArrivalFilter{Text: "refugee"})
		if got := fmt.Sprintf("%s %s %v %v; found %d; asked %v", a.Group, a.Route, a.Needs.Names(), a.Languages, n, b.Needs.Names()); got != want {
			t.Errorf("%s reads %q, want %q (%v)", who, got, want, err)
		}
		if rows, err := s.Dump(t.Context()); err != nil || strings.Contains(strings.ToLower(strings.Join(rows, " ")), "refugee") {
			t.Errorf("the tables of %s say refugee (%v)", who, err)
		}
	}
	reads("the lead", lead, "refugee refugee [halal-kitchen] [ar]; found 1; asked [halal-kitchen]")
	reads("the host", host, "other unknown [] []; found 0; asked [halal-kitchen]")
	reads("another trust's lead", other, nothing)
	storetest.Do(t, lead, amend.EraseSubject{Subject: id})
	reads("after erasing, the lead", lead, nothing)
	reads("after erasing, the host", host, nothing)
}
