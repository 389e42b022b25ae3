package arrivallist

import (
	"cmp"
	"context"
	"maps"
	"math"
	"slices"
	"strings"

	"settle.example/settle/app/savefile"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/arrivals/roster"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/report"
)

// A saved list starts with the columns that it has always had for its period, because people's spreadsheets refer to them.
// All of them together would not fit across a PDF.
var (
	dueHeadings = []string{
		"Name", "Landing date", "Time", "Airport", "Flight", "Bed", "Pickup", "Buddy", "Pastoral", "Pack", "Notes",
		"Lead", "Manager", "First working day", "Trust", "Job",
	}
	everyoneHeadings = []string{
		"Name", "Landing date", "Time", "Airport", "Staff group", "Trust", "Workplace", "Nights", "Bed", "Pickup", "Travel",
		"Lead", "Manager", "First working day", "Buddy", "Job",
	}
)

func (s *screen) captureAll() forms.ListReader { return s.capture(nil) }

func (s *screen) captureTicked() (int, forms.ListReader) {
	return len(s.selected()), s.capture(maps.Clone(s.ticked))
}

// capture reads everyone who is listed, or only some of them.
func (s *screen) capture(only map[core.ID]bool) forms.ListReader {
	saved, f := &screen{desk: s.desk, route: s.route}, s.filter()
	f.First, f.Private = math.MaxInt, true
	own := s.own.all
	headings, filters := dueHeadings, s.filterLabels()
	if s.route.Get("show") == "all" || s.list.OtherDates {
		headings = everyoneHeadings
	}
	if only != nil {
		filters = append(filters, "Selected people only")
	}
	isNarrowed := only != nil || f.Org != "" || !f.Lead.IsZero() || f.Text != "" || f.WithoutBed
	hasAllDates := slices.Contains([]string{expectedAndStaying, everyone, everyoneExpected}, periodOf(s.route))
	return func(ctx context.Context) (_ savefile.List, err error) {
		list := savefile.List{Filters: filters, Headings: headings, Partial: isNarrowed || !hasAllDates}
		list.Extra.Headings = stayHeadings
		list.PrivateExtra.Headings = slices.Concat(stayHeadings, own, helperHeadings)
		if saved.list, err = s.data.Roster(ctx, f); err != nil {
			return list, err
		}
		saved.travel = newWaitingChecker(ctx, s.desk, s.data)
		teams, err := s.data.Starters(ctx, roster.IDs(saved.list.People))
		for _, p := range saved.checked() {
			if only != nil && !only[p.Arrival] {
				continue
			}
			cells, row := saved.savedCells(p, teams[p.Arrival]), make([]report.Cell, len(headings))
			for i, heading := range headings {
				row[i] = cells[heading]
			}
			list.Rows = append(list.Rows, row)
			list.Extra.Rows = append(list.Extra.Rows, stayCells(p, roster.Stay.KindOfPlace))
			private := slices.Concat(stayCells(p, roster.Stay.Name), ownCells(p, own), saved.helperCells(p))
			list.PrivateExtra.Rows = append(list.PrivateExtra.Rows, private)
			list.Landings = s.appendLanding(list.Landings, p)
			if !p.Closed {
				list.Starters = append(list.Starters, savefile.Starter{
					Starter: teams[p.Arrival], Name: p.Name, Job: cells["Job"].String(), Trust: cells["Trust"].String(),
				})
			}
		}
		return list, cmp.Or(err, saved.travel.failed)
	}
}

// appendLanding leaves out anyone who is not flying in, today or later.
func (s *screen) appendLanding(all []savefile.Landing, p *roster.Person) []savefile.Landing {
	if p.InUK || p.Closed || p.Lands.Date() < core.DateOf(s.desk.Now()) {
		return all
	}
	return append(all, savefile.Landing{Arrival: p.Arrival, Name: p.Name, Where: strings.TrimSpace(p.Airport + " " + p.Flight), At: p.Lands})
}

// savedCells returns a row by its headings.
func (s *screen) savedCells(p *roster.Person, starter arrivals.Starter) map[string]report.Cell {
	ref, team := s.desk.Reference(), savefile.StarterCells(starter)
	cells := map[string]report.Cell{
		"Name":              report.Text(p.Name),
		"Landing date":      savefile.DayCell(p.Lands.Date()),
		"Time":              savefile.LandingTimeCell(p.Lands),
		"Airport":           report.Text(p.Airport),
		"Flight":            report.Text(p.Flight),
		"Staff group":       report.Text(ref.StaffGroupLabel(p.StaffGroup)),
		"Trust":             report.Text(s.trustName(p.Org)),
		"Workplace":         report.Text(ref.SiteName(p.Site)),
		"Travel":            report.Text(s.travelWords(p)),
		"Lead":              team[0],
		"Manager":           team[1],
		"First working day": team[2],
	}
	cells["Job"] = report.Text(ref.StaffGroupLabel(core.PlainGroup(p.StaffGroup))) // a manager need not know of a refugee
	if p.InUK {
		cells["Time"], cells["Airport"] = report.Text(""), report.Text(arrivals.InUKLabel)
	}
	if p.Nights > 0 {
		cells["Nights"] = report.Int(int64(p.Nights))
	}
	for _, n := range needs {
		_, need := s.helper(p, n.want)
		cells[n.title] = report.Text(forms.CellWords(statusCell(n.want, need)))
	}
	withoutNotes := *p
	withoutNotes.Private = roster.Private{}
	cells["Notes"] = report.Text(forms.CellWords(s.notesCell(&withoutNotes, p.Lacks, s.travel.known[p.Arrival].Note)))
	return cells
}

func (s *screen) filterLabels() []string {
	period := s.period
	if s.list.OtherDates {
		period = nil
	}
	labels := append(forms.FilterWords(s.route.Get("text"), period, s.trust), s.lead.words()...)
	for _, c := range chips {
		if s.route.Get(c.key) == "yes" {
			labels = append(labels, c.label)
		}
	}
	hasNote := func(p *roster.Person) bool { return len(p.Private.Notes) > 0 }
	if len(s.openNotes) > 0 || slices.ContainsFunc(s.shown, hasNote) { // erasing could not reach them in a file
		labels = append(labels, "Typed notes and reminders are not included")
	}
	return labels
}
