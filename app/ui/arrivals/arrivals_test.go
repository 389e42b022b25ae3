package arrivals_test

import (
	"cmp"
	"context"
	"slices"
	"testing"
	"time"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/arrivals"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
)

type data struct {
	fakeStore
	rows  []marketplace.ArrivalRow
	asked []marketplace.ArrivalFilter
	err   error
}

func (d *data) Arrivals(_ context.Context, f marketplace.ArrivalFilter) ([]marketplace.ArrivalRow, error) {
	d.asked = append(d.asked, f)
	return d.rows[min(f.Offset, len(d.rows)):min(f.Offset+cmp.Or(f.Limit, len(d.rows)), len(d.rows))], d.err
}

func (d *data) CountArrivals(_ context.Context, f marketplace.ArrivalFilter) (count int, _ error) {
	for _, r := range d.rows {
		if f.Org == "" || f.Org == r.Org {
			count++
		}
	}
	return count, d.err
}

func cohort() *data {
	at := func(day, hour int) marketplace.Instant {
		return marketplace.InstantOf(time.Date(2026, 11, 21+day, hour, 30, 0, 0, time.UTC))
	}
	return &data{rows: []marketplace.ArrivalRow{
		{Arrival: marketplace.ID{1}, Name: "Ikhidie Olaoluwa", Org: "RA2", Site: "RA201", Group: "nurse", At: at(4, 6), Airport: "LHR", Nights: 30},
		{Arrival: marketplace.ID{2}, Name: "Dhruv Nayar", Org: "RTP", Site: "RTP04", Group: "doctor", At: at(12, 8), Airport: "LGW", Nights: 84, Booking: marketplace.ID{7}, BedState: marketplace.StateConfirmed, HasPickup: true, Pickup: marketplace.PairingAccepted, HasBuddy: true},
		{Arrival: marketplace.ID{3}, Alias: "Midwife, 4 January, LHR", Org: "RTK", Site: "RTK01", Group: "midwife", At: at(44, 17), Airport: "LHR", Nights: 28},
		{Arrival: marketplace.ID{4}, Name: "Chizoba Wilcox", Org: "RXX", Site: "RXX22", Group: "ahp", At: at(60, 5), Airport: "LHR", Nights: 28, Booking: marketplace.ID{8}, BedState: marketplace.StateRequested},
	}}
}

func grid(desk *uitest.Desk) *xwidget.Grid {
	return uitest.Find(desk.Window().Content(), func(*xwidget.Grid) bool { return true })
}

func TestTheGridShowsWhoHasNoBed(t *testing.T) {
	desk, d := uitest.New(t), cohort()
	uitest.Shot(t, desk, "arrivals", arrivals.New(desk, listing(desk, d), ui.To(ui.PageArrivals)))
	g := grid(desk)
	for i, want := range []string{"No bed", "", "No bed", "Requested"} {
		if cells := g.Cells(i); cells[2].Tag != want {
			t.Errorf("row %d says %q of the bed, want %q", i, cells[2].Tag, want)
		}
	}
	expect.Equal(t, g.Cells(1)[2].Text, "Confirmed", "what is settled has no colour")
	if soon, later := g.Cells(0)[2].Tone, g.Cells(2)[2].Tone; soon != look.Danger || later != look.Danger {
		t.Errorf("no bed is %v in 4 days and %v in 44, but always red on Gaps", soon, later)
	}
	header := uitest.Find(desk.Window().Content(), func(*xwidget.PageHeader) bool { return true })
	if want := "4 people at all trusts. 1 needs a bed within 5 weeks, 1 later."; header.Subtitle != want {
		t.Errorf("it says %q", header.Subtitle)
	}
}

func TestARowLeadsToItsArrivalAndToItsRoom(t *testing.T) {
	desk, d := uitest.New(t), cohort()
	desk.Put(arrivals.New(desk, listing(desk, d), ui.To(ui.PageArrivals)))
	g := grid(desk)
	g.OnActivated(1)
	g.Tick(0, false)
	uitest.Press(t, desk, "More")
	pressIn(desk.Sheets[0].Content, "Find a room")
	find := ui.To(ui.PageFind).Set("arrival", marketplace.ID{1}.String()).Set("arrive", "2026-11-25").Set("leave", "2026-12-25").Set("near", "RA201")
	if want := []ui.Route{ui.ToID(ui.PageArrival, marketplace.ID{2}), find}; !slices.Equal(desk.Routes, want) {
		t.Fatalf("went to %v, want %v", desk.Routes, want)
	}
}

func TestALeadSeesTheirOwnOrganisationsArrivals(t *testing.T) {
	desk, d := uitest.New(t), cohort()
	desk.Person.Roles = marketplace.RoleLead
	desk.Put(arrivals.New(desk, listing(desk, d), ui.To(ui.PageArrivals)))
	if d.asked[0].Org != "RA2" {
		t.Fatalf("asked for %q", d.asked[0].Org)
	}
}

func TestPastedRowsGoToTheImport(t *testing.T) {
	desk := uitest.New(t)
	s := arrivals.New(desk, listing(desk, &data{}), ui.To(ui.PageArrivals))
	desk.Put(s)
	s.(ui.Paster).Pasted("ref\tgiven_name\nA1\tAmara")
	if len(desk.Routes) != 1 || desk.Routes[0].Get("from") != "clipboard" {
		t.Fatalf("went to %v", desk.Routes)
	}
	uitest.Press(t, desk, "Import a file")
	if desk.Routes[1].Page != ui.PageImport {
		t.Fatalf("went to %v", desk.Routes)
	}
}
