package arrivallist_test

import (
	"fmt"
	"path/filepath"
	"testing"

	"fyne.io/fyne/v2"
	"github.com/xuri/excelize/v2"

	"settle.example/settle/app/screen/arrivallist"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/rooms"
)

func setCell(s *smallscheme.Scheme, guest core.ID, heading, text string) {
	s.Do(s.Founder, arrivals.SetOwnColumns{Arrival: guest, Cells: guests.OwnColumns{{Heading: heading, Text: text}}})
}

// tracker is a running scheme on 13 January. Ada lives with Pat, and Bea is in a hotel. Cai has left a cousin's, Dev is
// coming to Ruth's and Eve has no bed.
type tracker struct {
	*smallscheme.Scheme
	ada, bea, dev, eve, withPat core.ID
}

func newTracker(t *testing.T) *tracker {
	t.Helper()
	s := smallscheme.New(t)
	w := &tracker{Scheme: s, ada: s.Guest("Ada", 1)}
	w.withPat = s.MoveIn(s.Room(s.Member("Pat Lane")), w.ada)
	stay := func(name string, landed int, nights core.Date, place guests.OtherPlace) core.ID {
		guest, from := s.Guest(name, landed), s.Today()+core.Date(landed)
		s.Do(s.Founder, arrivals.Arrange{Arrival: guest, Gap: core.GapBed, Nights: core.Range{From: from, To: from + nights}, Place: place})
		return guest
	}
	w.bea = stay("Bea", -3, 30, guests.OtherPlace{Address: "Mill Hotel, Guildford", Night: 79_50, Payer: core.PayerTrust})
	stay("Cai", -58, 28, guests.OtherPlace{Kind: guests.Family})
	w.dev, w.eve = s.Guest("Dev", 40), s.Guest("Eve", 9)
	s.Book(s.Room(s.Member("Ruth Bell")), w.dev, 40)
	return w
}

func (w *tracker) open(r ui.Route) *uitest.Desk { return show(w.Scheme, w.Founder, r) }

func (w *tracker) stayOf(row int) []xwidget.Cell {
	return grid(w.open(byName)).Cells(row)[bedColumn:pickupColumn]
}

func TestTheSheetSaysWhereEveryoneIsTonight(t *testing.T) {
	w := newTracker(t)
	expect.Equal(t, sortedNames(w.open(ui.To(ui.PageArrivals))), "Ada Bea Cai Dev Eve")
	expect.Equal(t, w.stayOf(0), []xwidget.Cell{{Text: "With Pat Lane"}, {Text: "3 Feb"}, {Text: "£110", Secondary: "a week"}})
	expect.Equal(t, w.stayOf(1), []xwidget.Cell{
		{Text: "Mill Hotel", Secondary: "Paid by the trust"}, {Text: "9 Feb"}, {Text: "£79.50", Secondary: "a night"},
	})
	expect.Equal(t, w.stayOf(2), []xwidget.Cell{{Text: "Left"}, {Text: "14 Dec", Secondary: "2026"}, {}})
	dev := w.stayOf(3)
	expect.Equal(t, []string{dev[0].Text, dev[0].Secondary, dev[1].Text, dev[2].Text}, []string{"From 22 Feb", "Ruth Bell", "22 Mar", "£110"})
	expect.Equal(t, w.stayOf(4)[0].Tag, "No bed")
}

func TestTheSheetFollowsAStayToItsEnd(t *testing.T) {
	w := newTracker(t)
	w.Do(w.Founder, bookings.CorrectBooking{Booking: w.withPat, Week: 90_00, From: w.Today() + 7, Agreed: true})
	expect.Equal(t, w.stayOf(0)[2].Text, "£110", "the new rent has not begun")
	w.Now = w.Now.AddDate(0, 0, 7)
	expect.Equal(t, w.stayOf(0)[2].Text, "£90")

	w.Now = w.Now.AddDate(0, 0, 14)
	expect.Equal(t, w.stayOf(0)[0], xwidget.Cell{Text: "With Pat Lane", Secondary: "Leaves today"})
	w.Now = w.Now.AddDate(0, 0, 1)
	expect.Equal(t, w.stayOf(0)[0], xwidget.Cell{Text: "With Pat Lane", Warning: "Have they left?"})
	w.Do(w.Founder, bookings.MarkLeft{Booking: w.withPat, On: w.Today() - 1})
	expect.Equal(t, w.stayOf(0), []xwidget.Cell{{Text: "Left"}, {Text: "3 Feb"}, {}})
}

