package reportcmd

import (
	"cmp"
	"errors"
	"maps"
	"slices"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/progress"
	"settle.example/settle/marketplace/sqlite"
)

// FiguresCmd groups the commands for yearly workforce figures and staff survey results.
type FiguresCmd struct {
	Show     figuresShowCmd     `cmd:"" default:"withargs" help:"Show the figures for every year."`
	Set      figuresSetCmd      `cmd:"" help:"Enter the figures or staff survey results for one group."`
	Import   figuresImportCmd   `cmd:"" help:"Import figures from a CSV or XLSX file."`
	Template figuresTemplateCmd `cmd:"" help:"Create an empty spreadsheet to fill in and import."`
	Remove   figuresRemoveCmd   `cmd:"" help:"Remove the figures for one year."`
}

// figuresYear is the year in which 12 months ended.
type figuresYear int

// UnmarshalText reads 2026 or 2025/26.
func (y *figuresYear) UnmarshalText(text []byte) error {
	year, err := progress.ParseYear(string(text))
	*y = figuresYear(year)
	return err
}

// workforceOut is a year in JSON. A count that is withheld is null, and one that was not given is absent.
type workforceOut struct {
	Org    string                    `json:"org"`
	Year   int                       `json:"year"`
	Groups map[string]map[string]any `json:"groups"`
	Survey map[string]float64        `json:"survey_percent"` // for all staff, or else with no recorded group
	Source string                    `json:"survey_source,omitempty"`

	ByGroup map[string]map[string]float64 `json:"survey_percent_by_group"`
}

func workforceOutOf(y progress.Year) workforceOut {
	out := workforceOut{y.Org, y.Year, map[string]map[string]any{}, map[string]float64{}, y.Source, map[string]map[string]float64{}}
	for group, figures := range y.Groups {
		values := map[string]any{}
		for measure := range figures.Counts {
			values[measure] = number(y.Count(group, measure))
		}
		for name, measure := range map[string]string{"turnover_percent": progress.Leavers, "progression_percent": progress.Promoted} {
			if percent, ok := y.Rate(group, measure); ok {
				values[name] = percent
			}
		}
		if figures.Reason != "" {
			values["main_reason"] = figures.Reason
		}
		out.Groups[group] = values
	}
	for _, g := range progress.SurveyGroups {
		results := map[string]float64{}
		for _, q := range progress.SurveyQuestions {
			if tenths, given := y.Result(g.Key, q.Key); given {
				results[q.Key] = float64(tenths) / 10
				out.ByGroup[cmp.Or(g.Key, "not_recorded")] = results
			}
		}
	}
	maps.Copy(out.Survey, out.ByGroup["not_recorded"])
	maps.Copy(out.Survey, out.ByGroup[progress.AllStaff])
	return out
}

func showFigures(e *cli.Env, name string, years []progress.Year) error {
	out := []workforceOut{}
	for _, y := range years {
		out = append(out, workforceOutOf(y))
	}
	return e.Answer(out, func(p *cli.Paper) {
		if len(years) == 0 {
			p.Printf("%s has no workforce figures. Add them with settlectl figures set or settlectl figures import.\n", cli.OneLine(name))
			return
		}
		for _, y := range years {
			section := y.Section()
			p.Printf("%s: %s\n", section.Heading, cli.OneLine(name))
			if section.Table != nil {
				p.Columns(cli.PrintedRows(section.Table))
			}
			for _, text := range append(section.Paragraphs, "") {
				p.Printf("%s\n", cli.OneLine(text))
			}
		}
		p.Printf("%s\n", progress.FiguresNote)
	})
}

func saveFigures(e *cli.Env, chosen cli.Organisation, years []progress.Year, dryRun bool) error {
	return withProgress(e, chosen, func(s *sqlite.Store, p *progress.Progress, org string) error {
		save := progress.SaveFigures{Org: org, Years: years}
		stored, err := p.Preview(save)
		if err != nil {
			return err
		}
		if dryRun {
			e.Say("Nothing has been saved. Leave out --dry-run to save these figures.")
		} else if _, err := e.Do(s, save); err != nil {
			return err
		}
		return showFigures(e, p.Name(org), stored)
	})
}

type figuresShowCmd struct{ ownOrgFlag }

// Run shows the figures.
func (c *figuresShowCmd) Run(e *cli.Env) error {
	return withProgress(e, c.Org, func(_ *sqlite.Store, p *progress.Progress, org string) error {
		return showFigures(e, p.Name(org), p.Years(org))
	})
}

