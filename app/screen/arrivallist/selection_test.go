package arrivallist_test

import (
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

var byName = ui.To(ui.PageArrivals).Set("show", "gaps").Set("sort", "name")

// trio is Anju and José, who land together on 14 January, and Kofi, who lands later. Only Anju has a bed.
type trio struct {
	*smallscheme.Scheme
	anju, jose, kofi, stay core.ID
}

func newTrio(t *testing.T, kofiLandsIn core.Date) trio {
	t.Helper()
	s := trio{Scheme: smallscheme.New(t)}
	s.anju = s.Do(s.Founder, flying(s.Scheme, "Anju", "AI 131", 9)).Subjects[0]
	s.jose = s.Do(s.Founder, flying(s.Scheme, "José", "AI 131", 9)).Subjects[0]
	s.kofi = s.Do(s.Founder, flying(s.Scheme, "Kofi", "BA 78", kofiLandsIn)).Subjects[0]
	s.stay = s.Book(s.Room(s.Member("Pat Lane")), s.anju, 9)
	return s
}

func (s trio) open(r ui.Route) *uitest.Desk { return show(s.Scheme, s.Founder, r) }

// actOnAll selects everyone, and opens one of the rarer actions.
func (s trio) actOnAll(action string) *uitest.Desk {
	s.T.Helper()
	desk := s.open(byName)
	selectAll(desk)
	uitest.Press(s.T, desk, "More")
	pressIn(desk.Sheets[0].Content, action)
	return desk
}

func TestAnActionIsOnlyForThoseWhoNeedIt(t *testing.T) {
	s := newTrio(t, 56)
	s.Guest("Later", 57)
	desk := s.open(byName.Set("days", "56"))
	uitest.Wants(t, desk.Page(), "3 people listed. 1 needs a bed within 5 weeks, 1 later.", "14 Jan, 06:30", "LHR AI 131", "From 14 Jan", "Pat Lane")
	selectAll(desk)
	uitest.Press(t, desk, "Find beds (2)")
	expect.Equal(t, desk.Routes[0], ui.To(ui.PageCohort).WithPeople([]core.ID{s.jose, s.kofi}))

	back := s.open(desk.Noted[len(desk.Noted)-1])
	uitest.Wants(t, back.Page(), "3 selected", "Find drivers (3)")
}

func TestOnePersonIsOfferedTheirBestAction(t *testing.T) {
	s := smallscheme.New(t)
	leaver := s.Join("Sam Hart", "RA2", core.RoleLead)
	kofi := s.As(leaver).Guest("Kofi", 10)
	s.Do(s.Founder, command.Batch{Commands: []command.Command{
		arrivals.Arrange{Arrival: kofi, Gap: core.GapBed},
		arrivals.Arrange{Arrival: kofi, Gap: core.GapPickup},
		arrivals.NameTeam{Arrival: kofi, Role: core.TeamPastoral, Name: "Frances Doyle"},
	}})
	s.Do(s.Founder, members.ChangeRoles{Person: leaver.Person, Org: "RA2", Roles: core.RoleHost, AtOnce: true})
	desk := show(s, s.Founder, ui.To(ui.PageArrivals))
	uitest.Wants(t, desk.Page(), "Kofi Example", "No lead")
	selectAll(desk)
	uitest.Press(t, desk, "More")
	pressIn(desk.Sheets[0].Content, "Choose someone")
	expect.Equal(t, desk.Routes, []ui.Route{ui.ToID(ui.PageArrival, kofi).Set("do", "lead")})
}
