package intake_test

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/rooms"
)

// A list of stays that comes before its hosts is imported again, as its preview advises.
func TestTheOrderOfListsAndAnAlwaysOnComputerMakeNoDifference(t *testing.T) {
	for seed, order := range [][]string{
		{"hosts", "arrivals", "stays"},
		{"hosts", "stays", "arrivals"},
		{"arrivals", "hosts", "stays"},
		{"arrivals", "stays", "hosts", "stays"},
		{"stays", "hosts", "stays", "arrivals"},
		{"stays", "arrivals", "hosts", "stays"},
	} {
		t.Run(fmt.Sprint(order), func(t *testing.T) {
			usual, other := newTrust(t), newTrust(t)
			lists := randomScheme(rand.New(rand.NewPCG(uint64(seed), 0)), core.DateOf(usual.now))
			for _, what := range []string{"hosts", "arrivals", "stays"} {
				usual.bring(what, what+".csv", lists[what])
			}
			if seed%3 != 2 {
				other.useAlwaysOn()
			}
			for _, what := range order {
				other.bring(what, what+".csv", lists[what])
				other.share()
			}
			expect.Equal(t, other.scheme(), usual.scheme(), lists)
			for what, text := range lists {
				p := other.preview(what, text)
				expect.Equal(t, p.Unchanged, p.Rows(), what, p.Changes, p.Refusals())
			}
		})
	}
}

func randomScheme(r *rand.Rand, today core.Date) map[string]string {
	lists := map[string]string{
		"hosts":    "Name,Email,Address,Postcode,Weekly rent\n",
		"arrivals": "Name,Arrival date,Nights\n",
		"stays":    stayHeadings,
	}
	for i, name := range []string{"Ana", "Bea", "Cyd", "Dev", "Efua"} {
		lands := today + core.Date(r.IntN(70)-55)
		lists["hosts"] += fmt.Sprintf("%[1]s Field,%[1]s@example.org,%d Invented Road,GU2 7XX,70\n", name, i+1)
		lists["arrivals"] += fmt.Sprintf("%s Lopez,%sT06:30,84\n", name, lands)
		from := lands + oneOf[core.Date](r, 0, 0, 20)
		for range 1 + r.IntN(2) {
			to, status := from+core.Date(5+r.IntN(30)), oneOf(r, "", "Confirmed", "Confirmed", "Cancelled")
			lists["stays"] += fmt.Sprintf("%[1]s Lopez,%[1]s Field,%s,%s,%d,%s\n", name, from, to, oneOf(r, 70, 63), status)
			from = to + oneOf[core.Date](r, 0, 3)
		}
	}
	return lists
}

// scheme describes the bookings, who still needs a bed, and the nights and rent of each host.
func (w *trust) scheme() []string {
	all := []string{w.booked()}
	for _, a := range must(w.here.Arrivals(w.t.Context(), guests.ArrivalFilter{Closed: true}))(w) {
		all = append(all, fmt.Sprintln(a.Name, a.At, a.Closed, a.BedGap.Nights))
	}
	for _, s := range must(w.here.Stays(w.t.Context(), nights.Filter{}))(w) {
		all = append(all, fmt.Sprintln(s.Guest, s.Paid, s.Rent(), s.Area, s.HostID.IsZero()))
	}
	slices.Sort(all)
	return all
}

func apply(t testing.TB, s store, p *intake.Plan) intake.Result {
	t.Helper()
	r, err := p.Apply(context.Background(), s, nil)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func TestImportIsStopped(t *testing.T) {
	w := markettest.NewWorld(t)
	s := storeOf(w)
	var b strings.Builder
	b.WriteString("ref,host_org,outcode,lat,lon,rental_area,rent_week\n")
	for i := range 1100 {
		b.WriteString("Q" + time.Duration(i).String() + ",RA2,GU2,51.23,-0.60,Guildford,110\n")
	}
	p := planRooms(t, s, b.String(), intake.RoomOptions{})
	ctx, cancel := context.WithCancel(context.Background())
	var told []int
	r, err := p.Apply(ctx, s, func(done, all int) {
		told = append(told, done, all)
		cancel()
	})
	if want := "The import was stopped after 500 of 1100 rows. Import the same file again to continue."; err == nil || err.Error() != want || !errors.Is(err, context.Canceled) {
		t.Errorf("it says %v", err)
	}
	if r.Accepted != 500 || len(w.RoomIDs()) != 500 || len(told) != 2 || told[0] != 500 || told[1] != 1100 {
		t.Errorf("it came to %v with %d rooms; told %v", r, len(w.RoomIDs()), told)
	}
	p = planRooms(t, s, b.String(), intake.RoomOptions{})
	if got := p.Result(); got != (intake.Result{Accepted: 600, Unchanged: 500}) {
		t.Errorf("to go on comes to %v", got)
	}
	if _, err := intake.PlanRooms(ctx, s, read(t, b.String()), intake.RoomOptions{}); err == nil || err.Error() != "The import was stopped. Nothing was changed." {
		t.Errorf("a plan that is stopped says %v", err)
	}
}

// TestMeanwhile: what somebody changes between the plan and the import refuses the row, not the import.
func TestMeanwhile(t *testing.T) {
	w := markettest.NewWorld(t)
	s := storeOf(w)
	p := planRooms(t, s, "ref,host_org,outcode,lat,lon,rental_area,rent_week\nQ1,RA2,GU2,51,-1,Guildford,110\nQ2,RA2,GU2,51,-1,Guildford,50\n", intake.RoomOptions{})
	w.Founder.Do(rooms.SetCap{Percent: 50, From: w.Today(), Areas: markettest.Areas(), Source: "Test"})
	if r := apply(t, s, p); r != (intake.Result{Accepted: 1, Rejected: 1}) {
		t.Errorf("it came to %v", r)
	}
	expect.Len(t, p.Rejected, 1)
	expect.Equal(t, p.Rejected[0].Line, 2)
	expect.Equal(t, p.Rejected[0].Code, core.OverCap)
	expect.Equal(t, p.Rejected[0].Field, "rent_week")
}
