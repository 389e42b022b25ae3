package matching

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/look"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/standing"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers/match"
)

// cohort proposes volunteers for everyone who needs one kind of help.
type cohort struct {
	*page
	choice   match.Choice
	fault    string          // why the fields cannot be used
	proposal *match.Proposal // nil while one is being worked out or sent
	lines    []match.Line    // in the grid
	aside    ui.Latest       // for a dialog or a sheet, so that only one opens

	help     *helpFields
	from, to *xwidget.DateField
	ask      *xwidget.Button
	leftOver *xwidget.Chip
	notes    *fyne.Container
	counting *fyne.Container // the progress of showRecruits
	grid     *xwidget.Grid
	card     fyne.CanvasObject
}

// Content implements [ui.Screen].
func (s *cohort) Content() fyne.CanvasObject {
	s.ask, s.notes = xwidget.NewButton(xwidget.Primary, "", s.confirm), xwidget.VBox(look.Space8)
	s.header = xwidget.NewPageHeader("Match a cohort", "Volunteers will not be contacted until you send the requests.",
		xwidget.NewButton(xwidget.Secondary, recruitTitle, s.showRecruits), s.ask)
	s.grid = xwidget.NewTwoLineGrid([]xwidget.Column[match.Line]{
		{Title: "Person", Flex: 3, Cell: whoCell},
		{Title: "First choice", Flex: 4.5, Cell: s.volunteerCell},
		{Title: "Reason", Flex: 8, HideBelow: 520, Cell: whyCell},
	}, xwidget.RowsOf(&s.lines))
	s.grid.OnActivated = func(row int) { s.open(s.lines[row]) }
	s.leftOver = xwidget.NewChip(look.IconFilter, "", func(bool) {
		s.showLines()
		s.grid.ScrollToTop()
	})
	s.card = xwidget.NewPlainCard(s.grid)
	s.counting = xwidget.VBox(0)
	s.counting.Hide()
	s.root = xwidget.NewTablePage(s.header, standing.VolunteerTabs(s.desk, "cohort"), s.body, s.counting, s.filters(), s.notes)
	if s.readFields(); s.route.Get("show") == "recruit" {
		s.showRecruits()
	}
	s.propose()
	return s.root
}

func whoCell(l match.Line) xwidget.Cell {
	when := l.When()
	if l.Kind == core.OfferPickup {
		when = core.LandingWords(l.Lands, "2 Jan 2006") + " " + l.Airport
	}
	return xwidget.Cell{Text: l.Name, Bold: true, Secondary: when}
}

func (s *cohort) volunteerCell(l match.Line) xwidget.Cell {
	if len(l.Volunteers) == 0 {
		return xwidget.TagCell(look.Danger, "Not matched")
	}
	reserves := "No reserve volunteers"
	if n := len(l.Volunteers) - 1; n > 0 {
		reserves = plural.Count(n, "reserve volunteer", "reserve volunteers")
	}
	if s.choice.Order[l.Arrival] != nil {
		reserves = dotted("Chosen by you", reserves)
	}
	cell := xwidget.Cell{Text: l.Volunteers[0].Name, Secondary: reserves}
	if l.Volunteers[0].Unapproved != "" {
		cell.Warning = notApproved
	}
	if l.Volunteers[0].Warned {
		cell.Warning = standing.WarningLabel
	}
	return cell
}

func whyCell(l match.Line) xwidget.Cell {
	if len(l.Volunteers) == 0 {
		return xwidget.Cell{Text: l.Why}
	}
	reasons := l.Volunteers[0].Reasons
	first := min(len(reasons), 2)
	if first < len(reasons) && len(dotted(reasons[:first+1]...)) <= 60 { // about what fits on a laptop
		first++
	}
	return xwidget.Cell{Text: dotted(reasons[:first]...), Secondary: dotted(l.Volunteers[0].Title, dotted(reasons[first:]...))}
}

