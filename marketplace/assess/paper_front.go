package assess

import (
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/helpcount"
	"settle.example/settle/marketplace/report"
)

// Limits that keep the front page to one page.
const (
	maxSteps       = 5
	maxSuggestions = 2   // of the steps, unless there are too few pledges to fill them
	maxStepLength  = 150 // characters; the action plan has the whole pledge
	maxNames       = 2   // organisations in a sentence
)

// frontPage returns what a board needs in order to act. It uses only cells that the topics could show.
func (b *paper) frontPage(topics []topic) []report.Section {
	risks, steps := b.risks(), b.nextSteps()
	nights := strings.TrimSpace(nightsSentence(b.periods.now.total) + " " + b.caveats.Uncounted(false))
	all := slices.Concat(
		proseSection("Summary", fmt.Sprintf("This paper reports on the accommodation and support given to colleagues from "+
			"overseas. It covers %s. %s", plural.Of(b.periods.months, "month"), nights)),
		[]report.Section{requests(topics, risks, steps)}, b.keyFigures(), b.riskSections(topics, risks), b.stepSections(steps))
	if left := leftOut(topics); len(left) > 0 {
		all = append(all, proseSection("Not in this paper", strings.Join(left, " "))...)
	}
	return all
}

func anyShown(topics []topic) bool {
	return slices.ContainsFunc(topics, func(t topic) bool { return len(t.sections) > 0 })
}

func requests(topics []topic, risks []risk, steps []step) report.Section {
	asks := []string{"Note the figures in this paper."}
	if len(risks) > 0 {
		asks[0] = "Note the figures and the main risks."
	} else if !anyShown(topics) {
		asks[0] = "Note that there are no figures to report yet."
	}
	var groups []string
	subjects := map[string][]string{}
	for _, r := range risks {
		if r.ask != "" {
			asks = append(asks, r.ask)
		} else if r.subject != "" {
			groups = append(groups, r.orgs)
			subjects[r.orgs] = append(subjects[r.orgs], r.subject)
		}
	}
	for _, orgs := range slices.Compact(groups) {
		asks = append(asks, "Ask "+orgs+" to report back on "+plural.And(subjects[orgs])+".")
	}
	if slices.ContainsFunc(steps, step.suggested) {
		asks = append(asks, "Decide whether to take each suggested step, and agree its owner and date.")
	}
	return report.Section{Heading: "The board is asked to", Paragraphs: asks, Bullets: true}
}

func (b *paper) keyFigures() []report.Section {
	t := tableOf(report.AlignRight, "Figure", "This period", "Previous period")
	t.Shares[0] = 2.6
	now, previous := b.periods.now, b.periods.previous
	row := func(label string, cells ...report.Cell) { t.Rows = append(t.Rows, append(textCells(label), cells...)) }
	if _, shown := omissionOf(now.total.Nights, previous.total.Nights); shown {
		row("Guests who stayed (to the nearest 5)", now.guests(), previous.guests())
		row("Nights that guests stayed", now.total.Nights, previous.total.Nights)
		row("Total rent, whoever pays it", now.total.Rent, previous.total.Rent)
		if b.cost != nil {
			t.Rows = append(t.Rows, b.cost)
		}
		row("Estimated savings on rent", now.total.Saving, previous.total.Saving)
	}
	if s := b.safety; s != nil && s.now.Guests+s.previous.Guests > 0 {
		row("Guests who felt safe"+b.safetyScope(), feltSafe(s.now), feltSafe(s.previous))
	}
	if s := b.safety; s != nil && s.now.Opened+s.previous.Opened > 0 {
		row("Incidents opened"+b.safetyScope(), report.PublishPeople(s.now.Opened), report.PublishPeople(s.previous.Opened))
	}
	for _, kind := range []helpcount.Kind{helpcount.Pickups, helpcount.Buddies} {
		if _, shown := omissionOf(now.help[kind], previous.help[kind]); shown {
			row(kind.Label()+" (to the nearest 5)", now.help[kind], previous.help[kind])
		}
	}
	if len(t.Rows) == 0 {
		return nil
	}
	intro := "The previous period is " + periodWords(previous.Range) + "."
	if slices.Contains(slices.Concat(t.Rows...), report.Suppressed()) {
		intro += " A star (*) hides a figure that could identify someone."
	}
	intro = strings.TrimSpace(intro + " " + b.periods.withoutSaving())
	return []report.Section{{Heading: "Key figures", Paragraphs: []string{intro}, Table: t}}
}

// safetyScope marks a figure that covers only the author's trust.
func (b *paper) safetyScope() string {
	if b.safety.org == "" {
		return ""
	}
	return " (" + b.Name(b.safety.org) + " only)"
}

