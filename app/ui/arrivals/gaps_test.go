package arrivals_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/arrivals"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/feature/resident"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/today"
)

type gapData struct {
	fakeStore
	list m.GapList
}

func (d *gapData) Gaps(context.Context, m.GapFilter) (m.GapList, error) { return d.list, nil }

func (d *gapData) Members(context.Context) ([]m.MemberRow, error) { return nil, nil }

func (*gapData) CountArrivals(context.Context, m.ArrivalFilter) (int, error) { return 0, nil }

type overview struct {
	gapData
	asked today.OverviewFilter
}

// Overview has two people on one flight, of whom the first has a bed, and a third on another.
func (d *overview) Overview(_ context.Context, f today.OverviewFilter) (all []today.Person, _ error) {
	d.asked = f
	for i, name := range []string{"Anju Kurian", "José Rizal", "Kofi Ansah"} {
		lands := m.InstantOf(time.Date(2027, 1, 14+i/2, 6, 30, 0, 0, time.UTC))
		all = append(all, today.Person{
			GapRow: m.GapRow{Arrival: m.ID{byte(i + 1)}, Name: name, Org: "RA2", Lands: lands}, Airport: "LHR", Flight: []string{"AI 131", "BA 78"}[i/2],
			Ready: m.Readiness{m.WantBed: {Label: "No bed"}, m.WantPickup: {Label: "No pickup"}, m.WantPack: {Label: "Not sent"}},
		})
	}
	all[0].Ready[m.WantBed] = m.Provided{State: m.ProvisionDone, Label: "Confirmed"}
	return all, nil
}

func openGrid(t *testing.T, r ui.Route) (*uitest.Desk, *overview) {
	desk, d := uitest.New(t), &overview{}
	desk.Put(arrivals.Open(desk, listing(desk, d), r))
	return desk, d
}

func selectAll(desk *uitest.Desk) { uitest.All[*xwidget.CheckBox](desk.Page())[0].Tapped(nil) }

func pressIn(o fyne.CanvasObject, text string) {
	uitest.Find(o, func(b *xwidget.Button) bool { return b.Text == text }).Tapped(nil)
}

func TestAnActionIsOnlyForThoseWhoNeedIt(t *testing.T) {
	desk, d := openGrid(t, ui.To(ui.PageArrivals).Set("show", "gaps").Set("days", "56"))
	expect.Equal(t, d.asked.Within, 56)
	uitest.Wants(t, desk.Page(), "3 people at all trusts. 2 need a bed.", "14 Jan, 06:30", "LHR AI 131", "Confirmed")
	selectAll(desk)
	uitest.Press(t, desk, "Find beds (2)")
	expect.Equal(t, desk.Routes[0], ui.To(ui.PageCohort).WithPeople([]m.ID{{2}, {3}}))

	back, _ := openGrid(t, desk.Noted[len(desk.Noted)-1])
	uitest.Wants(t, back.Page(), "3 selected", "Find drivers (3)")
}

func TestATaxiIsEnteredOnceForEveryone(t *testing.T) {
	desk, _ := openGrid(t, ui.To(ui.PageArrivals))
	selectAll(desk)
	uitest.Press(t, desk, "More")
	uitest.Find(desk.Sheets[0].Content, func(b *xwidget.Button) bool { return strings.HasPrefix(b.Text, "Record pickups") }).OnTapped()
	for i, text := range []string{"Wey Cars", "01632 960160", "The trust"} {
		uitest.All[*xwidget.TextField](desk.Dialogs[0].Content)[i].SetText(text)
	}
	desk.Dialogs[0].Verbs[1].Do()
	for _, i := range []int{1, 3} {
		p := m.Personal{Given: "Ada"}
		desk.Done[0].(m.Batch).Commands[i].(m.EditPersonal).Edit(&p)
		expect.Equal(t, p, m.Personal{Given: "Ada", Taxi: "Wey Cars", TaxiPhone: "01632 960160", TaxiFare: "The trust"})
	}
}

