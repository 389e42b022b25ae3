package home_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// withTrusts adds a coordinator and more trusts. Each trust has more people without a bed tonight than the one before.
func withTrusts(t *testing.T, trusts int) (*smallscheme.Scheme, *storetest.Computer) {
	t.Helper()
	s := smallscheme.New(t)
	cora := s.Join("Cora Lane", "RA2", core.RoleCoordinator)
	skipFirstSteps(t, cora)
	var all command.Batch
	for i := range trusts {
		org := fmt.Sprint("RT", i)
		s.Do(s.Founder, members.RecordOrganisation{Code: org, Name: fmt.Sprintf("Vale %c NHS Trust", 'A'+i), Type: core.OrgTrust})
		for j := range i + 1 {
			lands := core.InstantOf(s.Now.Add(6 * time.Hour))
			if j == 0 {
				lands += 9 * 24 * 3600
			}
			all.Commands = append(all.Commands, arrivals.RecordArrival{
				Facts:    core.ArrivalFacts{Org: org, Group: "nurse", At: lands, Airport: "LHR", Nights: 28},
				Personal: core.Personal{Given: fmt.Sprintf("Guest %d-%d", i, j), Family: "Example"},
			})
		}
	}
	s.Do(s.Founder, all)
	return s, cora
}

func TestTheTableStartsWithTheWorstTrusts(t *testing.T) {
	w := open(withTrusts(t, 6))
	w.wants("All 7 trusts", "Vale F", "5 tonight", "Vale B", "None recorded")
	w.lacks("Vale A")
	uitest.Find(w.Page(), func(l *xwidget.Link) bool { return l.Text == "Show all 7 trusts" }).OnTapped()
	uitest.Find(w.Page(), func(l *xwidget.Link) bool { return strings.HasPrefix(l.Hint, "No bed at Vale A") }).OnTapped()
	expect.Equal(t, w.Routes[0].String(), "arrivals?org=RT0&who=nobed")
}

func TestTheOnlyTrustHasNoTable(t *testing.T) {
	s, cora := withTrusts(t, 0)
	s.Guest("Ada", 9)
	w := open(s, cora)
	w.wants("· Royal Surrey", "No bed 1")
	w.lacks("Waiting for help")
}

func TestTheTableNeverHidesWhatIsUrgent(t *testing.T) {
	for trusts, order := range map[int][]string{3: {"Waiting for help", "Today"}, 6: {"Today", "Waiting for help"}} {
		s, cora := withTrusts(t, trusts)
		offerRoom(s)
		w := open(s, cora)
		w.wantsInOrder(order...)
		w.wants("no recruitment lead")
		w.lacks("Newer average rents", "has offered a room")
		uitest.Unfold(w.Page())
		w.wants("Newer average rents", "has offered a room")
	}
}

func TestTheLeadOfTheOnlyTrustGetsALeadsPage(t *testing.T) {
	s := smallscheme.New(t)
	s.MoveIn(s.Room(s.Member("Hana Host")), s.Guest("Ada", 1))
	s.Guest("Bola", 15)
	w := open(s, s.Founder)
	w.wants("Arriving within 7 days")
	w.wantsInOrder("This week", "Bola Example", "Other tasks", "Back up your work")
}
