package reportcmd

import (
	"fmt"
	"slices"
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/progress"
	"settle.example/settle/marketplace/sqlite"
)

// AssessCmd shows an organisation's self-assessment, or records answers and evidence.
type AssessCmd struct {
	List     *string  `enum:"questions,checklist,doctors" help:"The part of the self-assessment to show: questions, checklist or doctors. Default: the part you are answering. If you are not recording an answer, the default is questions."`
	Answer   []string `sep:"none" placeholder:"ITEM=VALUE" help:"Record an answer, such as welcome=amber. To remove an answer, enter none as the value."`
	Evidence []string `sep:"none" placeholder:"ITEM=TEXT" help:"One sentence of evidence for an answer. This appears in the board paper, so do not include names, or small numbers that could identify someone."`
	ownOrgFlag
}

// Help lists the answers.
func (*AssessCmd) Help() string {
	return "For the questions, answer red, amber or green. For the checklist, answer no, partly or yes. " +
		"For the doctors' induction, answer planned, partly or in_place."
}

type assessmentOut struct {
	Org   string            `json:"org"`
	List  string            `json:"list"`
	Items []assessedItemOut `json:"items"`
}

type assessedItemOut struct {
	Item     string `json:"item"`
	Question string `json:"question"`
	ratingOut
	Change     string      `json:"change,omitempty"`
	Figures    []string    `json:"figures"`
	Suggestion string      `json:"suggested_pledge,omitempty"`
	History    []ratingOut `json:"history"`
}

type ratingOut struct {
	Answer   *string   `json:"answer"`
	Evidence string    `json:"evidence,omitempty"`
	On       core.Date `json:"on,omitzero"`
}

func ratingOutOf(l progress.List, a progress.Answer) ratingOut {
	out := ratingOut{Evidence: a.Evidence, On: a.On}
	if a.Rating != 0 {
		out.Answer = new(l.Code(a.Rating))
	}
	return out
}

// Run records any answers, then shows the list.
func (c *AssessCmd) Run(e *cli.Env) error {
	return withProgress(e, c.Org, func(s *sqlite.Store, p *progress.Progress, org string) error {
		answers, shown, err := c.readAnswers(p, org)
		if err != nil {
			return err
		}
		if len(answers) > 0 {
			if _, err := e.Do(s, progress.SaveAnswers{Org: org, Answers: answers}); err != nil {
				return err
			}
			if p, err = progress.Read(e.Ctx, s, e.Time()); err != nil {
				return err
			}
		}
		for _, l := range progress.Lists {
			if c.List != nil && l.Key == *c.List {
				shown = l
			}
		}
		return showAssessment(e, p, org, shown)
	})
}

// readAnswers applies the flags to the current answers. Evidence for a different rating is not carried over.
func (c *AssessCmd) readAnswers(p *progress.Progress, org string) (answers []progress.Answer, l progress.List, err error) {
	l = progress.Lists[0]
	for n, pair := range slices.Concat(c.Answer, c.Evidence) {
		key, value, ok := strings.Cut(pair, "=")
		if !ok {
			return nil, l, cli.UsageError{Err: fmt.Errorf("%q is not in the right format. Use ITEM=VALUE, like welcome=amber", cli.Clip(pair))}
		}
		var item progress.Item
		if l, item, err = progress.FindItem(key); err != nil {
			return nil, l, cli.UsageError{Err: err}
		}
		i := slices.IndexFunc(answers, func(a progress.Answer) bool { return a.Item == item.Key })
		if i < 0 {
			i, answers = len(answers), append(answers, p.StandingOn(org, l, item).Now)
		}
		if n >= len(c.Answer) {
			answers[i].Evidence = value
		} else if rating, err := l.ParseRating(value); err != nil {
			return nil, l, cli.UsageError{Err: err}
		} else if rating != answers[i].Rating {
			answers[i].Rating, answers[i].Evidence = rating, ""
		}
	}
	return answers, l, nil
}

func showAssessment(e *cli.Env, scheme *progress.Progress, org string, l progress.List) error {
	cover, err := scheme.CoverBeside(e.Ctx, progress.CoverMonths)
	if err != nil {
		return err
	}
	out, standings := assessmentOut{Org: org, List: l.Key}, scheme.Assessment(org, l)
	for _, s := range standings {
		figures := cli.OrEmpty(scheme.FiguresBeside(org, s.Item, cover))
		item := assessedItemOut{s.Key, s.Question, ratingOutOf(l, s.Now), s.Change, figures, s.Suggestion, []ratingOut{}}
		for _, a := range s.History {
			item.History = append(item.History, ratingOutOf(l, a))
		}
		out.Items = append(out.Items, item)
	}
	return e.Answer(out, func(p *cli.Paper) {
		p.Printf("%s: %s\n", l.Label, cli.OneLine(scheme.Name(org)))
		for i, s := range standings {
			p.Printf("\n%s: %s\n", s.Key, s.Question)
			pairs := []string{"  Answer", l.Word(s.Now.Rating), "  Evidence", s.Now.Evidence, "  Change", s.Change}
			for _, figure := range out.Items[i].Figures {
				pairs = append(pairs, "  Settle's figures", figure)
			}
			cli.Pairs(p, append(pairs, "  Suggested pledge", s.Suggestion)...)
		}
	})
}