func TestABedTonightStillWarnsOfAGap(t *testing.T) {
	s := smallscheme.New(t)
	hotel := guests.OtherPlace{Address: "Mill Hotel"}
	s.Do(s.Founder, arrivals.Arrange{Arrival: s.Guest("Ada", 0), Gap: core.GapBed, Nights: core.Range{To: s.Today() + 3}, Place: hotel})
	expect.Equal(t, grid(show(s, s.Founder, byName)).Cells(0)[bedColumn], xwidget.Cell{Text: "Mill Hotel", Warning: "Gap from 8 Jan"})
}

func TestTheSheetSortsByWhatItShows(t *testing.T) {
	w := newTracker(t)
	setCell(w.Scheme, w.eve, "Band", "10")
	setCell(w.Scheme, w.dev, "Band", "9")
	for order, want := range map[string][2]string{
		roster.ByTonight:           {"Eve Bea Ada Dev Cai", "Cai Dev Ada Bea Eve"},
		roster.ByUntil:             {"Cai Ada Bea Dev Eve", "Dev Bea Ada Cai Eve"},
		roster.ByRent:              {"Ada Dev Bea Cai Eve", "Bea Dev Ada Eve Cai"},
		roster.ByOwnColumn("Band"): {"Dev Eve Cai Ada Bea", "Eve Dev Bea Ada Cai"},
	} {
		sorted := byName.Set("sort", order)
		expect.Equal(t, [2]string{listed(w.open(sorted)), listed(w.open(sorted.SetFlag("down", true)))}, want, order)
	}
}

func TestACellOpensTheFormThatChangesIt(t *testing.T) {
	w := newTracker(t)
	page := func(guest core.ID) ui.Route { return ui.ToID(ui.PageArrival, guest) }
	for cell, want := range map[[2]int]ui.Route{
		{0, 0}:             page(w.ada),
		{0, landingColumn}: page(w.ada).Set("do", "date"),
		{0, bedColumn}:     ui.ChangeDates(w.withPat, core.Range{}),
		{0, untilColumn}:   ui.ToID(ui.PageBooking, w.withPat).Set("do", "until"),
		{0, rentColumn}:    ui.ToID(ui.PageBooking, w.withPat).Set("do", "rent"),
		{1, rentColumn}:    page(w.bea).Set("do", "stay"),
		{4, bedColumn}:     page(w.eve),
		{4, pickupColumn}:  page(w.eve).Set("do", "driver"),
		{4, buddyColumn}:   page(w.eve).Set("do", "buddy"),
		{4, packColumn}:    ui.ToID(ui.PagePack, w.eve),
	} {
		desk := w.open(byName)
		grid(desk).Open(cell[0], cell[1])
		expect.Equal(t, desk.Routes, []ui.Route{want}, cell)
	}
}

func TestAPastoralContactSeesNoRentAndOpensNoForm(t *testing.T) {
	w := newTracker(t)
	pia := w.Join("Pia Care", "RA2", core.RoleVolunteer)
	for _, guest := range []core.ID{w.ada, w.bea} {
		w.Do(w.Founder, arrivals.NameTeam{Arrival: guest, Role: core.TeamPastoral, Person: pia.Person})
		setCell(w.Scheme, guest, "Ward", "Juniper")
	}
	desk := show(w.Scheme, pia, ui.To(ui.PageArrivals))
	uitest.Wants(t, desk.Page(), "Ada Example", "Bea Example")
	uitest.Lacks(t, desk.Page(), "£", "Mill Hotel", "Juniper", "Your columns")
	grid(desk).Open(0, rentColumn)
	expect.Equal(t, desk.Routes[0].Get("do"), "")
}

