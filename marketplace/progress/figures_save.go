package progress

import (
	"cmp"
	"reflect"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
)

// SaveFigures stores workforce figures. It takes exact counts, and writes only rounded ones and stars.
type SaveFigures struct {
	Org     string
	Years   []Year
	Replace bool // remove the figures of these years that are not given again
}

// Decide implements [command.Command]. The field of a refusal about a count is "group.measure".
func (c SaveFigures) Decide(v command.View) (drafts []core.Draft, err error) {
	if err := requireLead(v, c.Org, "change the workforce figures"); err != nil {
		return nil, err
	}
	all, err := v.Statements(core.FiguresGiven{}.Kind())
	if err != nil {
		return nil, err
	}
	stored := yearsOf(all, c.Org)
	years, err := c.appliedTo(stored, core.DateOf(v.Now()))
	for _, y := range years {
		if !reflect.DeepEqual(y, c.merged(y.Year, stored[y.Year])) {
			drafts = append(drafts, draftOf(&y.FiguresGiven, y.Source))
		}
	}
	return drafts, err
}

// Preview returns the years as the command would store them.
func (p *Progress) Preview(c SaveFigures) ([]Year, error) {
	return c.appliedTo(yearsOf(p.Figures, c.Org), p.Today)
}

func (c SaveFigures) appliedTo(stored map[int]Year, today core.Date) (years []Year, err error) {
	if c.Replace {
		stored = nil
	}
	for _, given := range c.Years {
		y := c.merged(given.Year, stored[given.Year], given)
		if y.Source, err = oneLine("source", "source", y.Source); err != nil {
			return nil, err
		}
		if err := y.checkPlausible(today); err != nil {
			return nil, err
		}
		y.suppress()
		years = append(years, y)
	}
	return years, nil
}

// merged returns a new year with rounded counts, in which later layers override earlier ones.
func (c SaveFigures) merged(year int, layers ...Year) Year {
	y := NewYear(year)
	y.Org = c.Org
	for _, layer := range layers {
		y.AddSurvey(layer)
		for group, figures := range layer.Groups {
			for measure, n := range figures.Counts {
				y.putCount(group, measure, publishCount(n))
			}
			g := y.Groups[group]
			g.Reason = cmp.Or(figures.Reason, g.Reason)
			y.Groups[group] = g
		}
	}
	if len(y.Survey) == 0 {
		y.Source = ""
	}
	return y
}

func (y Year) checkPlausible(today core.Date) error {
	if first, last := core.MinDate.Time().Year(), today.Time().Year(); y.Year < first || y.Year > last {
		return invalid("year", "Enter figures for a 12-month period that has ended. The year must be from %d to %d.", first, last)
	}
	if len(y.Survey) > 0 && y.Source == "" {
		return invalid("source", "Enter the source of the survey figures for %d, like “NHS Staff Survey %d”.", y.Year, y.Year-1)
	}
	if len(y.Survey) > maxSurveyResults {
		return invalid("source", "Settle can keep %d survey results for %d. Leave out the results for one group.", maxSurveyResults, y.Year)
	}
	for _, g := range Groups {
		figures := y.Groups[g.Key]
		if _, given := figures.Counts[Leavers]; !given && figures.Reason != "" {
			return invalid(g.Key+"."+Leavers, "Enter the number of leavers for “%s” in %d, or remove the main reason for leaving.", g.Label, y.Year)
		}
		// Doctors in training rotate, so leavers can exceed the headcount, but not by this much.
		if headcount := figures.Counts[Headcount]; headcount > 0 && max(figures.Counts[Leavers]/2, figures.Counts[Promoted]) > headcount {
			return invalid(g.Key+"."+Headcount, "The headcount for “%s” in %d is too low for the number of leavers or "+
				"promotions. Check the numbers.", g.Label, y.Year)
		}
	}
	for _, m := range Measures {
		total, shown := y.Count(AllStaff, m.Key).Number()
		if shown && max(y.sumOf(staffGroups, m.Key).low, y.sumOf(trainingGroups, m.Key).low) > spanOf(int(total)).high {
			return invalid(AllStaff+"."+m.Key, "The “%s” figures for %d add up to more than the figure for “All staff”. "+
				"Check the numbers.", m.Label, y.Year)
		}
	}
	return nil
}
