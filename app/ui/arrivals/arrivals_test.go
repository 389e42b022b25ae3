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
	rows  []marketplace.ArrivalRow
	asked []marketplace.ArrivalFilter
	err   error
}

func (d *data) Arrivals(_ context.Context, f marketplace.ArrivalFilter) ([]marketplace.ArrivalRow, error) {
	d.asked = append(d.asked, f)
	return d.rows[min(f.Offset, len(d.rows)):min(f.Offset+cmp.Or(f.Limit, len(d.rows)), len(d.rows))], d.err
}

func (d *data) CountArrivals(_ context.Context, f marketplace.ArrivalFilter) (int, error) {
	if f.WithoutBed {
		return 2, d.err
	}
	return len(d.rows), d.err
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
	uitest.Shot(t, desk, "arrivals", arrivals.New(desk, d, ui.To(ui.PageArrivals)))
	g := grid(desk)
	for i, want := range []string{"No bed", "", "No bed", "Requested"} {
		if cells := g.Cells(i); cells[6].Tag != want {
			t.Errorf("row %d says %q of the bed, want %q", i, cells[6].Tag, want)
		}
	}
	expect.Equal(t, g.Cells(1)[6].Text, "Confirmed", "what is settled has no colour")
	if soon, later := g.Cells(0)[6].Tone, g.Cells(2)[6].Tone; soon != look.Danger || later != look.Danger {
		t.Errorf("no bed is %v in 4 days and %v in 44, but always red on Gaps", soon, later)
	}
	header := uitest.Find(desk.Window().Content(), func(*xwidget.PageHeader) bool { return true })
	if want := "4 people listed, 2 without a bed"; header.Subtitle != want {
		t.Errorf("it says %q", header.Subtitle)
	}
}

func TestARowLeadsToItsArrivalAndToItsRoom(t *testing.T) {
	desk, d := uitest.New(t), cohort()
	desk.Put(arrivals.New(desk, d, ui.To(ui.PageArrivals)))
	g := grid(desk)
	g.OnActivated(1)
	g.Select(0)
	uitest.Press(t, desk, "Find a room")
	find := ui.To(ui.PageFind).Set("arrival", marketplace.ID{1}.String()).Set("arrive", "2026-11-25").Set("leave", "2026-12-25").Set("near", "RA201")
	if want := []ui.Route{ui.ToID(ui.PageArrival, marketplace.ID{2}), find}; !slices.Equal(desk.Routes, want) {
		t.Fatalf("went to %v, want %v", desk.Routes, want)
	}
}

func TestChoicesGoIntoTheQuestionAndTheRoute(t *testing.T) {
	desk, d := uitest.New(t), cohort()
	desk.Put(arrivals.New(desk, d, ui.To(ui.PageArrivals)))
	uitest.Find(desk.Window().Content(), func(c *xwidget.Chip) bool { return c.Text == "Without a bed" }).Tapped(nil)
	grid(desk).OnSort("name", true)
	last := d.asked[len(d.asked)-1]
	expect.Equal(t, last.WithoutBed, true)
	expect.Equal(t, last.Sort, "name")
	expect.Equal(t, last.Desc, true)
	if noted := desk.Noted[len(desk.Noted)-1]; noted.Get("nobed") != "yes" || noted.Get("sort") != "name" {
		t.Fatalf("noted %v", noted)
	}
}

func TestWhatHomeCountedIsShown(t *testing.T) {
	desk, d := uitest.New(t), cohort()
	desk.Put(arrivals.New(desk, d, ui.To(ui.PageArrivals).Set("within7", "yes").Set("org", "RTP")))
	expect.Equal(t, d.asked[0].Within7, true)
	expect.Equal(t, d.asked[0].EveryOrg, true)
	expect.Equal(t, d.asked[0].Org, "RTP")
	on := uitest.Find(desk.Window().Content(), func(c *xwidget.Chip) bool { return c.Text == "Within 7 days" })
	trust := uitest.Find(desk.Window().Content(), func(s *xwidget.Select) bool { return s.Value() == "RTP" })
	if !on.On || trust == nil {
		t.Error("the page does not say what it leaves out")
	}
}

func TestALeadSeesTheirOwnOrganisationsArrivals(t *testing.T) {
	desk, d := uitest.New(t), cohort()
	desk.Person.Roles = marketplace.RoleLead
	desk.Put(arrivals.New(desk, d, ui.To(ui.PageArrivals)))
	if d.asked[0].Org != "RA2" {
		t.Fatalf("asked for %q", d.asked[0].Org)
	}
}

func TestPastedRowsGoToTheImport(t *testing.T) {
	desk := uitest.New(t)
	s := arrivals.New(desk, &data{}, ui.To(ui.PageArrivals))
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

// landed has 3 arrivals, who all landed long ago.
type landed struct{ data }

func (*landed) CountArrivals(_ context.Context, f marketplace.ArrivalFilter) (int, error) {
	if f.From.IsZero() {
		return 3, nil
	}
	return 0, nil
}

func TestAnEmptyListSaysWhoItLeavesOut(t *testing.T) {
	desk := uitest.New(t)
	desk.Put(arrivals.New(desk, &data{}, ui.To(ui.PageArrivals)))
	uitest.Wants(t, desk.Page(), "No arrivals yet")
	desk.Put(arrivals.New(desk, &landed{}, ui.To(ui.PageArrivals)))
	uitest.Wants(t, desk.Page(), "3 past or closed arrivals are not shown", "Nobody is expected")
	uitest.Press(t, desk, "Show past and closed arrivals")
	expect.Equal(t, desk.Routes[0].Get("past"), "yes")
}