func (s *cohort) propose() {
	s.proposal = nil
	s.ask.SetText("Request help")
	s.ask.Disable()
	s.leftOver.Hidden = true
	fill(s.notes)
	if s.fault != "" {
		fill(s.body, xwidget.VBox(0, xwidget.NewBanner(xwidget.BannerWarning, "", s.fault)))
		s.root.Refresh()
		return
	}
	s.remember(routeOf(s.choice))
	search(s, "Finding volunteers", s.body, &s.latest, match.ProposeUntil, func(p *match.Proposal, err error) {
		switch {
		case s.fault != "": // typed in the meantime
		case errors.Is(err, context.Canceled):
			fill(s.body, emptyCard("You stopped the search", "No requests were sent.", button("Match again", s.propose)))
		case err != nil:
			fill(s.body, xwidget.VBox(0, ui.Failure(err, s.propose)))
		default:
			s.show(p)
		}
		s.root.Refresh()
	})
}

// search runs a long query for the current choice, with its progress in box. After Cancel, show gets context.Canceled.
func search[A any](s *cohort, title string, box *fyne.Container, latest *ui.Latest,
	until func(context.Context, func(done float64)) func(command.View, match.Choice) (A, error), show func(A, error),
) {
	choice, work := s.choice, s.desk.Work()
	running, stop := context.WithCancel(context.Background())
	panel := xwidget.NewProgressPanel(title, stop)
	progress := func(done float64) { work.Deliver(func() { panel.SetProgress(int(100*done), 100) }) }
	fill(box, xwidget.VBox(0, panel))
	s.root.Refresh()
	ui.Load(work, latest, func(ctx context.Context) (A, error) {
		defer work.Deliver(panel.Finish)
		defer context.AfterFunc(ctx, stop)()
		return match.Read(running, s.data, until(running, progress), choice)
	}, func(answer A, err error) { show(answer, cmp.Or(running.Err(), err)) })
}

func (s *cohort) show(p *match.Proposal) {
	if s.fault != "" { // typed in the meantime
		return
	}
	for i, line := range p.Matched {
		if order := s.choice.Order[line.Arrival]; order != nil { // Propose adds reserves to a list of one
			p.Matched[i].Volunteers = slices.DeleteFunc(line.Volunteers, func(c match.Candidate) bool { return !slices.Contains(order, c.Offer) })
		}
	}
	s.proposal = p
	s.showLines()
	if len(s.lines) == 0 {
		why := "This list only shows people who asked for this type of help in their questionnaire. " +
			"To find a volunteer for anyone else, open their record on the Arrivals page."
		if kind := s.choice.Kind; kind == core.OfferPickup || kind == core.OfferBuddy {
			why = "This list does not include people who already have a volunteer or are waiting for one to answer. " +
				"Try other dates or another type of help."
		}
		fill(s.body, emptyCard("Nobody to match", why, button("View requests", s.goes(ui.VolunteerRequests()))))
		return
	}
	if len(p.Matched) > 0 {
		s.ask.SetText("Request help for " + people(len(p.Matched)))
		s.ask.Enable()
	}
	summary := p.Summary()
	if len(p.Recruit) > 0 {
		summary += " Volunteers most needed: " + p.Recruit[0].Who + "."
	}
	s.summarise(summary)
	fill(s.body, s.card)
}

func (s *cohort) showLines() {
	p := s.proposal
	if p == nil {
		return
	}
	s.leftOver.Text, s.leftOver.Hidden = fmt.Sprintf("Not matched (%d)", len(p.Unmatched)), len(p.Unmatched) == 0
	s.leftOver.SetOn(s.leftOver.On && !s.leftOver.Hidden)
	if s.lines = p.Unmatched; !s.leftOver.On {
		s.lines = slices.Concat(p.Matched, p.Unmatched)
	}
	s.lines = soonestFirst(s.lines, core.DateOf(s.desk.Now()))
	s.grid.Reload()
}

