package guestcmd

import (
	"cmp"
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/sqlite"
)

// journeyTemplateCmd shows, exports or replaces an organisation's steps.
type journeyTemplateCmd struct {
	cli.OwnerFlag
	List   string    `placeholder:"short|full" enum:",short,full" default:"" help:"Track the short or the full list of steps, for everyone at every trust. Only a coordinator can choose this."`
	Export string    `placeholder:"FILE" type:"path" help:"Save the steps as a CSV file, or as a workbook if the name ends in .xlsx."`
	Import string    `placeholder:"FILE" type:"path" and:"import" help:"Replace the steps with the ones in this spreadsheet. Any step that is not in the spreadsheet is removed."`
	From   core.Date `placeholder:"DATE" and:"import" help:"Apply the steps to people who land on or after this date. The date must be tomorrow or later."`
}

type templateStepOut struct {
	Step    string     `json:"step"`
	Title   string     `json:"title"`
	Phase   core.Phase `json:"phase"`
	Who     string     `json:"who"`
	Groups  []string   `json:"staff_groups"`
	If      string     `json:"applies_if"`
	From    string     `json:"counted_from"`
	Days    int        `json:"due_day"`
	In      string     `json:"in_template"`
	Floor   bool       `json:"floor"`
	Private bool       `json:"private"`

	Optional bool `json:"optional,omitempty"`
}

// Run imports first, and then exports or lists what holds.
func (c *journeyTemplateCmd) Run(e *cli.Env) error {
	return c.WithOwner(e, func(s *sqlite.Store, org string) error {
		if c.List != "" {
			if _, err := e.Do(s, arrivals.ChooseSteps{Short: c.List == "short"}); err != nil {
				return err
			}
		}
		before, err := s.Steps(e.Ctx, org)
		if err == nil && c.Import != "" {
			err = c.replace(e, s, before)
		}
		if err != nil {
			return err
		}
		steps, err := s.Steps(e.Ctx, org)
		if err == nil && c.Export != "" {
			err = e.WriteFile(c.Export, intake.StepsAs(c.Export, steps.Template))
		}
		if err != nil {
			return err
		}
		return c.answer(e, steps, before.Template.ChangesTo(steps.Template))
	})
}

func (c *journeyTemplateCmd) replace(e *cli.Env, s *sqlite.Store, present arrivals.Steps) error {
	ref, err := e.Reference()
	if err != nil {
		return err
	}
	steps, notes, err := intake.ReadSteps(c.Import, present, ref)
	if err != nil {
		return err
	}
	for _, note := range notes {
		e.Say("%s", cli.OneLine(note))
	}
	_, err = e.Do(s, arrivals.SetJourney{Org: present.Org, From: c.From, Steps: steps})
	return err
}

func (c *journeyTemplateCmd) answer(e *cli.Env, steps arrivals.Steps, changes []string) error {
	var all []templateStepOut
	var rows [][]string
	for _, s := range steps.Template {
		all = append(all, templateStepOut{s.Key, s.Title, s.Phase, s.Who, cli.OrEmpty(s.Groups), s.If, s.From, s.Days, s.InTemplate(), s.Floor, s.Private, s.Optional})
		included := s.InTemplate()
		if s.Optional {
			included = "optional"
		}
		rows = append(rows, []string{s.Key, included, steps.Template.When(s), s.Who, s.Title})
	}
	return e.Answer(struct {
		Org     string            `json:"org"`
		From    string            `json:"from,omitempty"`
		Changes []string          `json:"changes"`
		Steps   []templateStepOut `json:"steps"`
	}{cmp.Or(steps.Org, "system"), steps.From.String(), cli.OrEmpty(changes), all}, func(p *cli.Paper) {
		switch {
		case c.Import != "":
			p.Printf("%s\n", cmp.Or(strings.Join(changes, "\n"), "No steps have changed."))
		case c.Export != "":
			p.Printf("The steps have been saved as %s.\n", cli.OneLine(c.Export))
		default:
			cli.Table(p, "STEP|INCLUDED|DUE|WHO|TITLE", rows)
		}
		if !steps.From.IsZero() {
			p.Printf("These steps apply to people who land on or after %s.\n", steps.From.Long())
		}
	})
}
