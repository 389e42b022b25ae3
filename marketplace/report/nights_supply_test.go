package report_test

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/report"
)

var supplies = [4]string{"home", "trust", "university", nights.SupplyNotRecorded}

// bySupply has some guests in each of supplies, for 10 nights each.
func bySupply(guests [4]int) (l report.Ledger) {
	all := 0
	for i, n := range guests {
		if all += n; n > 0 {
			l.Supply = append(l.Supply, nights.Row{Supply: supplies[i], People: n, Rooms: n, Nights: 10 * n})
		}
	}
	l.Whole = nights.Row{People: all, Rooms: all, Nights: 10 * all}
	l.Rows = []nights.Row{l.Whole}
	return l
}

func TestNightsInStaffHomes(t *testing.T) {
	for guests, want := range map[[4]int]string{
		{}: "0", {2}: "*", {5}: "50", {0, 5}: "0", {4, 1}: "*", {20, 8}: "200", {20, 4, 4}: "200",
		{20, 0, 0, 8}: "At least 200", {0, 0, 0, 8}: "Not known",
		{20, 1}: "At least 100", {20, 3}: "At least 200", {60, 1}: "At least 500", {11, 1}: "*", {20, 30, 1}: "At least 100",
	} {
		expect.Equal(t, bySupply(guests).InStaffHomes().String(), want, guests)
	}
}

func TestNoSmallKindOfSupplyFollowsFromTheOthers(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 0))
	for range expect.Rounds(5000) {
		var guests [4]int
		for i := range guests {
			guests[i] = max(0, random.IntN(24)-8)
		}
		l, stars, hidden := bySupply(guests), 0, 0
		isSafe := func(people int) bool { return people == 0 || people >= 8 || people == l.Whole.People }
		for i, supply := range supplies {
			if nights, shown := l.NightsIn(supply).Number(); shown {
				expect.Equal(t, int(nights), 10*guests[i], guests)
				expect.Equal(t, isSafe(guests[i]), true, guests)
			} else {
				stars, hidden = stars+1, hidden+guests[i]
			}
		}
		expect.Equal(t, stars != 1 && isSafe(hidden), true, guests)
	}
}

func TestStaffHomesAreNotGivenBesideOrganisations(t *testing.T) {
	l := bySupply([4]int{20, 0, 8})
	l.Org = func(code string) string { return code }
	expect.Contains(t, fmt.Sprint(report.Nights(l).Sections), "staff homes: 200.")
	l.By = nights.ByHostOrg
	expect.Lacks(t, fmt.Sprint(report.Nights(l).Sections), "staff homes")
}

func TestAFewGuestsInStaffHomesGetNoMinimum(t *testing.T) {
	l := bySupply([4]int{3, 20})
	l.Supply[0].Nights += 300
	l.Whole.Nights += 300
	l.Rows[0] = l.Whole
	expect.Equal(t, l.InStaffHomes().String(), "*")
}