// soonestFirst orders people by their landing, whether or not they are matched. Those who have landed come last.
func soonestFirst(lines []match.Line, today core.Date) []match.Line {
	byLanding := slices.SortedStableFunc(slices.Values(lines), func(a, b match.Line) int { return cmp.Compare(a.Lands, b.Lands) })
	landed := max(0, slices.IndexFunc(byLanding, func(l match.Line) bool { return l.Lands.Date() >= today }))
	return slices.Concat(byLanding[landed:], byLanding[:landed])
}

func (s *cohort) summarise(words string, buttons ...fyne.CanvasObject) {
	row := append([]fyne.CanvasObject{xwidget.Grow(xwidget.NewText(xwidget.Strong, words))}, buttons...)
	fill(s.notes, xwidget.Row(look.Space8, row...))
}

// Reload leaves a proposal as it is, so that nobody sends one that they have not seen.
func (s *cohort) Reload(c core.Change) {
	switch {
	case s.proposal == nil:
	case len(s.proposal.Matched) == 0:
		read(s.page, match.Propose, s.choice, s.show)
	case c.Members() || slices.Contains(c.Kinds, core.AggregateOffer) || slices.Contains(c.Kinds, core.AggregateArrival):
		s.summarise(s.proposal.Summary()+" Some offers or arrivals have changed since these matches were suggested.", button("Match again", s.propose))
		s.root.Refresh()
	}
}

func (s *cohort) confirm() {
	p := s.proposal
	if p == nil { // the press itself ended an edit of a date
		return
	}
	body := "Settle will send a request to the first-choice volunteer for each person. " + howTurnsWork
	if len(p.Unmatched) > 0 {
		body += " No requests will be sent for the " + people(len(p.Unmatched)) + " who could not be matched."
	}
	body += unapprovedWords(p)
	title := "Request help for " + people(len(p.Matched)) + "?"
	standing.NotesBefore(s.desk, s.data, &s.aside, p.Ask(map[int]error{}), func(notes string) {
		if s.proposal == p {
			s.desk.Ask(ui.Question{Title: title, Body: body + notes, Verb: "Send requests", Keep: "Not yet"}, func() { s.send(p) })
		}
	})
}

// unapprovedWords counts reserves too, because Settle asks them automatically.
func unapprovedWords(p *match.Proposal) string {
	unapproved := map[core.ID]bool{}
	for _, l := range p.Matched {
		for _, c := range l.Volunteers {
			if c.Unapproved != "" {
				unapproved[c.Person] = true
			}
		}
	}
	if len(unapproved) == 0 {
		return ""
	}
	return "\n\n" + plural.Count(len(unapproved), "volunteer who may be asked is", "volunteers who may be asked are") +
		" not approved."
}

func (s *cohort) send(p *match.Proposal) {
	refusals := map[int]error{}
	s.proposal = nil
	s.ask.Disable()
	s.desk.Try(p.Ask(refusals), "", func(command.Receipt) {
		var refused []fyne.CanvasObject
		for i, line := range p.Matched {
			if err := refusals[i]; err != nil {
				refused = append(refused, titled(line.Name, core.Sentence(err)))
			}
		}
		if saved := len(p.Matched) - len(refused); saved > 0 {
			s.desk.Toast("You have requested help for "+people(saved)+".", nil)
		}
		if len(refused) == 0 {
			s.remember(s.route.Set("order", ""))
			if len(s.choice.Arrivals) > 0 {
				s.desk.Back() // to the selection
				return
			}
			s.desk.Go(ui.VolunteerRequests())
			return
		}
		s.propose()
		s.desk.Sheet(plural.Count(len(refused), "request was", "requests were")+" not sent", xwidget.Ruled(refused...))
	}, func(err error) {
		s.desk.Fail(err)
		s.show(p)
	})
}
