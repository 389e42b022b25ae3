package reportcmd

import (
	"cmp"
	"io"
	"slices"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/progress"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/sqlite"
)

type ownOrgFlag struct {
	Org cli.Organisation `placeholder:"EMPLOYER" help:"The organisation, by name or code. Default: your organisation."`
}

// withProgress reads the progress of all organisations, and the code of the chosen one.
func withProgress(e *cli.Env, chosen cli.Organisation, f func(s *sqlite.Store, p *progress.Progress, org string) error) error {
	return e.With(func(s *sqlite.Store, _ command.Me) error {
		p, err := progress.Read(e.Ctx, s, e.Time())
		if err != nil {
			return err
		}
		org, err := p.OrgOrOwn(string(chosen))
		if err != nil {
			return err
		}
		return f(s, p, org)
	})
}

type documentFlags struct {
	Format string `enum:"auto,table,csv,json,xlsx,pdf,html" default:"auto" help:"The format: table, csv, json, xlsx, pdf or html. Default: based on the --out file name, or table if there is no file."`
	Out    string `placeholder:"FILE" type:"path" help:"Save the report to this file. Required for xlsx and pdf."`
}

func (c documentFlags) isFormat(name string) bool {
	return c.Format == name || c.Format == "auto" && report.FormatOf(c.Out) == name
}

func (c documentFlags) writeDocument(e *cli.Env, r report.Report, asJSON any) error {
	flags := ReportFlags{Format: c.Format, Out: c.Out, Internal: r.Internal}
	if err := flags.chooseFormat(e); err != nil {
		return err
	}
	return flags.deliver(e, func(w io.Writer) error {
		if flags.Format == "json" {
			return (&cli.Env{Out: w, Json: true}).Answer(asJSON, nil)
		}
		return flags.WriteReport(w, r)
	})
}

type CoverCmd struct {
	Months int `default:"12" help:"The number of past months to include. Only people who arrived in those months are counted. Default: 12."`
	documentFlags
}

// coverOut is the comparison in JSON. A figure that is not shown is null.
type coverOut struct {
	From  core.Date       `json:"from"`
	To    core.Date       `json:"to"`
	Orgs  []orgCoverOut   `json:"organisations"`
	Loans []progress.Loan `json:"could_lend"`
}

type orgCoverOut struct {
	Org      string              `json:"org"`
	Name     string              `json:"name"`
	Arrivals *int64              `json:"arrivals"`
	Received map[string]shareOut `json:"received"`
	Places   map[string]int      `json:"places"`
	Left6    *int64              `json:"left_within_6_months"`
	Left12   *int64              `json:"left_within_12_months"`
}

type shareOut struct {
	Percent *int   `json:"percent"`
	OrMore  bool   `json:"or_more,omitempty"`
	Text    string `json:"text"`

	DueAbout int `json:"due_about,omitempty"` // if fewer than 8 of them received it
}

// Run compares the organisations.
func (c *CoverCmd) Run(e *cli.Env) error {
	return withProgress(e, "", func(_ *sqlite.Store, p *progress.Progress, _ string) error {
		cover, err := p.Cover(e.Ctx, c.Months)
		if err != nil {
			return err
		}
		out := coverOut{cover.Landed.From, cover.Landed.To, []orgCoverOut{}, cli.List(cover.Loans())}
		for _, org := range cover.Orgs {
			out.Orgs = append(out.Orgs, orgCoverOf(cover, org, p.Name(org)))
		}
		return c.writeDocument(e, cover.Report(), out)
	})
}

func orgCoverOf(cover *progress.Cover, org, name string) orgCoverOut {
	out := orgCoverOut{
		org, name, number(cover.Arrivals(org)),
		map[string]shareOut{},
		map[string]int{},
		number(cover.LeftWithin(org, 6)), number(cover.LeftWithin(org, 12)),
	}
	for _, step := range progress.CoverSteps {
		share := cover.Share(org, step.Key)
		o := shareOut{Text: share.Cell().String(), DueAbout: share.FewOf()}
		if percent, orMore, shown := share.Percent(); shown {
			o.Percent, o.OrMore = &percent, orMore
		}
		out.Received[step.Key] = o
	}
	for _, kind := range cover.Kinds {
		if places, offered := cover.Places(org, kind); offered {
			out.Places[kind.String()] = places
		}
	}
	return out
}

type BoardCmd struct {
	Year   financialYear `xor:"months,to" placeholder:"YEAR" help:"Cover the NHS financial year that starts on 1 April of this year, up to the end of last month."`
	Months int           `xor:"months" help:"The number of months to cover. Default: the latest whole quarters that have 8 guests between them, with rounded figures. With --to, the shortest period that shows figures."`
	To     core.Date     `year:"nearest" xor:"to" placeholder:"DATE" help:"Include only complete months before this date."`

	SinceStart  bool `xor:"months" help:"Cover every complete month since the first stay."`
	LastQuarter bool `xor:"months,to" help:"Cover the last quarter that has ended, such as July to September."`
	Internal    bool `help:"Give exact figures for nights, guests, hosts, rent, approvals, first calls and support. It is for the scheme's managers, and no host should read it. Only coordinators can do this."`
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
			c.Months, c.To = 3, nights.Days(nights.LastQuarter, p.Today).To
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
			rows := PrintedRows(cmp.Or(s.Table, &report.Table{}))
			out.Sections = append(out.Sections, boardSectionOut{s.Heading, s.Paragraphs, rows[0], rows[1:]})
		}
		return c.writeDocument(e, r, out)
	})
}

// PrintedRows returns a table's headings, rows and total as text.
func PrintedRows(t *report.Table) [][]string {
	all := make([][]string, 1)
	for _, column := range t.Columns {
		all[0] = append(all[0], column.Title)
	}
	for _, cells := range append(slices.Clip(t.Rows), t.Total) {
		var row []string
		for _, cell := range cells {
			row = append(row, cell.String())
		}
		if row != nil {
			all = append(all, row)
		}
	}
	return all
}
