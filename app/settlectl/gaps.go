package main

import (
	"cmp"
	"strconv"
	"strings"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers/waiting"
)

// gapsCmd lists what is missing for whom.
type gapsCmd struct {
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

func (c *gapsCmd) filter(e *env) (f arrivals.GapFilter, err error) {
	if c.Within != "" {
		number, weeks := strings.CutSuffix(strings.TrimSuffix(c.Within, "d"), "w")
		if f.Within, err = strconv.Atoi(number); err != nil || f.Within < 1 || f.Within > 9999 {
			return f, core.Errorf(core.Invalid, "Enter a number of days or weeks after --within, such as 21d or 6w.")
		}
		if weeks {
			f.Within *= 7
		}
	}
	org, err := e.organisation(c.Org)
	f.Org = string(org)
	return f, err
}

func (c *gapsCmd) read(e *env, s *sqlite.Store, me command.Me, f arrivals.GapFilter) (gaps arrivals.GapList, _ error) {
	coordinates := me.Roles.Has(core.RoleCoordinator)
	if !c.AllTrusts {
		if coordinates && f.Org == "" && !e.json {
			e.say("This list covers the people you support. To see every trust, add --all-trusts.")
		}
		return s.Gaps(e.ctx, f)
	}
	if !coordinates {
		return gaps, core.Errorf(core.Invalid, "Only coordinators can use --all-trusts. Leave it out to see the people you support.")
	}
	people, err := s.Overview(e.ctx, today.OverviewFilter{GapFilter: f, Lacking: true, EveryOrg: true})
	for _, p := range people {
		gaps.Rows = append(gaps.Rows, p.GapRow)
	}
	return gaps, err
}

// Run lists it.
func (c *gapsCmd) Run(e *env) error {
	f, err := c.filter(e)
	if err != nil {
		return err
	}
	collectLessOften()
	return e.with(func(s *sqlite.Store, me command.Me) error {
		e.sayWhichArrivals(me)
		gaps, err := c.read(e, s, me, f)
		if err != nil {
			return err
		}
		if len(gaps.Rows) == 0 { // which must not be a false all-clear
			wishes, err := s.WaitingForHelp(e.ctx, waiting.Filter{Org: f.Org, Recent: f.Org == "" && !c.AllTrusts})
			if err != nil {
				return err
			}
			e.warn(wishes.Doubt())
		}
		out := []gapOut{}
		var rows [][]string
		for _, r := range gaps.Rows {
			act := cmp.Or(commandLine(r.Act.Do), words("journey", short(r.Arrival)))
			out = append(out, gapOut{
				idText(r.Arrival), r.Name, landing(r.Lands), list(r.Missing()), r.Act.Label, act, list(r.Late), core.MayLackTime(r.Lands),
				r.Colleague,
			})
			rows = append(rows, []string{short(r.Arrival), r.When(core.InstantOf(e.time())), r.Name, r.Summary(), act})
		}
		return e.answer(out, func(p *paper) {
			if p.f("%s.\n", gaps.Headline()); len(rows) > 0 {
				table(p, "ARRIVAL|ARRIVES|NAME|STILL NEEDED|SUGGESTED ACTION", rows)
				return
			}
			for _, r := range gaps.Next {
				p.f("%s arrives on %s.\n", line(r.Name), core.LandingWords(r.Lands, "2 January 2006"))
			}
			if len(gaps.Next) > 0 {
				p.f("This list does not check packs. To see who is ready to travel, run %s.\n", words("arrivals"))
			}
		})
	})
}
