package findbeds_test

import (
	"cmp"
	"context"
	"fmt"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/screen/findbeds"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/caution"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
)

// market has two people for the same nights, and rooms about 1 and 5 miles from their work.
type market struct {
	*smallscheme.Scheme
	people      map[string]core.ID
	attic, barn core.ID
}

func newMarket(t *testing.T) market {
	t.Helper()
	s := smallscheme.New(t)
	person := func(name string) core.ID {
		facts := core.ArrivalFacts{Site: "RA201", Group: "nurse", At: core.LandingOn(core.NewDate(2027, 3, 1)), Airport: "LHR", Nights: 28}
		return s.Do(s.Founder, arrivals.RecordArrival{Facts: facts, Personal: core.Personal{Given: name}}).Subjects[0]
	}
	room := func(title, host string, north int32, week core.Pence) core.ID {
		return s.Room(s.Member(host), func(c *rooms.ListRoom) {
			c.Words.Title, c.Week = title, week
			c.Facts.Cell.Lat += north
		})
	}
	people := map[string]core.ID{"Anu": person("Anu"), "Ben": person("Ben")}
	return market{s, people, room("Attic", "Pat Lane", 0, 9000), room("Barn", "Ruth Bell", 7, 10200)}
}

// desk is the founder's window, on which nothing may fail.
func (s market) desk() *uitest.Desk {
	d := s.Desk(s.Founder)
	s.T.Cleanup(func() { expect.Len(s.T, d.Failed, 0) })
	return d
}

// requested returns the rooms that have been requested for someone.
func (s market) requested(guest core.ID) (rooms []core.ID) {
	for _, b := range s.Arrival(guest).Bookings {
		rooms = append(rooms, b.Room)
	}
	return rooms
}

func sheet(d *uitest.Desk) fyne.CanvasObject { return d.Sheets[len(d.Sheets)-1].Content }

func pressInSheet(d *uitest.Desk, text string) {
	uitest.Find(sheet(d), func(b *xwidget.Button) bool { return b.Text == text }).Tapped(&fyne.PointEvent{})
}

func TestWidenChooseComeBackAndAsk(t *testing.T) {
	s := newMarket(t)
	d := s.desk()
	d.SayYes = true
	d.Put(findbeds.New(d, s.Founder.Store, ui.To(ui.PageCohort).Set("within", "5")))
	uitest.Wants(t, d.Page(), "1 without a bed", "Someone else needs the only available room")
	uitest.Press(t, d, "View suggestions")
	uitest.Wants(t, sheet(d), "Search within 6 miles", "1 more person would have a bed")
	pressInSheet(d, "Apply change")
	grid, barnRow := uitest.All[*xwidget.Grid](d.Page())[0], 0
	if grid.Cells(0)[1].Text != "Barn" { // their needs are the same, so either may have it
		barnRow = 1
	}
	inBarn := grid.Cells(barnRow)[0].Text
	inAttic := grid.Cells(1 - barnRow)[0].Text
	grid.OnActivated(barnRow)
	uitest.Wants(t, sheet(d), inAttic+" would move to another room (about 4 miles further away, £12.00 a week more)")
	pressInSheet(d, "Choose room")

	d.Put(findbeds.New(d, s.Founder.Store, ui.To(ui.PageCohort)))
	uitest.Wants(t, d.Page(), "Pinned by you")
	expect.Len(t, d.Done, 0)
	uitest.Press(t, d, "Ask 2 hosts")
	expect.Equal(t, s.requested(s.people[inBarn]), []core.ID{s.attic})
	expect.Equal(t, s.requested(s.people[inAttic]), []core.ID{s.barn})
}

func TestAWrongDateTakesTheProposalAway(t *testing.T) {
	s := newMarket(t)
	d := s.desk()
	d.Put(findbeds.New(d, s.Founder.Store, ui.To(ui.PageCohort)))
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
	*sqlite.Store
	meanwhile func()
}

func (s *slowMarket) Market(ctx context.Context) (*cohort.Market, error) {
	if act := s.meanwhile; act != nil {
		s.meanwhile = nil
		act()
	}
	return s.Store.Market(ctx)
}

func TestStoppingDoesNotWaitForTheMarket(t *testing.T) {
	s := newMarket(t)
	d, data := s.desk(), &slowMarket{Store: s.Founder.Store}
	d.Put(findbeds.New(d, data, ui.To(ui.PageCohort).Set("within", "5")))
	uitest.Press(t, d, "View suggestions")
	data.meanwhile = func() { uitest.Press(t, d, "Stop and use results so far") }
	pressInSheet(d, "Apply change")
	uitest.Wants(t, d.Page(), "You stopped the search")
	uitest.Press(t, d, "Search again")
	uitest.Wants(t, d.Page(), "2 matched to a bed")
}

func TestANoteIsOnlyMarkedIfItMayRuleOutTheRoom(t *testing.T) {
	for note, mark := range map[string]string{
		"Allergic to cats":                   "Check about pets",
		"Has asthma":                         "Check about pets",
		"Allergic to peanuts":                "Check their note",
		"Uses a wheelchair":                  "Check their note",
		"Cannot climb steps":                 "Check their note",
		"Coming with her baby":               "Check their note",
		"Wife to follow in May, has a dog":   "Check about pets",
		"Wife to follow, but baby is coming": "Check their note",
		"Wife to follow in May":              "",
		"Now renting in Woking":              "",
	} {
		s := smallscheme.New(t)
		room := s.Room(s.Member("Pat Lane"), func(c *rooms.ListRoom) { c.Words.Pets = "A cat" })
		guest := s.GuestWithNote("Anu", 30, note)
		d := s.Desk(s.Founder)
		d.Put(findbeds.New(d, s.Founder.Store, ui.To(ui.PageCohort)))
		cells := uitest.All[*xwidget.Grid](d.Page())[0].Cells(0)
		expect.Equal(t, cells[1].Warning, cmp.Or(mark, "Host not approved"), note)

		nights := core.Range{From: s.Today() + 30, To: s.Today() + 58}
		cautions := caution.Load(t.Context(), s.Founder.Store, bookings.RequestBooking{Room: room, Arrivals: []core.ID{guest}, Dates: nights})
		shown := cautions.Warnings().Sentences(caution.Read)
		if mark == "" {
			expect.Lacks(t, fmt.Sprint(shown), note)
			shown = cautions.Notes()
		}
		expect.Contains(t, fmt.Sprint(shown), note)
	}
}
