package arrivallist_test

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/screen/smallscheme"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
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
	uitest.Wants(t, desk.Page(), "3 people listed. 1 needs a bed within 5 weeks, 1 later.", "14 Jan, 06:30", "LHR AI 131", "With Pat Lane")
	selectAll(desk)
	uitest.Press(t, desk, "Find beds (2)")
	expect.Equal(t, desk.Routes[0], ui.To(ui.PageCohort).WithPeople([]core.ID{s.jose, s.kofi}))

	back := s.open(desk.Noted[len(desk.Noted)-1])
	uitest.Wants(t, back.Page(), "3 selected", "Find drivers (3)")
}

func TestATaxiIsEnteredOnceForEveryone(t *testing.T) {
	s := newTrio(t, 10)
	desk := s.actOnAll("Record pickups arranged outside Settle (3)")
	for i, text := range []string{"Wey Cars", "01632 960160", "The trust"} {
		uitest.All[*xwidget.TextField](desk.LastDialog().Content)[i].SetText(text)
	}
	uitest.Answer(t, desk, "Mark as arranged")
	for guest, want := range map[core.ID]core.Personal{
		s.anju: {Given: "Anju", Flight: "AI 131"}, s.jose: {Given: "José", Flight: "AI 131"}, s.kofi: {Given: "Kofi", Flight: "BA 78"},
	} {
		want.Family, want.Taxi, want.TaxiPhone, want.TaxiFare = "Example", "Wey Cars", "01632 960160", "The trust"
		saved := s.Arrival(guest)
		expect.Equal(t, saved.Personal, want)
		expect.Equal(t, saved.PickupArranged, true)
	}
}

func TestSomeoneOutsideSettleCanSupportSeveralPeople(t *testing.T) {
	s := newTrio(t, 10)
	desk := s.open(byName)
	keys := grid(desk).FocusTarget()
	for _, key := range []fyne.KeyName{fyne.KeyDown, fyne.KeyDown, fyne.KeySpace} {
		keys.TypedKey(&fyne.KeyEvent{Name: key})
	}
	grid(desk).Tick(2, true)
	uitest.Press(t, desk, "Assign team (2)")
	uitest.Answer(t, desk, "Save")
	form := desk.LastDialog().Content
	uitest.Wants(t, form, "José Example and Kofi Example", "Select a colleague, or enter a name")
	expect.Len(t, desk.Done, 0)
	uitest.All[*xwidget.TextField](form)[0].SetText("Frances Doyle")
	uitest.Answer(t, desk, "Save")
	for guest, want := range map[core.ID]string{s.anju: "", s.jose: "Frances Doyle", s.kofi: "Frances Doyle"} {
		expect.Equal(t, journeyOf(t, s.Scheme, guest).Team[core.TeamPastoral].Name, want)
	}
}

func TestNobodyStartsWorkBeforeTheyLand(t *testing.T) {
	s := newTrio(t, 10)
	desk := s.actOnAll("Set the first working day (3)")
	for _, day := range []string{"14 1 2027", "18 1 2027"} {
		expect.Len(t, desk.Done, 0)
		uitest.All[*xwidget.DateField](desk.LastDialog().Content)[0].SetText(day)
		uitest.Answer(t, desk, "Save")
	}
	for _, guest := range []core.ID{s.anju, s.jose, s.kofi} {
		expect.Equal(t, journeyOf(t, s.Scheme, guest).Days[core.DayStart], core.NewDate(2027, 1, 18))
	}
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

// newLateTrio has let 4 weeks pass since Anju and José landed. Neither has answered a call, and Kofi is months away.
func newLateTrio(t *testing.T) trio {
	t.Helper()
	s := newTrio(t, 200)
	for _, key := range []string{"first_money", "right_to_rent", "checkin_1"} { // so that they are late, although not required
		s.Do(s.Founder, journeyOf(t, s.Scheme, s.anju).Tick(key, core.StepPlanned, s.Today()+10))
	}
	s.Now = s.Now.AddDate(0, 0, 9+28)
	s.Do(s.Founder, command.Batch{Commands: []command.Command{
		bookings.MarkArrived{Booking: s.stay, On: core.NewDate(2027, 1, 14)}, arrivals.RecordNoAnswer{Arrival: s.anju}, arrivals.RecordNoAnswer{Arrival: s.jose},
	}})
	return s
}

func TestHomeCanOpenTheStepsOfSomePeople(t *testing.T) {
	s := newLateTrio(t)
	desk := s.open(byName.WithPeople([]core.ID{s.anju}).Set("do", "steps"))
	expect.Len(t, desk.Dialogs, 1)
	expect.Equal(t, desk.Dialogs[0].Title, "Mark steps as done")
	uitest.Lacks(t, desk.Dialogs[0].Content, "José")
}

func TestStepsAreMarkedTogetherOnlyForThoseWhoHaveThemDue(t *testing.T) {
	s := newLateTrio(t)
	desk := s.actOnAll("Mark steps as done (3)")
	uitest.Answer(t, desk, "Mark as done")
	expect.Len(t, desk.Done, 0)

	form, anju := desk.LastDialog().Content, journeyOf(t, s.Scheme, s.anju)
	for key, why := range map[string]string{"first_money": "private", "right_to_rent": "the host's", "checkin_1": "unanswered"} {
		expect.Equal(t, slices.Contains(anju.Late(0), anju.Step(key)), true, key, "is late")
		expect.Lacks(t, uitest.Said(form), anju.Step(key).Title, why)
	}
	uitest.Find(form, func(c *xwidget.CheckBox) bool { return c.Label == anju.Step("induction").Title }).Tapped(nil)
	uitest.Answer(t, desk, "Mark as done")
	done := func(guest core.ID) command.Command {
		return arrivals.TickStep{Arrival: guest, Step: "induction", State: core.StepDone, On: s.Today()}
	}
	expect.Equal(t, desk.Done[0].(command.Batch).Commands, []command.Command{done(s.anju), done(s.jose)})
	expect.Equal(t, journeyOf(t, s.Scheme, s.jose).Step("induction").Status, arrivals.StatusDone)
}