type figuresSetCmd struct {
	Year           figuresYear `required:"" placeholder:"YEAR" help:"The year that the figures cover, such as 2025/26. You can also enter just the end year, such as 2026."`
	Group          string      `default:"all" help:"The group that the figures cover. Enter all, a staff group (nursing, medical, ahp, support, other) or where people trained (uk, overseas, unknown)."`
	Headcount      string      `placeholder:"N" help:"The average number of people in post."`
	Leavers        string      `placeholder:"N" help:"The number of people who left."`
	Reason         string      `help:"The main reason for leaving: pay, career, relocation, balance, treatment or other."`
	Promoted       string      `placeholder:"N" help:"The number of people who moved to a higher band or grade."`
	Harassment     string      `placeholder:"PERCENT" help:"The percentage of staff surveyed who experienced harassment or bullying from colleagues."`
	Discrimination string      `placeholder:"PERCENT" help:"The percentage of staff surveyed who experienced discrimination."`
	Progression    string      `placeholder:"PERCENT" help:"The percentage of staff surveyed who think career progression is fair."`
	SpeakUp        string      `placeholder:"PERCENT" help:"The percentage of staff surveyed who feel safe to speak up."`
	Source         string      `help:"The name of the survey."`
	ownOrgFlag
}

// Run saves the figures, and keeps the others of that year.
func (c *figuresSetCmd) Run(e *cli.Env) error {
	y := progress.NewYear(int(c.Year))
	y.Source = c.Source
	group, err := progress.ParseGroup(c.Group)
	if err := cmp.Or(err, y.SetCount(group, progress.Headcount, c.Headcount), y.SetCount(group, progress.Leavers, c.Leavers),
		y.SetCount(group, progress.Promoted, c.Promoted), y.SetReason(group, c.Reason), y.SetSurvey(group, "harassment", c.Harassment),
		y.SetSurvey(group, "discrimination", c.Discrimination), y.SetSurvey(group, "progression", c.Progression),
		y.SetSurvey(group, "speak_up", c.SpeakUp)); err != nil {
		return cli.UsageError{Err: err}
	}
	if y.Empty() && y.Source == "" {
		return cli.UsageError{Err: errors.New("enter at least one figure, like --headcount 420")}
	}
	return saveFigures(e, c.Org, []progress.Year{y}, false)
}

type figuresImportCmd struct {
	File   string      `arg:"" type:"path" help:"A CSV or XLSX file with one row for each year and group."`
	Sheet  string      `help:"The sheet to import. Default: the sheet that contains the workforce figures."`
	Year   figuresYear `placeholder:"YEAR" help:"The year to use for any rows that do not include a year."`
	DryRun bool        `help:"Preview the figures without saving them."`
	ownOrgFlag
}

// Run imports the figures.
func (c *figuresImportCmd) Run(e *cli.Env) error {
	years, notes, err := intake.ReadFigures(c.File, c.Sheet, int(c.Year))
	if refusal, ok := errors.AsType[*core.Error](err); ok && refusal.Field == "year" {
		refusal.Message += " Use --year."
	}
	if err != nil {
		return err
	}
	for _, note := range notes {
		e.Say("%s", cli.OneLine(note))
	}
	return saveFigures(e, c.Org, years, c.DryRun)
}

type figuresTemplateCmd struct {
	File string `arg:"" type:"path" help:"The CSV or XLSX file to create."`
}

// Run writes the template.
func (c *figuresTemplateCmd) Run(e *cli.Env) error {
	if err := e.WriteFile(c.File, intake.FiguresTemplate(c.File, e.Time().Year())); err != nil {
		return err
	}
	return e.Answer(map[string]string{"file": c.File}, func(p *cli.Paper) { p.Printf("The template has been saved as %s.\n", cli.OneLine(c.File)) })
}

type figuresRemoveCmd struct {
	Year figuresYear `required:"" placeholder:"YEAR" help:"The year to remove."`
	ownOrgFlag
}

// Run removes the year.
func (c *figuresRemoveCmd) Run(e *cli.Env) error {
	return withProgress(e, c.Org, func(s *sqlite.Store, p *progress.Progress, org string) error {
		year := int(c.Year)
		if !slices.ContainsFunc(p.Years(org), func(y progress.Year) bool { return y.Year == year }) {
			return core.Errorf(core.NotFound, "There are no figures for %d. Run settlectl figures to see "+
				"which years have figures.", year)
		}
		if _, err := e.Do(s, progress.SaveFigures{Org: org, Years: []progress.Year{progress.NewYear(year)}, Replace: true}); err != nil {
			return err
		}
		return e.Answer(map[string]int{"removed": year}, func(p *cli.Paper) { p.Printf("Removed the figures for %d.\n", year) })
	})
}