func TestOwnColumnsAreChosenAndEdited(t *testing.T) {
	w := newTracker(t)
	uitest.Lacks(t, w.open(byName).Page(), "Your columns")
	for _, heading := range []string{"Ward", "Band", "Cohort", "Uniform"} {
		setCell(w.Scheme, w.ada, heading, "Her "+heading)
	}
	desk := w.open(byName)
	desk.Window().Resize(fyne.NewSize(1366-220, 768)) // beside a laptop's menu
	uitest.Keep(t, desk.Window(), "arrivals-sheet")
	own := func() []xwidget.Cell { cells := grid(desk).Cells(0); return cells[packColumn : len(cells)-3] }
	expect.Equal(t, own(), []xwidget.Cell{{Text: "Her Ward"}, {Text: "Her Band"}, {Text: "Her Cohort"}})

	choose := func(headings ...string) {
		uitest.Press(t, desk, "Your columns")
		uitest.All[*xwidget.CheckGroup](desk.LastDialog().Content)[0].SetValues(headings...)
		uitest.Answer(t, desk, "Show columns")
	}
	choose()
	expect.Len(t, own(), 0)
	uitest.Keep(t, desk.Window(), "arrivals-sheet-plain")
	choose("Uniform")
	expect.Equal(t, own(), []xwidget.Cell{{Text: "Her Uniform"}})

	grid(desk).Open(1, packColumn)
	expect.Equal(t, desk.LastDialog().Title, "Uniform for Bea Example")
	text := uitest.All[*xwidget.TextField](desk.LastDialog().Content)[0]
	text.SetText("QQ 12 34 56 C")
	uitest.Answer(t, desk, "Save")
	uitest.Wants(t, desk.LastDialog().Content, "Settle never keeps")
	text.SetText("Ordered")
	uitest.Answer(t, desk, "Save")

	later := w.Desk(w.Founder)
	later.Prefs = desk.Prefs
	later.Put(arrivallist.Open(later, w.Founder.Store, byName))
	expect.Equal(t, grid(later).Cells(1)[packColumn].Text, "Ordered", "the choice is remembered")
}

// firstExtra is the first column that only a spreadsheet has.
const firstExtra = 16

func spreadsheet(t *testing.T, desk *uitest.Desk, named bool) [][]string {
	t.Helper()
	desk.Pick = filepath.Join(t.TempDir(), "list.xlsx")
	uitest.Press(t, desk, "Save this list")
	uitest.All[*xwidget.CheckBox](desk.LastDialog().Content)[0].Checked = named
	uitest.Answer(t, desk, "Save for Excel")
	book, err := excelize.OpenFile(desk.Pick)
	expect.NoError(t, err)
	rows, err := book.GetRows(book.GetSheetName(0))
	expect.NoError(t, err)
	expect.NoError(t, book.Close())
	return rows
}

func TestASpreadsheetHasTheSheetsValues(t *testing.T) {
	w := newTracker(t)
	setCell(w.Scheme, w.bea, "Ward", "=1+1")
	for named, want := range map[bool][]string{
		false: {"Hotel", "9 February 2027", "£79.50", "a night, paid by the trust"},
		true:  {"Mill Hotel", "9 February 2027", "£79.50", "a night, paid by the trust", "=1+1"},
	} {
		rows := spreadsheet(t, w.open(byName), named)
		expect.Equal(t, rows[len(rows)-6][firstExtra:firstExtra+3], []string{"Tonight", "Until", "Rent"})
		expect.Equal(t, rows[len(rows)-4][firstExtra:], want)
	}
}

