package progress

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals/support"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/report"
)

// PaperPeriod is the whole months that a board paper covers. If no dates are chosen, see [Progress.usualPeriods].
type PaperPeriod struct {
	Months int       // zero, with Before, chooses the shortest period that shows figures
	Before core.Date // a day in the first month that is left out; zero is today

	// Year is a day in an NHS financial year. If set, the paper covers the months of that year that have ended.
	Year core.Date

	SinceStart bool // from the month of the first landing or night, instead of Months

	// Internal gives exact figures for what the scheme did, over the same months. Only a coordinator may ask for it.
	Internal bool
}

// paper is what a board paper is made from.
type paper struct {
	*Progress
	printed bool // see [Progress.PrintedPaper]
	chart   *report.Chart
	periods periods
	cover   *Cover
	year    *Cover         // the 12 months to the end of the period
	recent  support.People // who arrived in the last retentionMonths
	staff   support.People // see [paper.readStaff]
	outlook cohort.Outlook
	cost    *costs // nil if the author may not know it

	uncheckedRooms bool
	safety         guestSafety
}

// topic is one part of a paper. Without sections it is left out, and only named on the front page.
type topic struct {
	name     string
	sections []report.Section
	notes    []string
	why      omission // if it has no sections
}

// omission is why a topic is left out.
type omission int

const (
	notRecorded omission = iota
	tooFewPeople
	notAllowed
)

// BoardPaper returns a paper about the whole system: a front page to act on, then the topics that have figures.
//
// Nights are divided by trust, quarter and supply, but never by two at once. The two periods do not overlap, help and cover have
// no totals, and every change and sentence is made from cells that are shown.
func (p *Progress) BoardPaper(ctx context.Context, wanted PaperPeriod) (report.Report, error) {
	b := &paper{Progress: p}
	if err := b.read(ctx, wanted); err != nil {
		return report.Report{}, err
	}
	topics := []topic{
		b.nightsTopic(b.chart), b.safetyTopic(), b.helpTopic(), b.supportTopic(), b.offersTopic(), b.workforceTopic(),
		b.assessmentTopic(), b.planTopic(),
	}
	r := b.assemble(b.frontPage(topics, b.chart), topics)
	if anyShown(topics) { // last, because programs may find the others by position
		r.Sections, r.Notes = append(r.Sections, b.homesSection()), append(r.Notes, b.homesNote())
	}
	r.Sections = append(r.Sections, b.staffSections()...)
	if r.Practice {
		r.Notes = append(r.Notes, report.PracticeMark)
	}
	return r, nil
}

func (b *paper) read(ctx context.Context, wanted PaperPeriod) (err error) {
	if b.periods, err = b.readPeriods(ctx, wanted); err != nil {
		return err
	}
	if wanted.Internal {
		if err := b.readExactly(ctx); err != nil {
			return err
		}
	}
	if err := b.readPeople(ctx); err != nil {
		return err
	}
	if err := b.readHomes(ctx); err != nil {
		return err
	}
	if b.outlook, err = b.src.BedShortages(ctx); err != nil {
		return err
	}
	if b.uncheckedRooms, err = b.src.BookedUnchecked(ctx, b.periods.now.Range); err != nil {
		return err
	}
	if b.safety, err = b.readSafety(ctx, b.periods); err != nil {
		return err
	}
	if b.cost, err = b.readCost(ctx); err != nil {
		return err
	}
	b.chart, err = b.quarterChart(ctx, b.periods)
	return err
}

func (b *paper) assemble(front []report.Section, topics []topic) report.Report {
	r := b.titled("Board paper: support for international staff", nights.PeriodWords(b.periods.now.Range))
	r.Sections, r.Front = front, len(front)
	for _, t := range topics {
		r.Sections = append(r.Sections, t.sections...)
		for _, note := range t.notes {
			if note != "" && !slices.Contains(r.Notes, note) {
				r.Notes = append(r.Notes, note)
			}
		}
	}
	sharing := report.CompareNote
	if b.coarse {
		r.Notes = append(r.Notes, usualNote)
	}
	if b.exact {
		r.Internal, r.Private, sharing = true, true, internalNote
		r.Notes = append(r.Notes, hotelsNote)
	}
	r.Notes = append(r.Notes, sharing,
		"This paper shows each organisation’s latest self-assessment, pledges and workforce figures, as of "+b.Today.Long()+".")
	return r
}

func (b *paper) readPeople(ctx context.Context) (err error) {
	landed := b.periods.now.Range
	if b.periods.sinceStart { // or those who came before anyone had a bed would be left out
		landed.From = 0
	}
	if b.cover, err = b.CoverOf(ctx, landed); err != nil {
		return err
	}
	if b.year, err = b.CoverOf(ctx, monthsBefore(landed.To, CoverMonths)); err != nil {
		return err
	}
	b.recent, err = b.src.Arrived(ctx, support.Filter{Landed: monthsBefore(b.Today+1, retentionMonths)})
	return err
}

