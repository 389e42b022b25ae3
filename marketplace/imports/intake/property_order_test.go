package intake_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/nights"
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
