package reportcmd

import (
	"cmp"
	"slices"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/progress"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/sqlite"
)

// BoardCmd creates a board paper on accommodation, savings and support.
type BoardCmd struct {
	Year   financialYear `xor:"months,to" placeholder:"YEAR" help:"Cover the NHS financial year that starts on 1 April of this year, up to the end of last month."`
	Months int           `xor:"months" help:"The number of months to cover. Default: the latest whole quarters that have 8 guests between them, with rounded figures. With --to, the shortest period that shows figures."`
	To     core.Date     `year:"nearest" xor:"to" placeholder:"DATE" help:"Include only complete months before this date."`

	SinceStart  bool `xor:"months" help:"Cover every complete month since the first stay."`
	LastQuarter bool `xor:"months,to" help:"Cover the last quarter that has ended, such as July to September."`
	Internal    bool `help:"Give exact figures for nights, guests, hosts, rent, hotels, approvals, first calls and support. A lead also gets their own trust's leavers and registrations. It is for the scheme's managers, and no host should read it. Only coordinators can do this."`
	documentFlags
}

// boardOut is the paper in JSON, with its cells as they are printed.
type boardOut struct {
	Title    string            `json:"title"`
	Period   string            `json:"period"`
	Sections []boardSectionOut `json:"sections"`
	Notes    []string          `json:"notes"`
	Internal bool              `json:"internal"`
}

type boardSectionOut struct {
	Heading    string     `json:"heading"`
	Paragraphs []string   `json:"paragraphs,omitempty"`
	Columns    []string   `json:"columns,omitempty"`
	Rows       [][]string `json:"rows,omitempty"`
}

// Run writes the board paper.
func (c *BoardCmd) Run(e *cli.Env) error {
	return withProgress(e, "", func(_ *sqlite.Store, p *progress.Progress, _ string) error {
		if c.LastQuarter {
			c.Months, c.To = 3, nights.PeriodDays(nights.PeriodLastQuarter, p.Today).To
		}
		paper := p.BoardPaper
		if c.isFormat("pdf") || c.isFormat("html") {
			paper = p.PrintedPaper
		}
		r, err := paper(e.Ctx, progress.PaperPeriod{
			Months: c.Months, Before: c.To, Year: c.Year.days.From, SinceStart: c.SinceStart, Internal: c.Internal,
		})
		if err != nil {
			return err
		}
		out := boardOut{Title: r.Title, Period: r.Subtitle, Notes: r.Notes, Internal: r.Internal}
		if r.Internal {
			out.Notes = slices.Concat([]string{report.InternalMark}, r.Notes)
		}
		for _, s := range r.Sections {
			if s.Chart != nil && s.Table == nil { // JSON has no charts
				continue
			}
			rows := cli.PrintedRows(cmp.Or(s.Table, &report.Table{}))
			out.Sections = append(out.Sections, boardSectionOut{s.Heading, s.Paragraphs, rows[0], rows[1:]})
		}
		return c.writeDocument(e, r, out)
	})
}