// currentOrgs returns the organisations that have not ended and pass a test, by name.
func (p *Progress) currentOrgs(wanted func(org string) bool) []string {
	orgs := map[string]bool{}
	for _, o := range p.Orgs {
		if o.ValidOn(p.Today) && wanted(o.Code) {
			orgs[o.Code] = true
		}
	}
	return orgsByName(p, orgs)
}

func (p *Progress) hasAnswered(org string, list List) bool {
	return slices.ContainsFunc(p.Assessment(org, list), func(s Standing) bool { return s.Now.Rating != 0 })
}

func (p *Progress) assessmentSummary() string {
	orgs := p.currentOrgs(func(org string) bool { return p.hasAnswered(org, Lists[0]) })
	count := map[core.Rating]int{}
	for _, org := range orgs {
		for _, s := range p.Assessment(org, Lists[0]) {
			count[s.Now.Rating]++
		}
	}
	return fmt.Sprintf("%s answered the 5 self-assessment questions. There are %d green, %d amber and %d red ratings.",
		plural.Count(len(orgs), "organisation has", "organisations have"),
		count[core.RatingGreen], count[core.RatingAmber], count[core.RatingRed])
}

func (p *Progress) planSummary() string {
	open, overdue := 0, 0
	for _, x := range p.Pledges {
		if x.State == core.PledgeOpen {
			open++
		}
		if x.Overdue(p.Today) {
			overdue++
		}
	}
	if open == 0 {
		return "There are no open pledges."
	}
	if overdue == 0 {
		return "The action plan has " + plural.Of(open, "open pledge") + ". No pledges are overdue."
	}
	return fmt.Sprintf("The action plan has %s, of which %s overdue.", plural.Of(open, "open pledge"), plural.Count(overdue, "is", "are"))
}

// unanswered returns the organisations that have arrivals but no answers to a list.
func (b *paper) unanswered(list List) []string {
	return b.currentOrgs(func(org string) bool { return b.cover.arrivals[org] > 0 && !b.hasAnswered(org, list) })
}

// assessmentIntro names the organisations without answers, so that the board sees the gap.
func (b *paper) assessmentIntro(list List) report.Section {
	intro := report.Section{Heading: list.Label}
	if list.Key == Lists[0].Key {
		intro.Paragraphs = []string{list.Scale, b.assessmentSummary()}
	}
	if orgs := b.unanswered(list); len(orgs) > 0 {
		intro.Paragraphs = append(intro.Paragraphs, "No answers yet from: "+b.nameList(orgs)+".")
	}
	return intro
}

func (b *paper) assessmentTopic() topic {
	evidence := tableOf(report.AlignLeft, "Organisation", "Topic", "Answer", "Evidence")
	evidence.Shares = []float64{7.2, 4, 2.2, 11}
	var all []report.Section
	lists := Lists
	if b.printed {
		lists = Lists[:1]
	}
	for _, list := range lists {
		orgs := b.currentOrgs(func(org string) bool { return b.hasAnswered(org, list) })
		if len(orgs) == 0 {
			continue
		}
		var rows []comparison
		for _, it := range list.Items {
			rows = append(rows, comparison{it.Label + ": " + it.Question, func(org string) report.Cell {
				s := b.StandingOn(org, list, it)
				if was := s.lastDifferent(); was.Rating != 0 && s.Now.Rating != 0 {
					return report.Rated(list.Word(s.Now.Rating)+" (was "+strings.ToLower(list.Word(was.Rating))+")", ratingTones[s.Now.Rating])
				}
				return list.cell(s.Now.Rating)
			}})
		}
		reviewed := map[string]core.Date{}
		for _, org := range orgs {
			for _, s := range b.Assessment(org, list) {
				if reviewed[org] = max(reviewed[org], s.Now.On); s.Now.Evidence != "" {
					evidence.Rows = append(evidence.Rows, append(textCells(b.Name(org), s.Label), list.cell(s.Now.Rating), report.Text(s.Now.Evidence)))
				}
			}
		}
		rows = append(rows, comparison{"Last updated", func(org string) report.Cell {
			if reviewed[org].IsZero() {
				return report.Cell{}
			}
			return report.Date(reviewed[org].Time())
		}})
		for _, section := range withoutRowsOf(list.cell(0), b.sideBySide(b.assessmentIntro(list), "Self-assessment", orgs, rows)) {
			widenLabels(section.Table)
			all = append(all, section)
		}
	}
	if len(evidence.Rows) > 0 && !b.printed {
		all = append(all, report.Section{Heading: "Evidence for the answers", Table: evidence})
	}
	return topic{name: "self-assessments", sections: all}
}

