package arrivallist_test

import (
	"testing"

	"settle.example/settle/app/look"
	"settle.example/settle/app/screen/arrivallist"
	"settle.example/settle/app/screen/smallscheme"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

var everyoneExpected = ui.To(ui.PageArrivals).Set("show", "all")

// cohort is 4 people at 3 trusts. Dhruv has a bed, and a room has been requested for Chizoba.
type cohort struct {
	*smallscheme.Scheme
	ikhidie, dhruv, mercy core.ID
}

func newCohort(t *testing.T) cohort {
	t.Helper()
	s := smallscheme.New(t)
	add := func(name, org, site string, inDays core.Date) core.ID {
		record := flying(s, name, "BA 74", inDays)
		record.Facts.Org, record.Facts.Site = org, site
		return s.Do(s.Founder, record).Subjects[0]
	}
	c := cohort{s, add("Ikhidie", "RA2", "RA201", 4), add("Dhruv", "RTP", "RTP04", 12), add("Mercy", "RA2", "RA201", 44)}
	room := s.Room(s.Member("Pat Lane"))
	notices, err := s.Founder.Notices(t.Context(), s.Book(room, c.dhruv, 12))
	expect.NoError(t, err)
	s.Do(s.Founder, notices[len(notices)-1].Told(core.InstantOf(s.Now)))
	s.Request(room, add("Chizoba", "RXX", "RXX22", 60), 60)
	return c
}

func TestTheGridShowsWhoHasNoBed(t *testing.T) {
	c := newCohort(t)
	desk := c.Desk(c.Founder)
	uitest.Shot(t, desk, "arrivals", arrivallist.Open(desk, c.Founder.Store, everyoneExpected))
	for row, want := range []xwidget.Cell{
		{Tag: "No bed", Tone: look.Danger},
		{Text: "With Pat Lane", Secondary: "17 Jan to 14 Feb"}, // what is settled has no colour
		{Tag: "No bed", Tone: look.Danger},
		{Tag: "Requested", Tone: look.Warning},
	} {
		expect.Equal(t, grid(desk).Cells(row)[bedColumn], want, "row", row)
	}
	header := uitest.All[*xwidget.PageHeader](desk.Page())[0]
	expect.Equal(t, header.Subtitle, "4 people at all trusts. 1 needs a bed within 5 weeks, 1 later.")
}

func TestARowLeadsToItsArrivalAndToItsRoom(t *testing.T) {
	c := newCohort(t)
	for row, want := range map[int]ui.Route{
		0: ui.To(ui.PageFind).SetID("arrival", c.ikhidie).Set("arrive", "2027-01-09").Set("leave", "2027-02-06"),
		2: ui.To(ui.PageFind).SetID("arrival", c.mercy).Set("arrive", "2027-02-18").Set("leave", "2027-03-18").Set("near", "RA201"),
	} {
		desk := show(c.Scheme, c.Founder, everyoneExpected)
		grid(desk).OnActivated(1)
		grid(desk).Tick(row, false)
		uitest.Press(t, desk, "More")
		pressIn(desk.Sheets[0].Content, "Find a room")
		expect.Equal(t, desk.Routes, []ui.Route{ui.ToID(ui.PageArrival, c.dhruv), want})
	}
}

func TestALeadSeesTheirOwnOrganisationsArrivals(t *testing.T) {
	c := newCohort(t)
	lead := c.Join("Sam Hart", "RA2", core.RoleLead)
	expect.Equal(t, listed(show(c.Scheme, lead, everyoneExpected)), "Ikhidie Mercy")
}

func TestPastedRowsGoToTheImport(t *testing.T) {
	s := smallscheme.New(t)
	desk := s.Desk(s.Founder)
	screen := arrivallist.Open(desk, s.Founder.Store, everyoneExpected)
	desk.Put(screen)
	screen.(ui.Paster).Pasted("ref\tgiven_name\nA1\tAmara")
	uitest.Press(t, desk, "Import a file")
	importer := ui.To(ui.PageImport).Set("what", "arrivals")
	expect.Equal(t, desk.Routes, []ui.Route{importer.Set("from", "clipboard"), importer})
}
