package progress

import (
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/progress/recorded"
	"settle.example/settle/marketplace/report"
)

// Answer is how an organisation rated itself on one item.
type Answer struct {
	Item     string
	Rating   core.Rating
	Evidence string
	On       core.Date // ignored when saving
}

// answersTo returns the last answer of each day, oldest first. Earlier ones of the same day were corrected.
func answersTo(all []command.Statement, org, item string) (answers []Answer) {
	for _, s := range all {
		if f, ok := s.Fact.(*core.AssessmentGiven); ok && f.Org == org && f.Item == item {
			a := Answer{item, f.Rating, s.Text, core.DateOf(s.Clock.Time())}
			answers = append(slices.DeleteFunc(answers, func(b Answer) bool { return b.On == a.On }), a)
		}
	}
	return answers
}

// Standing is an item with an organisation's answers.
type Standing struct {
	Item
	Now        Answer   // its rating is zero if there is none
	History    []Answer // oldest first, including Now
	Change     string   // since the last different rating, such as "Was red on 3 June 2026"
	Suggestion string   // a pledge, if the answer is red or amber and has no open pledge
}

// Assessment returns an organisation's answers to a list.
func (p *Progress) Assessment(org string, list List) (all []Standing) {
	for _, it := range list.Items {
		all = append(all, p.StandingOn(org, list, it))
	}
	return all
}

// StandingOn returns an organisation's answers to one item of a list.
func (p *Progress) StandingOn(org string, list List, it Item) Standing {
	s := Standing{Item: it, Now: Answer{Item: it.Key}, History: answersTo(p.Assessments, org, it.Key)}
	if len(s.History) == 0 || s.History[len(s.History)-1].Rating == 0 {
		return s
	}
	s.Now = s.History[len(s.History)-1]
	if was := s.lastDifferent(); was.Rating != 0 {
		s.Change = "Was " + strings.ToLower(list.Word(was.Rating)) + " on " + was.On.Long()
	} else if first := s.History[0]; first.On < s.Now.On && first.Rating != 0 {
		s.Change = "No change since " + first.On.Long()
	}
	pledged := slices.ContainsFunc(p.Pledges, func(x recorded.Pledge) bool {
		return x.Org == org && x.Item == it.Key && x.State == core.PledgeOpen
	})
	if s.Now.Rating < core.RatingGreen && !pledged {
		s.Suggestion = it.Pledge
	}
	return s
}

func (s Standing) lastDifferent() Answer {
	for _, a := range slices.Backward(s.History) {
		if a.Rating != 0 && a.Rating != s.Now.Rating {
			return a
		}
	}
	return Answer{}
}

// HistoryTable shows the answers as they were on the last 5 days of assessment. It is nil until there are two.
func (p *Progress) HistoryTable(org string, list List) *report.Table {
	const shown = 5
	standings := p.Assessment(org, list)
	var days []core.Date
	for _, s := range standings {
		for _, a := range s.History {
			days = append(days, a.On)
		}
	}
	slices.Sort(days)
	if days = slices.Compact(days); len(days) < 2 {
		return nil
	}
	days = days[max(0, len(days)-shown):]
	t := tableOf(report.AlignLeft, "Topic")
	for _, day := range days {
		t.Columns = append(t.Columns, report.Column{Title: day.Long()})
	}
	for _, s := range standings {
		row := textCells(s.Label)
		for _, day := range days {
			var rating core.Rating
			for _, a := range s.History {
				if a.On <= day {
					rating = a.Rating
				}
			}
			row = append(row, list.cell(rating))
		}
		t.Rows = append(t.Rows, row)
	}
	return t
}

// FiguresBeside returns what Settle knows about an item, from journeys and the latest workforce figures.
func (p *Progress) FiguresBeside(org string, it Item, cover *Cover) (lines []string) {
	year := p.latestYear(org)
	for _, key := range it.figures {
		if share := cover.Share(org, key); share.Cell() == report.Suppressed() {
			lines = append(lines, stepLabel(key)+": too few people to show")
		} else if share.exact && share.due > 0 {
			lines = append(lines, stepLabel(key)+": "+share.Cell().String())
		} else if share.FewOf() > 0 {
			lines = append(lines, stepLabel(key)+": "+strings.ToLower(share.Cell().String())+" arrivals")
		} else if share.due > 0 {
			lines = append(lines, fmt.Sprintf("%s: %s of arrivals", stepLabel(key), share.Cell()))
		}
		if results := year.results(key); results != "" {
			lines = append(lines, fmt.Sprintf("%s: %s, from %s", labelOf(SurveyQuestions, key), results, year.Source))
		}
		if overseas, ok := year.Rate(TrainedOverseas, key); ok {
			line := fmt.Sprintf("%s in %d: %d%% of staff trained overseas", rateLabels[key], year.Year, overseas)
			if uk, ok := year.Rate(TrainedUK, key); ok {
				line += fmt.Sprintf(", %d%% of staff trained in the UK", uk)
			}
			lines = append(lines, line)
		}
	}
	return lines
}

// SaveAnswers records answers. Repeating an answer on a later day records that it was reviewed.
type SaveAnswers struct {
	Org     string
	Answers []Answer
}

// Decide implements [command.Command]. The field of a refusal is the key of its item.
func (c SaveAnswers) Decide(v command.View) (drafts []core.Draft, err error) {
	if err := requireLead(v, c.Org, "change the self-assessment"); err != nil {
		return nil, err
	}
	earlier, err := v.Statements(core.AssessmentGiven{}.Kind())
	if err != nil {
		return nil, err
	}
	for _, a := range c.Answers {
		_, it, err := FindItem(a.Item)
		if err != nil {
			return nil, err
		}
		a.Item, a.On = it.Key, core.DateOf(v.Now())
		if a.Evidence, err = oneLine(it.Key, "evidence", a.Evidence); err != nil {
			return nil, err
		}
		if a.Rating > core.RatingGreen || a.Rating == 0 && a.Evidence != "" {
			return nil, invalid(it.Key, "Select an answer for “%s”, or remove the evidence.", it.Label)
		}
		var last Answer
		if history := answersTo(earlier, c.Org, it.Key); len(history) > 0 {
			last = history[len(history)-1]
		}
		if a != last && (a.Rating != 0 || last.Rating != 0) {
			drafts = append(drafts, draftOf(&core.AssessmentGiven{Org: c.Org, Item: it.Key, Rating: a.Rating}, a.Evidence))
		}
	}
	return drafts, nil
}