func (b *paper) riskSections(topics []topic, risks []risk) []report.Section {
	s := report.Section{Heading: "Main risks", Bullets: len(risks) > 0}
	for _, r := range risks {
		s.Paragraphs = append(s.Paragraphs, r.text)
	}
	if len(risks) == 0 {
		if !anyShown(topics) {
			return nil
		}
		s.Paragraphs = []string{"Settle has found no risks in the figures shown. It cannot judge figures that are hidden or not recorded."}
	}
	if isSmall(b.arrivals()) { // whether or not there is such a risk
		s.Paragraphs = append(s.Paragraphs, "So few people arrived that some risks cannot be shown without identifying someone. "+
			"Ask the scheme’s lead about beds, right to rent checks and support.")
	}
	return []report.Section{s}
}

// step is a pledge, or something that Settle suggests and nobody has agreed to do yet.
type step struct {
	action, owner string
	due           marketplace.Date
	overdue       bool
}

func (s step) suggested() bool { return s.due.IsZero() }

// nextSteps returns the pledges that are due first, then suggestions: red answers, then missing records.
func (b *paper) nextSteps() []step {
	var pledged, suggested []step
	for _, x := range b.Pledges { // open ones are in order of date
		if x.State == marketplace.PledgeOpen {
			pledged = append(pledged, step{shortened(x.Text), OwnerOf(x) + ", " + b.Name(x.Org), x.Due, x.Overdue(b.Today)})
		}
	}
	suggest := func(action string, orgs ...string) {
		owner := "Not agreed"
		if len(orgs) > 0 {
			owner += " (" + b.someNames(orgs) + ")"
		}
		suggested = append(suggested, step{action: "Suggested: " + action, owner: owner})
	}
	if b.caveats.Unrecorded.Nights > 0 {
		suggest("Record who arrived, on the Nights page in Settle, so that their nights are counted.")
	}
	for _, list := range Lists {
		for _, it := range list.Items {
			orgs := b.currentOrgs(func(org string) bool {
				s := b.StandingOn(org, list, it)
				return s.Now.Rating == marketplace.RatingRed && s.Suggestion != ""
			})
			if len(orgs) > 0 {
				suggest(it.Pledge, orgs...)
			}
		}
	}
	answered := b.currentOrgs(func(org string) bool { return b.hasAnswered(org, Lists[0]) })
	if orgs := b.unanswered(Lists[0]); len(orgs) > 0 || len(answered) == 0 {
		suggest("Answer the 5 self-assessment questions in Settle.", orgs...)
	}
	entered := b.currentOrgs(func(org string) bool { return !b.latestYear(org).Empty() })
	orgs := b.currentOrgs(func(org string) bool { return b.cover.arrivals[org] > 0 && !slices.Contains(entered, org) })
	if len(orgs) > 0 || len(entered) == 0 {
		suggest("Enter the latest workforce figures in Settle.", orgs...)
	}
	pledged = pledged[:min(len(pledged), maxSteps-min(len(suggested), maxSuggestions))]
	return append(pledged, suggested[:min(len(suggested), maxSteps-len(pledged))]...)
}

func (b *paper) stepSections(steps []step) []report.Section {
	if len(steps) == 0 {
		return nil
	}
	t := tableOf(report.AlignLeft, "Action", "Owner", "Due")
	t.Shares = []float64{11, 6, 3.6}
	unlisted := 0
	for _, x := range b.Pledges {
		if x.State == marketplace.PledgeOpen {
			unlisted++
		}
	}
	for _, s := range steps {
		due := report.Date(s.due.Time())
		if s.suggested() {
			due = report.Text("Not agreed")
		} else if unlisted--; s.overdue {
			due = report.Rated(s.due.Long()+" (overdue)", report.Red)
		}
		t.Rows = append(t.Rows, append(textCells(s.action, s.owner), due))
	}
	section := report.Section{Heading: "Next steps", Table: t}
	if unlisted > 0 {
		section.Paragraphs = []string{"The action plan, later in this paper, has " + plural.Of(unlisted, "more open pledge") + "."}
	}
	return []report.Section{section}
}

// leftOut names the topics that have no section, in a sentence for each reason.
func leftOut(topics []topic) (all []string) {
	names := map[omission][]string{}
	for _, t := range topics {
		if len(t.sections) == 0 {
			names[t.why] = append(names[t.why], t.name)
		}
	}
	for why, sentence := range []string{
		notRecorded:  "Not yet recorded for these dates: %s.",
		tooFewPeople: "Too few people to show: %s.",
		notAllowed:   "Only a coordinator or a recruitment lead can include figures on %s.",
	} {
		if left := names[omission(why)]; len(left) > 0 {
			all = append(all, fmt.Sprintf(sentence, strings.Join(left, ", ")))
		}
	}
	return all
}

// someNames names organisations, or counts them if there are many.
func (p *Progress) someNames(orgs []string) string {
	if len(orgs) <= maxNames {
		return p.nameList(orgs)
	}
	return plural.Of(len(orgs), "organisation")
}

// shortened cuts a long text at the end of a word.
func shortened(text string) string {
	letters := []rune(text)
	if len(letters) <= maxStepLength {
		return text
	}
	text = string(letters[:maxStepLength])
	if i := strings.LastIndex(text, " "); i > maxStepLength/2 {
		text = text[:i]
	}
	return text + "…"
}