func (b *paper) planTopic() topic {
	plan := topic{name: "pledges"}
	t := tableOf(report.AlignLeft, "Pledge", "Organisation", "Owner", "Due", "Status")
	t.Shares = []float64{9, 4, 3, 4.4, 2.2}
	for _, x := range b.Pledges {
		if x.State == core.PledgeOpen || x.ClosedOn >= b.periods.now.From {
			if b.printed {
				x.Text = shortened(x.Text)
			}
			status := report.Text(b.Status(x))
			if x.Overdue(b.Today) {
				status = report.Rated(b.Status(x), report.Red)
			}
			t.Rows = append(t.Rows, append(textCells(x.Text, b.Name(x.Org), OwnerOf(x)), report.Date(x.Due.Time()), status))
		}
	}
	summary := b.planSummary()
	if b.printed && len(t.Rows) > maxPledges { // the open ones are first, in order of date
		t.Rows = t.Rows[:maxPledges]
		summary += fmt.Sprintf(" The first %d pledges are shown here, and the Excel version has them all.", maxPledges)
	}
	if len(t.Rows) > 0 {
		plan.sections = []report.Section{{Heading: "Action plan", Paragraphs: []string{summary}, Table: t}}
	}
	return plan
}

func (b *paper) workforceTopic() topic {
	workforce, missing := topic{name: "workforce figures"}, report.Text("Not available")
	orgs := b.currentOrgs(func(org string) bool { return !b.latestYear(org).Empty() })
	if len(orgs) == 0 {
		return workforce
	}
	var rows []comparison
	add := func(label string, cell func(Year) report.Cell) {
		rows = append(rows, comparison{label, func(org string) report.Cell {
			return cmp.Or(cell(b.latestYear(org)), missing)
		}})
	}
	add("Year ending in", func(y Year) report.Cell { return report.Text(fmt.Sprint(y.Year)) })
	add("Staff trained overseas", func(y Year) report.Cell { return y.Count(TrainedOverseas, Headcount) })
	add("Turnover (staff trained overseas)", func(y Year) report.Cell { return y.rateCell(TrainedOverseas, Leavers) })
	add("Turnover in the previous year (staff trained overseas)", func(y Year) report.Cell {
		return yearsOf(b.Figures, y.Org)[y.Year-1].rateCell(TrainedOverseas, Leavers)
	})
	add("Main reason for leaving (staff trained overseas)", func(y Year) report.Cell { return report.Text(labelOf(Reasons, y.Groups[TrainedOverseas].Reason)) })
	add("Turnover (staff trained in the UK)", func(y Year) report.Cell { return y.rateCell(TrainedUK, Leavers) })
	add("Turnover (all staff)", func(y Year) report.Cell { return y.rateCell(AllStaff, Leavers) })
	for _, g := range staffGroups {
		if !b.printed {
			add("Turnover ("+strings.ToLower(g.Label)+")", func(y Year) report.Cell { return y.rateCell(g.Key, Leavers) })
		}
	}
	add("Progression (staff trained overseas)", func(y Year) report.Cell { return y.rateCell(TrainedOverseas, Promoted) })
	add("Progression (staff trained in the UK)", func(y Year) report.Cell { return y.rateCell(TrainedUK, Promoted) })
	for _, q := range SurveyQuestions {
		for _, g := range SurveyGroups {
			add(ForGroup(q.Label, g), func(y Year) report.Cell {
				if tenths, given := y.Result(g.Key, q.Key); given {
					return report.Tenths(tenths)
				}
				return report.Cell{}
			})
		}
	}
	add("Survey source", func(y Year) report.Cell { return report.Text(y.Source) })
	intro := report.Section{Heading: "Workforce", Paragraphs: b.turnoverSummary()}
	all := withoutRowsOf(missing, b.sideBySide(intro, "Figure", orgs, rows))
	for _, section := range all {
		widenLabels(section.Table)
	}
	if bars := b.turnoverBars(); len(bars) > 1 && !b.printed {
		all[len(all)-1].Chart = &report.Chart{Title: "Turnover of staff trained overseas", Unit: "%", Bars: bars}
	}
	workforce.sections, workforce.notes = all, []string{FiguresNote}
	return workforce
}

// turnoverBars returns each organisation's latest turnover of staff trained overseas, lowest first.
func (p *Progress) turnoverBars() (bars []report.Bar) {
	rates := map[string]int{}
	orgs := p.currentOrgs(func(org string) (shown bool) {
		rates[org], shown = p.turnoverYear(org).Rate(TrainedOverseas, Leavers)
		return shown
	})
	slices.SortStableFunc(orgs, func(a, b string) int { return rates[a] - rates[b] })
	for _, org := range orgs {
		label := fmt.Sprintf("%s, %d", p.Name(org), p.turnoverYear(org).Year)
		bars = append(bars, report.Bar{Label: label, Value: report.Int(int64(rates[org]))})
	}
	return bars
}

func (p *Progress) turnoverSummary() []string {
	bars := p.turnoverBars()
	if len(bars) < 2 || bars[0].Value == bars[len(bars)-1].Value {
		return nil
	}
	labels := map[report.Cell][]string{}
	for _, bar := range bars {
		labels[bar.Value] = append(labels[bar.Value], bar.Label)
	}
	low, high := bars[0].Value, bars[len(bars)-1].Value
	return []string{fmt.Sprintf("Turnover of staff trained overseas ranges from %s%% (%s) to %s%% (%s).",
		low, strings.Join(labels[low], "; "), high, strings.Join(labels[high], "; "))}
}
