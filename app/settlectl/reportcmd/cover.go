package reportcmd

import (
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/progress"
	"settle.example/settle/marketplace/sqlite"
)

// CoverCmd compares the support that each organisation offers and has provided.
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
		out := coverOut{cover.Landed.From, cover.Landed.To, []orgCoverOut{}, cli.OrEmpty(cover.Loans())}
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
