package progress

import (
	"fmt"
	"maps"
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/report"
)

// Keys of the measures, and of the groups that are compared.
const (
	Headcount = "headcount"
	Leavers   = "leavers"
	Promoted  = "promoted"

	AllStaff        = "all"
	TrainedUK       = "uk"
	TrainedOverseas = "overseas"
)

// The lists of workforce figures. Staff group and place of training are never crossed: most counts would be small.
var (
	staffGroups = []Choice{
		{"nursing", "Nursing and midwifery"},
		{"medical", "Medical and dental"},
		{"ahp", "Allied health and scientific"},
		{"support", "Clinical support"},
		{"other", "Other staff"},
	}
	trainingGroups = []Choice{{TrainedUK, "Trained in the UK"}, {TrainedOverseas, "Trained overseas"}, {"unknown", "Training not known"}}

	Groups          = slices.Concat([]Choice{{AllStaff, "All staff"}}, trainingGroups, staffGroups)
	Measures        = []Choice{{Headcount, "Headcount"}, {Leavers, "Leavers"}, {Promoted, "Promoted"}}
	Reasons         = leavingReasons()
	SurveyQuestions = []Choice{
		{"harassment", "Experienced harassment from colleagues"},
		{"discrimination", "Experienced discrimination"},
		{"progression", "Think progression is fair"},
		{"speak_up", "Feel safe to speak up"},
	}

	rateLabels = map[string]string{Leavers: "Turnover", Promoted: "Progression"}
)

func leavingReasons() (all []Choice) {
	for _, reason := range arrivals.LeavingReasons {
		all = append(all, Choice{string(reason), reason.Label()})
	}
	return all
}

// FiguresNote explains the workforce figures.
const FiguresNote = "Workforce counts are rounded to the nearest 5. A star (*) replaces any count from 1 to 7, and any " +
	"other count that could reveal such a small number. Turnover is the number of leavers divided by headcount. " +
	"Progression is the number of people promoted divided by headcount. " +
	"Both use the rounded counts, so they are less accurate for small groups."

// Year is an organisation's workforce figures for 12 months.
type Year struct {
	core.FiguresGiven
	Source string // of the survey
}

// NewYear returns a year without figures.
func NewYear(year int) Year {
	groups, survey := map[string]core.GroupFigures{}, map[string]int{}
	return Year{FiguresGiven: core.FiguresGiven{Year: year, Groups: groups, Survey: survey}}
}

// Empty reports whether the year has no figures.
func (y Year) Empty() bool { return len(y.Groups) == 0 && len(y.Survey) == 0 }

func yearsOf(all []command.Statement, org string) map[int]Year {
	years := map[int]Year{}
	for _, s := range all {
		if f, ok := s.Fact.(*core.FiguresGiven); ok && f.Org == org {
			years[f.Year] = Year{*f, s.Text}
		}
	}
	maps.DeleteFunc(years, func(_ int, y Year) bool { return y.Empty() })
	return years
}

// Years returns an organisation's figures, oldest first.
func (p *Progress) Years(org string) []Year {
	return slices.SortedFunc(maps.Values(yearsOf(p.Figures, org)), func(a, b Year) int { return a.Year - b.Year })
}

func (p *Progress) latestYear(org string) Year {
	if years := p.Years(org); len(years) > 0 {
		return years[len(years)-1]
	}
	return Year{}
}

// turnoverYear returns the latest year with leavers who trained overseas, so that a newer survey cannot hide them.
func (p *Progress) turnoverYear(org string) Year {
	for _, y := range slices.Backward(p.Years(org)) {
		if y.rateCell(TrainedOverseas, Leavers) != (report.Cell{}) {
			return y
		}
	}
	return Year{}
}

// Count returns a count. The cell is empty if none was given.
func (y Year) Count(group, measure string) report.Cell {
	switch n, given := y.Groups[group].Counts[measure]; {
	case !given:
		return report.Cell{}
	case n == core.FigureWithheld:
		return report.Suppressed()
	default:
		return report.Int(int64(n))
	}
}

// Rate returns a count as a percentage of the headcount, if both are shown.
func (y Year) Rate(group, measure string) (percent int, ok bool) {
	n, shown := y.Count(group, measure).Number()
	of, _ := y.Count(group, Headcount).Number()
	if !shown || of == 0 {
		return 0, false
	}
	return int((200*n + of) / (2 * of)), true
}

func (y Year) rateCell(group, measure string) report.Cell {
	if percent, ok := y.Rate(group, measure); ok {
		return report.Percent(percent)
	}
	if y.Count(group, measure) == report.Suppressed() || y.Count(group, Headcount) == report.Suppressed() {
		return report.Suppressed()
	}
	return report.Cell{}
}

// Section returns the year's counts as a table, and its survey as sentences.
func (y Year) Section() report.Section {
	s := report.Section{Heading: fmt.Sprintf("Year ending in %d", y.Year)}
	t := tableOf(report.AlignRight, "Group", "Headcount", "Leavers", "Turnover", "Promoted", "Progression")
	t.Columns = append(t.Columns, report.Column{Title: "Main reason for leaving"})
	for _, g := range Groups {
		if figures, given := y.Groups[g.Key]; given {
			s.Table, t.Rows = t, append(t.Rows, []report.Cell{
				report.Text(g.Label), y.Count(g.Key, Headcount), y.Count(g.Key, Leavers), y.rateCell(g.Key, Leavers),
				y.Count(g.Key, Promoted), y.rateCell(g.Key, Promoted), report.Text(labelOf(Reasons, figures.Reason)),
			})
		}
	}
	for _, q := range SurveyQuestions {
		if results := y.results(q.Key); results != "" {
			s.Paragraphs = append(s.Paragraphs, q.Label+": "+results)
		}
	}
	if y.Source != "" {
		s.Paragraphs = append(s.Paragraphs, "Survey source: "+y.Source)
	}
	return s
}

// FormatPercent writes tenths of a per cent.
func FormatPercent(tenths int) string { return report.Tenths(tenths).String() }
