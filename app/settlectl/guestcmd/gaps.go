package guestcmd

import (
	"cmp"
	"strconv"
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers/waiting"
)

// GapsCmd lists what is missing for whom.
type GapsCmd struct {
	Within string `placeholder:"21d" help:"Show people who are landing within this number of days or weeks, such as 21d or 6w. The list always includes anyone whose arrangements need to be replaced or changed."`
	Org    string `xor:"scope" placeholder:"ODS" help:"Only show arrivals at this organisation."`

	AllTrusts bool `xor:"scope" help:"For coordinators: show arrivals at every trust. Default: only the people you support."`
}

type gapOut struct {
	Arrival string          `json:"arrival"`
	Name    string          `json:"name"`
	Lands   string          `json:"lands"`
	Missing []arrivals.Want `json:"missing"`
	Act     string          `json:"act"`
	Line    string          `json:"line"`
	Late    []string        `json:"late_steps"`
	NoTime  bool            `json:"time_not_known,omitempty"`

	Colleague bool `json:"colleague,omitempty"` // so Lands is when they were added
}

func (c *GapsCmd) filter(e *cli.Env) (f arrivals.GapFilter, err error) {
	if c.Within != "" {
		number, weeks := strings.CutSuffix(strings.TrimSuffix(c.Within, "d"), "w")
		if f.Within, err = strconv.Atoi(number); err != nil || f.Within < 1 || f.Within > 9999 {
			return f, core.Errorf(core.Invalid, "Enter a number of days or weeks after --within, such as 21d or 6w.")
		}
		if weeks {
			f.Within *= 7
		}
	}
	org, err := e.Organisation(c.Org)
	f.Org = string(org)
	return f, err
}

func (c *GapsCmd) read(e *cli.Env, s *sqlite.Store, me command.Me, f arrivals.GapFilter) (gaps arrivals.GapList, _ error) {
	coordinates := me.Roles.Has(core.RoleCoordinator)
	if !c.AllTrusts {
		if coordinates && f.Org == "" && !e.JSON {
			e.Say("This list covers the people you support. To see every trust, add --all-trusts.")
		}
		return s.Gaps(e.Ctx, f)
	}
	if !coordinates {
		return gaps, core.Errorf(core.Invalid, "Only coordinators can use --all-trusts. Leave it out to see the people you support.")
	}
	people, err := s.Overview(e.Ctx, today.OverviewFilter{GapFilter: f, Lacking: true, EveryOrg: true})
	for _, p := range people {
		gaps.Rows = append(gaps.Rows, p.GapRow)
	}
	return gaps, err
}

// Run lists it.
func (c *GapsCmd) Run(e *cli.Env) error {
	f, err := c.filter(e)
	if err != nil {
		return err
	}
	cli.CollectLessOften()
	return e.WithStore(func(s *sqlite.Store, me command.Me) error {
		sayWhichArrivals(e, me)
		gaps, err := c.read(e, s, me, f)
		if err != nil {
			return err
		}
		if len(gaps.Rows) == 0 { // which must not be a false all-clear
			wishes, err := s.WaitingForHelp(e.Ctx, waiting.Filter{Org: f.Org, Recent: f.Org == "" && !c.AllTrusts})
			if err != nil {
				return err
			}
			e.Warn(wishes.Doubt())
		}
		out := []gapOut{}
		var rows [][]string
		for _, r := range gaps.Rows {
			act := cmp.Or(cli.CommandLine(r.Act.Do), cli.ShellLine("journey", cli.ShortID(r.Arrival)))
			out = append(out, gapOut{
				cli.IDText(r.Arrival), r.Name, landing(r.Lands), cli.OrEmpty(r.Missing()), r.Act.Label, act, cli.OrEmpty(r.Late), core.MayLackTime(r.Lands),
				r.Colleague,
			})
			rows = append(rows, []string{cli.ShortID(r.Arrival), r.When(core.InstantOf(e.Time())), r.Name, r.Summary(), act})
		}
		return e.Answer(out, func(p *cli.Paper) {
			if p.Printf("%s.\n", gaps.Headline()); len(rows) > 0 {
				cli.Table(p, "ARRIVAL|ARRIVES|NAME|STILL NEEDED|SUGGESTED ACTION", rows)
				return
			}
			for _, r := range gaps.Next {
				p.Printf("%s arrives on %s.\n", cli.OneLine(r.Name), core.LandingWords(r.Lands, "2 January 2006"))
			}
			if len(gaps.Next) > 0 {
				p.Printf("This list does not check packs. To see who is ready to travel, run %s.\n", cli.ShellLine("arrivals"))
			}
		})
	})
}