func TestASpreadsheetAgreesWithTheSheetAboutHelpers(t *testing.T) {
	s := smallscheme.New(t)
	s.Do(s.Founder, arrivals.EditPersonal{Arrival: s.Guest("Ada", -3), Edit: func(p *core.Personal) { p.MetBy, p.Buddy = "Karen", "Grace Obi" }})

	rows := spreadsheet(t, show(s, s.Founder, byName), false)
	headings, ada := rows[len(rows)-2], rows[len(rows)-1]
	expect.Equal(t, headings[6:8], []string{"Pickup", "Buddy"})
	expect.Equal(t, ada[6:8], []string{"Met", "Named"})
	expect.Lacks(t, fmt.Sprint(rows), "Karen")
	expect.Lacks(t, fmt.Sprint(rows), "Grace")

	rows = spreadsheet(t, show(s, s.Founder, byName), true)
	headings, ada = rows[len(rows)-2], rows[len(rows)-1]
	expect.Equal(t, headings[firstExtra+4:], []string{"Picked up by", "Buddy’s name"})
	expect.Equal(t, ada[firstExtra+4:], []string{"Karen", "Grace Obi"})
}

func TestASpreadsheetHasOwnColumnsThatAreNotShown(t *testing.T) {
	s := smallscheme.New(t)
	ada := s.Guest("Ada", 3)
	for _, heading := range []string{"Ward", "Band", "Cohort", "Uniform"} {
		setCell(s, ada, heading, "Her "+heading)
	}
	rows := spreadsheet(t, show(s, s.Founder, byName), true)
	expect.Equal(t, rows[len(rows)-1][firstExtra+4:], []string{"Her Ward", "Her Band", "Her Cohort", "Her Uniform"})
}

func TestTheCurrentCellFollowsItsGuest(t *testing.T) {
	w := newTracker(t)
	desk := w.Desk(w.Founder)
	page := arrivallist.Open(desk, w.Founder.Store, byName)
	desk.Put(page)
	sheet := grid(desk)
	sheet.Select(0)
	sheet.SelectColumn(untilColumn)

	w.Do(w.Founder, arrivals.EditPersonal{Arrival: w.ada, Edit: func(p *core.Personal) { p.Given = "Zoe" }})
	uitest.Return(page)
	expect.Equal(t, listed(desk), "Bea Cai Dev Eve Zoe")
	expect.Equal(t, [2]int{sheet.Current(), sheet.Column()}, [2]int{4, untilColumn})

	uitest.All[*xwidget.TextField](desk.Page())[0].OnChanged("Bea")
	expect.Equal(t, listed(desk), "Bea")
	expect.Equal(t, sheet.Current(), -1)
}

func TestASharedRentSaysSoFirst(t *testing.T) {
	s := smallscheme.New(t)
	room := s.Room(s.Member("Jean Baker"), func(c *rooms.ListRoom) { c.Facts.Guests, c.Facts.Bed = 2, core.BedDouble })
	couple := []core.ID{s.Guest("Liza", 1), s.Guest("Paolo", 1)}
	nights := core.Range{From: s.Today() + 1, To: s.Today() + 29}
	stay := s.Do(s.Founder, bookings.RequestBooking{Room: room, Arrivals: couple, Dates: nights}).Began[0]
	s.Do(s.Founder, bookings.AcceptBooking{Booking: stay, Via: core.ViaPhone})
	s.Do(s.Founder, bookings.ConfirmBooking{Booking: stay})
	expect.Equal(t, grid(show(s, s.Founder, byName)).Cells(0)[rentColumn], xwidget.Cell{Text: "£110", Secondary: "shared, a week"})
}

func TestTheSearchSaysThatItLooksInOwnColumns(t *testing.T) {
	w := newTracker(t)
	search := func(desk *uitest.Desk) *xwidget.TextField { return uitest.All[*xwidget.TextField](desk.Page())[0] }
	expect.Equal(t, search(w.open(byName)).Placeholder, "Name, flight or manager")

	setCell(w.Scheme, w.bea, "Ward", "Juniper")
	desk := w.open(byName)
	expect.Equal(t, search(desk).Placeholder, "Name or your columns")
	search(desk).OnChanged("Juniper")
	expect.Equal(t, listed(desk), "Bea")
}
