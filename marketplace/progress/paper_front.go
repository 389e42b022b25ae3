package progress

import (
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/report"
)

// Limits that keep the front page to one page.
const (
	maxRows        = 4 // of weak support, and of hospitals that are short
	maxSteps       = 3
	maxSuggestions = 1   // of the steps, unless there are too few pledges to fill them
	maxStepLength  = 150 // characters; the workbook has the whole pledge
	maxNames       = 2   // organisations in a sentence
)

const noRisks = "Settle has found no risks in the figures shown. It cannot judge figures that are hidden or not recorded."

// frontPage returns what a board needs in order to act, with the bad news first. An internal paper's results come before that.
func (b *paper) frontPage(topics []topic, chart *report.Chart) []report.Section {
	risks := b.risks()
	opening := report.Section{Heading: "The board is asked to note", Bullets: true, Lead: true}
	others := report.Section{Heading: "Other risks", Bullets: true}
	for _, r := range risks {
		if r.major {
			opening.Paragraphs = append(opening.Paragraphs, r.text())
		} else {
			others.Paragraphs = append(others.Paragraphs, r.text())
		}
	}
	if opening.Paragraphs == nil { // the paper must not open with only good news while there is a risk
		opening.Paragraphs, others.Paragraphs = others.Paragraphs, nil
	}
	if b.exact {
		opening.Paragraphs = append(b.internalOpening(), opening.Paragraphs...)
	}
	nights := strings.TrimSpace("Nights: " + b.nightsSentence() + " " + b.periods.now.caveat())
	opening.Paragraphs = append(opening.Paragraphs, nights)
	if words := b.beforeSettle(); words != "" {
		opening.Paragraphs = append(opening.Paragraphs, "Before Settle: "+words)
	}
	if len(risks) == 0 && anyShown(topics) {
		opening.Paragraphs = append(opening.Paragraphs, "Risks: "+noRisks)
	}
	weakest := b.weakestSections()
	all := slices.Concat([]report.Section{opening}, b.keyFigures(), b.trendSections(chart), weakest, b.shortageSections(weakest != nil))
	if others.Paragraphs != nil {
		all = append(all, others)
	}
	all = append(all, b.stepSections(requests(risks), b.nextSteps())...)
	return append(all, leftOutSections(topics)...)
}

func leftOutSections(topics []topic) []report.Section {
	if left := leftOut(topics); len(left) > 0 {
		return proseSection("Not in this paper", strings.Join(left, " "))
	}
	return nil
}

func anyShown(topics []topic) bool {
	return slices.ContainsFunc(topics, func(t topic) bool { return len(t.sections) > 0 })
}

// requests returns what the board is asked to do about the risks.
func requests(risks []risk) (asks []string) {
	var assured, subjects []string
	for _, r := range risks {
		for _, assurance := range r.assured {
			if !slices.Contains(assured, assurance) {
				assured = append(assured, assurance)
			}
		}
		if r.ask != "" {
			asks = append(asks, r.ask)
		} else if r.subject != "" {
			subjects = append(subjects, r.subject)
		}
	}
	if subjects != nil {
		asks = append(asks, "Ask for a report on "+plural.And(subjects)+" from each organisation concerned.")
	}
	if assured != nil {
		asks = slices.Insert(asks, 0, "Seek assurance that "+plural.And(assured)+".")
	}
	return asks
}

// step is a pledge, or something that Settle suggests and nobody has agreed to do yet.
type step struct {
	action, owner string
	due           core.Date
	overdue       bool
}

func (s step) suggested() bool { return s.due.IsZero() }

// nextSteps returns the pledges that are due first, then suggestions: red answers, then missing records.
func (b *paper) nextSteps() []step {
	var pledged, suggested []step
	for _, x := range b.Pledges { // open ones are in order of date
		if x.State == core.PledgeOpen {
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
	if b.periods.now.caveats.Unrecorded.Nights > 0 {
		suggest("Record who arrived, on the Nights page in Settle, so that their nights are counted.")
	}
	for _, list := range Lists {
		for _, it := range list.Items {
			orgs := b.currentOrgs(func(org string) bool {
				s := b.StandingOn(org, list, it)
				return s.Now.Rating == core.RatingRed && s.Suggestion != ""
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

func (b *paper) stepSections(asks []string, steps []step) []report.Section {
	if len(asks)+len(steps) == 0 {
		return nil
	}
	t := tableOf(report.AlignLeft, "Action", "Owner", "Due")
	t.Shares = []float64{11, 6.4, 4.8}
	unlisted := 0
	for _, x := range b.Pledges {
		if x.State == core.PledgeOpen {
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
	if unlisted > 0 {
		asks = append(asks, "The action plan, later in this paper, has "+plural.Of(unlisted, "more open pledge")+".")
	}
	section := report.Section{Heading: "Next steps"}
	if asks != nil {
		section.Paragraphs = []string{strings.Join(asks, " ")}
	}
	if len(steps) > 0 {
		section.Table = t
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
		return p.allNames(orgs)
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
