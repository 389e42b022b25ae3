// Package findbeds is the "Find beds" page, on which a lead places many arrivals at once.
package findbeds

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/bookings/phonecall"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/signup"
)

// Data is what the page reads.
type Data interface {
	signup.AppealSource
	Market(ctx context.Context) (*cohort.Market, error)
	Calls(ctx context.Context) ([]bookings.CallRow, error)
}

// page is the frame around the proposal.
type page struct {
	desk   ui.Desk
	data   Data
	header *xwidget.PageHeader
	grid   *xwidget.Grid
	body   *fyne.Container
	card   fyne.CanvasObject
	latest ui.Latest

	closeSheet func()
}

type screen struct {
	page
	choice   cohort.Choice
	proposal *cohort.Proposal // nil while one is being worked out
	lines    []*cohort.Line   // those without a bed first
	notes    *fyne.Container
	ask      *xwidget.Button
	aside    ui.Latest
	from, to *xwidget.DateField
	fault    string // why the fields above cannot be used
	miles    *xwidget.NumberField
	rent     *xwidget.MoneyField
	onMap    bool
	mapped   string // the code of the workplace on the map
}

var (
	_ ui.Reloader = (*screen)(nil)
	_ ui.Helper   = (*screen)(nil)
)

// New makes the page for a route. A route without choices continues with those last made on this computer.
func New(desk ui.Desk, data Data, r ui.Route) ui.Screen {
	onMap, selected := r.Get("show") == "map", r.People()
	if r = r.Set("show", ""); r.WithPeople(nil).With == "" {
		r.With = desk.Setting(ui.SettingCohort)
		if len(selected) > 0 { // earlier filters must not leave any of them out
			r = r.Set("from", "").Set("to", "").Set("org", "").Set("group", "").Set("counted", "").WithPeople(selected)
		}
	}
	return &screen{page: page{desk: desk, data: data}, choice: choiceOf(r), onMap: onMap}
}

func (p *page) layOut(above ...fyne.CanvasObject) fyne.CanvasObject {
	p.body, p.card = xwidget.Stack(xwidget.NewCard(xwidget.NewText(xwidget.Muted, "Loading…"))), xwidget.NewPlainCard(p.grid)
	return xwidget.NewTablePage(p.header, standing.ArrivalTabs(p.desk, "cohort"), p.body, above...)
}

func (p *page) failed(err error, again func()) {
	fill(p.body, xwidget.VBox(0, xwidget.NewBanner(xwidget.BannerError, "", core.Sentence(err), button("Try again", again))))
}

func fill(c *fyne.Container, objects ...fyne.CanvasObject) {
	c.Objects, c.Hidden = objects, len(objects) == 0
	c.Refresh()
}

func button(text string, tapped func()) *xwidget.Button {
	return ui.CompactButton(xwidget.Secondary, text, tapped)
}

func nights(r core.Range) string {
	return r.From.Short() + ", " + plural.Count(r.Nights(), "night", "nights")
}

// Content builds the page and begins to place.
func (s *screen) Content() fyne.CanvasObject {
	s.ask = xwidget.NewButton(xwidget.Primary, "Send requests to hosts", s.askHosts)
	s.header = xwidget.NewPageHeader("Find beds", nothingSent, xwidget.NewButton(xwidget.Secondary, "View requests", s.seeAnswers), s.ask)
	s.grid = xwidget.NewTwoLineGrid([]xwidget.Column[*cohort.Line]{
		{Title: "Name", Flex: 4, Cell: whoCell},
		{Title: "Room", Flex: 6, Cell: roomCell},
		{Title: "Travel to work", Flex: 4, HideBelow: 700, Cell: journeyCell},
		{Title: "Reason", Flex: 10, HideBelow: 520, Text: func(l *cohort.Line) string { return strings.TrimSuffix(l.Why, ".") }},
	}, xwidget.RowsOf(&s.lines))
	s.grid.OnActivated = func(row int) { s.open(s.lines[row]) }
	s.notes = xwidget.VBox(look.Space8)
	content := s.layOut(s.filters(), s.notes)
	s.place()
	return content
}

func whoCell(l *cohort.Line) xwidget.Cell {
	all := slices.Clone(l.Without)
	for _, s := range l.Stays {
		all = append(all, s.Nights)
	}
	span := all[0]
	for _, r := range all {
		span = core.Range{From: min(span.From, r.From), To: max(span.To, r.To)}
	}
	return xwidget.Cell{Text: l.Name(), Bold: true, Secondary: nights(span)}
}

const hostNotApproved = "Host not approved"

const nothingSent = "Nothing is sent to hosts until you send the requests."

// straightLine is empty if someone has stated the minutes.
func straightLine(s cohort.Stay) string {
	if s.Commute.By != "" || s.Distance() == "" {
		return ""
	}
	return s.Room.Facts.Outcode + " is " + s.Distance()
}