func TestSomeoneOutsideSettleCanSupportSeveralPeople(t *testing.T) {
	desk, _ := openGrid(t, ui.To(ui.PageArrivals))
	keys := grid(desk).FocusTarget()
	for _, key := range []fyne.KeyName{fyne.KeyDown, fyne.KeyDown, fyne.KeySpace} {
		keys.TypedKey(&fyne.KeyEvent{Name: key})
	}
	grid(desk).Tick(2, true)
	uitest.Press(t, desk, "Assign team (2)")
	form := desk.Dialogs[0]
	form.Verbs[1].Do()
	uitest.Wants(t, form.Content, "José Rizal and Kofi Ansah", "Select a colleague, or enter a name")
	expect.Len(t, desk.Done, 0)
	uitest.All[*xwidget.TextField](form.Content)[0].SetText("Frances Doyle")
	form.Verbs[1].Do()
	expect.Equal(t, desk.Done[0].(m.Batch).Commands, []m.Command{
		m.NameTeam{Arrival: m.ID{2}, Role: m.TeamPastoral, Name: "Frances Doyle"}, m.NameTeam{Arrival: m.ID{3}, Role: m.TeamPastoral, Name: "Frances Doyle"},
	})
}

func TestNobodyStartsWorkBeforeTheyLand(t *testing.T) {
	desk, _ := openGrid(t, ui.To(ui.PageArrivals))
	selectAll(desk)
	uitest.Press(t, desk, "More")
	pressIn(desk.Sheets[0].Content, "Set the first working day (3)")
	form := desk.Dialogs[0]
	for _, day := range []string{"14 1 2027", "18 1 2027"} {
		expect.Len(t, desk.Done, 0)
		uitest.All[*xwidget.DateField](form.Content)[0].SetText(day)
		form.Verbs[1].Do()
	}
	expect.Equal(t, desk.Done[0].(m.Batch).Commands[2].(resident.Start).FirstDay, m.NewDate(2027, 1, 18))
}

func TestOnePersonIsOfferedTheirBestAction(t *testing.T) {
	desk, id := uitest.New(t), m.ID{1}
	desk.Put(arrivals.Open(desk, listing(desk, &gapData{list: m.GapList{Rows: []m.GapRow{{
		Arrival: id, Name: "Kofi Ansah", Lacks: []m.Lack{{Want: m.WantLead, Label: "no lead"}},
		Act: m.Way{Label: "Choose someone", Do: m.NameTeam{Arrival: id}},
	}}}}), ui.To(ui.PageArrivals)))
	uitest.Wants(t, desk.Page(), "Kofi Ansah", "No lead")
	selectAll(desk)
	uitest.Press(t, desk, "More")
	pressIn(desk.Sheets[0].Content, "Choose someone")
	expect.Equal(t, desk.Routes[0].Get("do"), "lead")
}

// Journey has an induction, a private step, a legal check and an unanswered call due for everyone but Kofi.
func (d *overview) Journey(_ context.Context, id m.ID) (m.Journey, error) {
	j := m.Journey{Arrival: id, MayTick: true, Today: m.NewDate(2027, 2, 2), Tries: m.Tries{Count: 1}}
	for _, s := range []m.JourneyStep{{Key: "induction"}, {Key: "osce_sat", Private: true}, {Key: "right_to_rent", Who: "host"}, {Key: "checkin_1"}} {
		if id != (m.ID{3}) {
			j.Steps = append(j.Steps, m.PlannedStep{JourneyStep: s, Chased: j.Today})
		}
	}
	return j, nil
}

func TestHomeCanOpenTheStepsOfSomePeople(t *testing.T) {
	desk, _ := openGrid(t, ui.To(ui.PageArrivals).Set("show", "gaps").WithPeople([]m.ID{{1}}).Set("do", "steps"))
	expect.Len(t, desk.Dialogs, 1)
	expect.Equal(t, desk.Dialogs[0].Title, "Mark steps as done")
}

func TestStepsAreMarkedTogetherOnlyForThoseWhoHaveThemDue(t *testing.T) {
	desk, _ := openGrid(t, ui.To(ui.PageArrivals))
	selectAll(desk)
	uitest.Press(t, desk, "More")
	pressIn(desk.Sheets[0].Content, "Mark steps as done (3)")
	form := desk.Dialogs[0]
	form.Verbs[1].Do()
	expect.Len(t, desk.Done, 0)
	boxes := uitest.All[*xwidget.CheckBox](form.Content)
	expect.Len(t, boxes, 1)
	boxes[0].Tapped(nil)
	form.Verbs[1].Do()
	done := func(id m.ID) m.Command {
		return m.TickStep{Arrival: id, Step: "induction", State: m.StepDone, On: m.DateOf(desk.Time)}
	}
	expect.Equal(t, desk.Done[0].(m.Batch).Commands, []m.Command{done(m.ID{1}), done(m.ID{2})})
}
