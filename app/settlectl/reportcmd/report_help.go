package reportcmd

import (
	"errors"
	"io"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/report"
	"settle.example/settle/marketplace/sqlite"
)

// HelpReportCmd reports the help that volunteers gave.
type HelpReportCmd struct{ reportFlags }

// Help explains the figures.
func (*HelpReportCmd) Help() string {
	return report.HelpCounted + "\n\nWhen you use --by, host_org means the volunteer's organisation, and area means the area " +
		"where the guest works."
}

// Run reports it.
func (c *HelpReportCmd) Run(e *cli.Env) error {
	if c.By&nights.BySupply != 0 {
		return cli.UsageError{Err: errors.New("only nights can be grouped by supply. Choose another value for --by")}
	}
	return c.withHelp(e, func(_ *sqlite.Store, h report.Help) error {
		err := c.deliver(e, func(w io.Writer) error {
			if c.Format == "json" {
				return (&cli.Env{Out: w, JSON: true}).Answer(helpGivenOf(h), nil)
			}
			return c.writeReport(w, h.Report())
		})
		if err == nil && c.Out != "" && h.Withheld() {
			c.pointToInternal(e, h.WhyWithheld())
		}
		return err
	})
}

// helpGivenOut is the report in JSON. A figure that is withheld is null.
type helpGivenOut struct {
	Rows       []helpRowOut   `json:"rows"`
	Total      helpFiguresOut `json:"total"`
	Waiting    *int64         `json:"people_waiting"`
	Suppressed int            `json:"suppressed"`
	Internal   bool           `json:"internal"`
}

type helpRowOut struct {
	Month    string `json:"month,omitempty"`
	HostOrg  string `json:"host_org,omitempty"`
	GuestOrg string `json:"guest_org,omitempty"`
	Area     string `json:"area,omitempty"`
	Group    string `json:"staff_group,omitempty"`
	helpFiguresOut
}

type helpFiguresOut struct {
	Pickups   *int64 `json:"pickups"`
	Buddies   *int64 `json:"buddies"`
	Mentoring *int64 `json:"mentoring"`
	Coaching  *int64 `json:"coaching"`
	Practical *int64 `json:"practical"`
}

func helpFigures(c report.HelpCells) helpFiguresOut {
	return helpFiguresOut{
		Pickups: number(c[nights.HelpPickups]), Buddies: number(c[nights.HelpBuddies]), Mentoring: number(c[nights.HelpMentoring]),
		Coaching: number(c[nights.HelpCoaching]), Practical: number(c[nights.HelpPractical]),
	}
}

func helpGivenOf(h report.Help) helpGivenOut {
	rows, total, suppressed := h.Published()
	out := helpGivenOut{[]helpRowOut{}, helpFigures(total), number(h.PublishedWaiting()), suppressed, h.Scope.Internal}
	for i, r := range h.Rows {
		o := helpRowOut{"", r.HostOrg, r.GuestOrg, r.Area, r.Group, helpFigures(rows[i])}
		if h.Scope.By&nights.ByMonth != 0 {
			o.Month = r.Month.Time().Format("2006-01")
		}
		out.Rows = append(out.Rows, o)
	}
	return out
}