func journey(s cohort.Stay) string {
	return strings.TrimSuffix(s.Commute.Label()+", "+straightLine(s), ", ")
}

// journeyCell shows the hardest journey of a stay that is split between rooms.
func journeyCell(l *cohort.Line) xwidget.Cell {
	if len(l.Stays) == 0 {
		return xwidget.Cell{}
	}
	s := slices.MaxFunc(l.Stays, func(a, b cohort.Stay) int {
		return cmp.Compare(a.Commute.Effort(a.DistanceKM), b.Commute.Effort(b.DistanceKM))
	})
	if s.Commute.IsLong() {
		return xwidget.TagCell(look.Warning, s.Commute.Label())
	}
	return xwidget.Cell{Text: s.Commute.Label(), Secondary: straightLine(s)}
}

// gravestWarning is the one mark that a row has room for. The page's heading also counts unapproved hosts.
func gravestWarning(stays []cohort.Stay) string {
	var incident, approval, availability string
	var notes rooms.Findings
	for _, s := range stays {
		notes |= s.Notes
		if s.Room.Warning != "" {
			incident = standing.WarningLabel
		}
		if s.Room.Unapproved != "" {
			approval = hostNotApproved
		}
		if s.Room.Household.Availability != "" {
			availability = standing.FitLabel(rooms.SometimesFree)
		}
	}
	return cmp.Or(incident, standing.FitLabel(notes), approval, availability)
}

func roomCell(l *cohort.Line) xwidget.Cell {
	if len(l.Stays) == 0 {
		return xwidget.TagCell(look.Danger, "No bed")
	}
	var outcodes, terms []string
	warning := gravestWarning(l.Stays)
	for _, s := range l.Stays {
		outcodes = append(outcodes, s.Room.Facts.Outcode)
		terms = append(terms, s.Room.Week.Week())
	}
	if first := l.Stays[0]; len(l.Stays) == 1 {
		if rooms.RoomWithOutcode(first.Room.Title, outcodes[0]) != first.Room.Title {
			terms[0] = outcodes[0] + ", " + terms[0]
		}
		return xwidget.Cell{Text: first.Room.Title, Warning: warning, Secondary: terms[0]}
	}
	last := l.Stays[len(l.Stays)-1].Nights.From.Time().Format("2 Jan")
	return xwidget.Cell{Text: strings.Join(outcodes, ", then ") + " on " + last, Warning: warning, Secondary: strings.Join(terms, " · ")}
}

// place works out a proposal for the choice. Stop keeps the best so far.
func (s *screen) place() {
	s.proposal = nil
	s.ask.Disable()
	s.header.SetTitle(s.header.Title, nothingSent)
	fill(s.notes)
	if s.fault != "" {
		s.ask.SetText("Send requests to hosts")
		fill(s.body, xwidget.VBox(0, xwidget.NewBanner(xwidget.BannerError, "", s.fault)))
		return
	}
	choice := s.choice
	search, stop := context.WithCancel(context.Background())
	panel := xwidget.NewProgressPanel("Finding the most suitable rooms for everyone", nil)
	var halt *xwidget.Button
	halt = button("Stop and use results so far", func() {
		stop()
		halt.SetText("Stopping…")
	})
	fill(s.body, xwidget.VBox(look.Space8, panel, xwidget.Flow(0, halt)))
	ui.Load(s.desk.Work(), &s.latest, func(ctx context.Context) (*cohort.Proposal, error) {
		defer s.desk.Work().Deliver(panel.Finish)
		defer context.AfterFunc(ctx, stop)()
		m, err := s.data.Market(search)
		if err != nil {
			return nil, err
		}
		return m.Propose(search, choice, func(done float64) { s.desk.Work().Deliver(func() { panel.SetProgress(int(100*done), 100) }) }), nil
	}, func(p *cohort.Proposal, err error) {
		switch {
		case s.fault != "": // typed during the search
		case err != nil && search.Err() != nil:
			fill(s.body, xwidget.NewCard(xwidget.NewEmptyState(look.IconBed, "You stopped the search",
				"Settle had not found any rooms yet.", button("Search again", s.place))))
		case err != nil:
			s.failed(err, s.place)
		default:
			s.show(p)
		}
	})
}

func (s *screen) show(p *cohort.Proposal) {
	s.proposal, s.lines = p, nil
	for i := range p.Lines {
		s.lines = append(s.lines, &p.Lines[i])
	}
	slices.SortStableFunc(s.lines, func(a, b *cohort.Line) int { return min(len(b.Without), 1) - min(len(a.Without), 1) })
	s.choice.Pins = append(s.pinsBut(func(id core.ID) bool { return p.LineOf(id) != nil }), p.Pins()...)
	s.remember()
	s.ask.SetText("Send requests to hosts")
	if n := countHosts(p); n > 0 {
		s.ask.SetText("Ask " + plural.Count(n, "host", "hosts"))
		s.ask.Enable()
	}
	if len(phonecall.OwnRoomsAmong(p)) > 0 {
		s.ask.SetText("Book or request rooms")
	}
	s.grid.Reload()
	if len(p.Lines) == 0 {
		fill(s.body, xwidget.NewCard(xwidget.NewEmptyState(look.IconBed, "Nobody needs a room",
			"Everyone who matches your filters already has a bed or a request in progress. "+
				"Change the dates, or import more arrivals.",
			button("Import a file", func() { s.desk.Go(ui.To(ui.PageImport).Set("what", "arrivals")) }))))
		return
	}
	s.showLines()
	s.showNotes(p.Unmet...)
}

