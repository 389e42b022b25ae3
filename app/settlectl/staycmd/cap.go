package staycmd

import (
	"cmp"
	"maps"
	"slices"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/assets"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rentcap"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
)

// CapCmd shows or sets the rent cap.
type CapCmd struct {
	Show capShowCmd `cmd:"" default:"1" help:"Show the current rent cap for each area, starting with local areas."`
	Set  capSetCmd  `cmd:"" help:"Change the rent cap percentage, the average rents, the amount for bills or which rooms are capped."`
}

// capShowCmd shows the cap in force.
type capShowCmd struct{}

// capOut is a version of the policy.
type capOut struct {
	Percent int          `json:"percent"`
	From    string       `json:"from"`
	Source  string       `json:"source"`
	Over    int          `json:"listings_over"`
	Areas   []capAreaOut `json:"areas"`

	Bills     core.Pence `json:"bills_week_pence"`
	Breakfast core.Pence `json:"breakfast_week_pence"`
	Meals     core.Pence `json:"meals_week_pence"`
	HomesOnly bool       `json:"homes_only"`
}

type capAreaOut struct {
	Area       string     `json:"area"`
	CapWeek    core.Pence `json:"cap_week_pence"`
	AvgWeek    core.Pence `json:"average_week_pence"`
	Base       core.Pence `json:"base_week_pence,omitempty"`
	Percentile int        `json:"percentile,omitempty"`
	Sample     int        `json:"sample_size,omitempty"`
	Effective  string     `json:"effective,omitempty"`
	Origin     string     `json:"origin,omitempty"`
	WithBills  core.Pence `json:"cap_with_bills_week_pence"`
}

// Run shows it.
func (c *capShowCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		policy, err := capInForce(e, s)
		if err != nil {
			return err
		}
		return e.Answer(capOutOf(policy), func(p *cli.Paper) {
			var ref *assets.Reference
			if ref, p.Err = e.Reference(); p.Err != nil {
				return
			}
			today := core.DateOf(e.Time())
			p.Printf("The cap is %d%% of the average rent. It has applied since %s.\n%s %s\n%s\n\n", policy.Percent, policy.From.Long(), cli.OneLine(policy.Source),
				cmp.Or(rentcap.CautionFor(&policy.Cap), rooms.AveragesAge(&policy.Cap, today)), rooms.ServicesNote(policy.Services, today))
			if policy.HomesOnly {
				p.Printf("%s\n\n", rentcap.HomesOnlyNote)
			}
			var cells [][]string
			areas, _ := ref.AreasLocalFirst(sortedKeys(policy.Areas))
			for _, area := range areas {
				a := capAreaOf(policy, area)
				cells = append(cells, []string{
					a.Area, a.CapWeek.String(), a.AvgWeek.String(), cli.OrNothing(a.Percentile), cli.OrNothing(a.Sample), a.Effective, a.WithBills.String(),
				})
			}
			cli.Table(p, "AREA|WEEKLY CAP|AVERAGE|PERCENTILE|SAMPLE|RATE FROM|CAP WITH BILLS", cells)
		})
	})
}

func capInForce(e *cli.Env, s *sqlite.Store) (*rooms.CapPolicy, error) {
	policies, err := s.CapPolicies(e.Ctx)
	if err != nil {
		return nil, err
	}
	for i := range policies {
		if policies[i].Now {
			return &policies[i], nil
		}
	}
	return nil, core.Errorf(core.NotFound, "There is no rent cap yet. A coordinator can set one with settlectl cap set.")
}

func capOutOf(c *rooms.CapPolicy) capOut {
	out := capOut{Percent: c.Percent, From: c.From.String(), Source: c.Source, Over: c.Over, HomesOnly: c.HomesOnly, Areas: []capAreaOut{}}
	out.Bills, out.Breakfast, out.Meals = c.Services.Bills, c.Services.Breakfast, c.Services.Meals
	for _, area := range sortedKeys(c.Areas) {
		out.Areas = append(out.Areas, capAreaOf(c, area))
	}
	return out
}

func capAreaOf(c *rooms.CapPolicy, area string) capAreaOut {
	limit, a, _ := c.Limit(area)
	withBills, _ := c.LimitWith(area, core.IncludesBills)
	return capAreaOut{area, limit, a.Average, a.Base, a.Percentile, a.Sample, a.Effective.String(), rooms.AverageOrigin(a), withBills}
}

func capText(limit string, notCapped bool) string {
	if notCapped {
		return "Not capped"
	}
	return limit
}

// sortedKeys returns the keys of a map in order.
func sortedKeys[V any](m map[string]V) []string { return slices.Sorted(maps.Keys(m)) }
