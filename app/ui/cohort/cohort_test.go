package cohort_test

import (
	"context"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	page "settle.example/settle/app/ui/cohort"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/cohort"
)

// fake has two people for the same nights, and rooms 1.1 and 8.9 km from their work.
type fake []m.CallRow

func (f fake) Calls(context.Context) ([]m.CallRow, error) { return f, nil }

func (fake) Market(context.Context) (*cohort.Market, error) {
	market, stay := &cohort.Market{}, m.Range{From: m.NewDate(2027, 3, 1), To: m.NewDate(2027, 3, 29)}
	for i, name := range []string{"Anu", "Ben"} {
		id := m.ID{byte(1 + i)}
		market.People = append(market.People, cohort.Person{
			ArrivalRow: m.ArrivalRow{Arrival: id, Name: name, Site: "H", Nights: 28}, Stay: stay, Missing: []m.Range{stay}, Work: assets.Place{Code: "H"}, Mine: true,
		})
		room := &m.Room{ID: id, Week: m.Pence(9000 + 1200*i), Facts: m.RoomFacts{Cell: m.Cell{Lat: int32(1 + 7*i)}}}
		market.Rooms = append(market.Rooms, cohort.Room{Room: room, Title: []string{"Attic", "Barn"}[i], Free: []m.Range{stay}})
	}
	return market, nil
}

func sheet(d *uitest.Desk) fyne.CanvasObject { return d.Sheets[len(d.Sheets)-1].Content }

func pressInSheet(d *uitest.Desk, text string) {
	uitest.Find(sheet(d), func(b *xwidget.Button) bool { return b.Text == text }).Tapped(&fyne.PointEvent{})
}

func TestWidenChooseComeBackAndAsk(t *testing.T) {
	d := uitest.New(t)
	d.SayYes = true
	d.Put(page.New(d, fake{}, ui.To(ui.PageCohort).Set("within", "5")))
	uitest.Wants(t, d.Page(), "1 without a bed", "Someone else needs the only available room")
	uitest.Press(t, d, "View suggestions")
	uitest.Wants(t, sheet(d), "Search within 6 miles", "1 more person would have a bed")
	pressInSheet(d, "Apply change")
	uitest.All[*xwidget.Grid](d.Page())[0].OnActivated(1)
	uitest.Wants(t, sheet(d), "Anu would move to another room (about 5 miles further away, £12.00 a week more)")
	pressInSheet(d, "Choose room")

	d.Put(page.New(d, fake{}, ui.To(ui.PageCohort)))
	uitest.Wants(t, d.Page(), "Pinned by you")
	expect.Len(t, d.Done, 0)
	uitest.Press(t, d, "Ask 2 hosts")
	expect.Equal(t, d.Done[0].(m.Batch).Commands[1].(m.CallHosts).Rooms, []m.ID{{1}})
}

func TestAWrongDateTakesTheProposalAway(t *testing.T) {
	d := uitest.New(t)
	d.Put(page.New(d, fake{}, ui.To(ui.PageCohort)))
	days := uitest.All[*xwidget.DateField](d.Page())
	for _, c := range [][3]string{{"", "31/4/2027", "Arriving before:"}, {"1/5/2027", "1/3/2027", "after 1 May 2027"}, {"", "", "2 matched to a bed"}} {
		for i, day := range days {
			day.SetText(c[i])
			day.OnBlur()
		}
		uitest.Wants(t, d.Page(), c[2])
		ask := uitest.Find(d.Page(), func(b *xwidget.Button) bool { return b.Kind == xwidget.Primary })
		expect.Equal(t, ask.Disabled(), c[1] != "")
	}
}

// slowMarket lets the user act while the market is being read.
type slowMarket struct {
	fake
	meanwhile func()
}

func (s *slowMarket) Market(ctx context.Context) (*cohort.Market, error) {
	if act := s.meanwhile; act != nil {
		s.meanwhile = nil
		act()
	}
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	return s.fake.Market(ctx)
}

func TestStoppingDoesNotWaitForTheMarket(t *testing.T) {
	d, data := uitest.New(t), &slowMarket{}
	d.Put(page.New(d, data, ui.To(ui.PageCohort).Set("within", "5")))
	uitest.Press(t, d, "View suggestions")
	data.meanwhile = func() { uitest.Press(t, d, "Stop and use results so far") }
	pressInSheet(d, "Apply change")
	uitest.Wants(t, d.Page(), "You stopped the search")
	uitest.Press(t, d, "Search again")
	uitest.Wants(t, d.Page(), "2 matched to a bed")
}