// unapproved counts the proposed rooms whose hosts are not approved, in a sentence. It is empty if there are none.
func unapproved(p *cohort.Proposal) string {
	rooms := map[core.ID]bool{}
	for _, l := range p.Lines {
		for _, stay := range l.Stays {
			if stay.Room.Unapproved != "" {
				rooms[stay.Room.ID] = true
			}
		}
	}
	if len(rooms) == 0 {
		return ""
	}
	return plural.Count(len(rooms), "room has a host who is", "rooms have hosts who are") + " not approved."
}

func (s *screen) showNotes(warnings ...string) {
	counts, averages, _ := strings.Cut(s.proposal.Summary(), ". ")   // one line has no room for both
	averages = strings.TrimSuffix(averages, " "+rooms.DistanceBasis) // which is in the help
	s.header.SetTitle(s.header.Title, cmp.Or(unapproved(s.proposal), averages, nothingSent))
	row := xwidget.Row(look.Space8, xwidget.Grow(xwidget.NewText(xwidget.Strong, strings.TrimSuffix(counts, ".")+".")))
	if _, _, without := s.proposal.Counts(); without > 0 {
		row.Add(button("View suggestions", s.wouldHelp))
	}
	if len(s.choice.Pins)+len(s.choice.Together)+len(s.choice.Near) > 0 {
		row.Add(button("Clear my choices", func() {
			before := s.choice
			s.choice.Pins, s.choice.Together, s.choice.Near = nil, nil, nil
			s.place()
			s.desk.Toast("Your choices have been cleared, including pinned rooms and who shares a room.", func() {
				s.choice.Pins, s.choice.Together, s.choice.Near = before.Pins, before.Together, before.Near
				s.place()
			})
		}))
	}
	row.Add(s.mapButton())
	if len(warnings) == 0 {
		fill(s.notes, row)
		return
	}
	fill(s.notes, xwidget.NewBanner(xwidget.BannerWarning, "", strings.Join(warnings, " "), button("Update proposal", s.place)), row)
}

// Reload leaves a proposal as it is, so that nobody sends one that they have not seen.
func (s *screen) Reload(c core.Change) {
	switch {
	case s.proposal == nil:
	case len(s.lines) == 0:
		s.place()
	case c.Members() || slices.Contains(c.Kinds, core.AggregateRoom) || slices.Contains(c.Kinds, core.AggregateArrival):
		s.showNotes("Some rooms or arrivals have changed since this proposal was made. " +
			"Settle will check each request again when you send it.")
	}
}

func (s *screen) seeAnswers() { s.desk.Go(ui.HostsAnswers()) }

// Help implements [ui.Helper].
func (*page) Help() []ui.HelpSection {
	return []ui.HelpSection{
		{Heading: "The proposal", Body: "Settle finds beds for as many people as possible, then keeps rents and distances " +
			"as low as it can. When comparing rooms, it treats each mile from work as an extra £6.44 a week in rent. " +
			"If someone has recorded the travel time, that counts instead. " + rooms.DistanceBasis + " " +
			"A stay is only split between rooms if the person would otherwise have no bed. " +
			"If a type of room is in short supply, Settle saves it for later arrivals who need it."},
		{Heading: "Changing the proposal", Body: "Select a row, or press Enter, to see other rooms for that person. " +
			"You will also see how each choice would affect other people. " +
			"The room you choose is pinned, so it will not change when Settle finds rooms for everyone else. " +
			"Pinned rooms are saved on this computer until you send the requests."},
		{Heading: "What “Ask the host first” means", Body: "The listing does not say whether the room has something the " +
			"guest needs, such as step-free access. The request asks the host to accept only if the room is suitable."},
		{Heading: "Reserve rooms", Body: "Each request has up to 2 reserve rooms, in case the first room is not available. " +
			"A host has 2 working days to answer, or 1 working day if the guest is arriving soon. " +
			"After that, the next host is also asked, but the first host can still accept. " +
			"If this computer is switched off, another lead’s computer at your trust asks the next host 12 hours later."},
		{Heading: "Hosts’ answers", Body: "You have up to 3 working days to confirm after a host accepts. " +
			"Select “View requests” to confirm several bookings at once. " +
			"You will see a task on the Home page if someone else takes a room or no reserve rooms are left."},
	}
}
