package progress

import (
	"context"
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/report"
)

// Limits of the printed paper. It can need more pages for more than 4 trusts.
const wantedPages, maxPledges = 5, 6

// PrintedPaper is the shorter form of [Progress.BoardPaper], for a PDF or web page. Its first page can be read alone.
func (p *Progress) PrintedPaper(ctx context.Context, wanted PaperPeriod) (report.Report, error) {
	b := &paper{Progress: p, printed: true}
	if err := b.read(ctx, wanted); err != nil {
		return report.Report{}, err
	}
	nights := b.nightsTopic(nil)
	nights.notes = append(nights.notes, b.unlessExact(starNote), b.homesNote())
	topics := []topic{nights, b.safetyTopic(), b.helpTopic(), b.supportTopic(), b.workforceTopic(), b.assessmentTopic(), b.planTopic()}
	risks := b.risks()
	front := slices.Concat([]report.Section{b.results(), asksSection(risks), b.risksSection(risks)},
		b.keyFigures(), b.trendSections(b.chart), leftOutSections(topics))
	r := b.assemble(front, slices.Insert(topics, 1, topic{sections: b.shortageSections(false)}))
	r.Title, r.Private, r.Pages = "Rooms and support for international staff", true, wantedPages
	r.Notes = append(r.Notes, "The Excel version also has any offers of help, checklists, evidence and turnover by staff group.")
	return r.MadeBy(p.me), nil
}

// results gives the headline figures that can be shown, and says what they leave out.
func (b *paper) results() report.Section {
	now, previous := b.periods.now, b.periods.previous
	if !b.periods.areEquallyLong() {
		previous = period{}
	}
	if b.exact {
		return b.internalResults(previous)
	}
	caveats := strings.TrimSpace(now.caveat() + " " + b.beforeSettle())
	s := report.Section{Layout: report.Glance, Paragraphs: []string{caveats}}
	if !isPositive(now.total.Nights) {
		s.Paragraphs = []string{b.nightsSentence(), caveats}
		return s
	}
	tile := func(figure, label string) {
		s.Rows = append(s.Rows, report.Row{Label: label, Value: strings.Replace(figure, "about", "About", 1)})
	}
	tile(b.about(now.total.Nights), "nights in total"+changeSince(previous.total.Nights, now.total.Nights))
	if homes := now.ledger.InStaffHomes(); homes == report.Suppressed() {
		tile("Hidden", "nights in staff homes, to protect privacy")
	} else {
		tile(b.about(homes), "nights in staff homes"+changeSince(previous.ledger.InStaffHomes(), homes))
	}
	if guests, _ := b.guests().Number(); guests > 0 {
		label := nounFor(int(guests), "guest", "guests")
		if hosts, _ := b.hosts(now).Number(); hosts > 0 {
			label += ", and about " + plural.Of(int(hosts), "host")
		}
		tile("About "+b.guests().String(), label)
	}
	if isPositive(now.total.Saving) {
		tile(now.total.Saving.String(), "below local rents (estimated)")
	}
	return s
}

// changeSince ends a label: ", up 370".
func changeSince(before, now report.Cell) string {
	if !isPositive(before) || !isPositive(now) || before == now {
		return ""
	}
	return ", " + strings.ToLower(changeWords(now, before, report.Int).String())
}

func isPositive(c report.Cell) bool {
	n, _ := c.Number()
	return n > 0
}

func asksSection(risks []risk) report.Section {
	s := report.Section{Heading: "The board is asked to", Bullets: true, Lead: true}
	for _, ask := range requests(risks) {
		s.Paragraphs = append(s.Paragraphs, strings.ToLower(ask[:1])+strings.TrimSuffix(ask[1:], "."))
	}
	if s.Paragraphs == nil {
		s.Paragraphs = []string{"note this paper"}
	}
	return s
}

func (b *paper) risksSection(risks []risk) report.Section {
	s := report.Section{Heading: "Risks on " + b.Today.Long()}
	for _, r := range risks {
		s.Rows = append(s.Rows, report.Row{Label: r.topic, Value: strings.Join(r.facts, " ")})
	}
	if len(risks) == 0 {
		s.Paragraphs = []string{noRisks}
	}
	return s
}
