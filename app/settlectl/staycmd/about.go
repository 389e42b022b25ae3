package staycmd

import (
	"time"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
)

// AboutCmd shows the rules that Settle applies. It needs no data folder.
type AboutCmd struct {
	Rules aboutRulesCmd `cmd:"" help:"List the legal and tax rules that Settle follows, with their sources and the dates they were checked."`
}

// aboutRulesCmd lists the rules.
type aboutRulesCmd struct{}

// ruleOut is a rule in effect today.
type ruleOut struct {
	Rule       string `json:"rule"`
	About      string `json:"about"`
	Says       string `json:"says"`
	Number     int64  `json:"number,omitempty"`
	Unit       string `json:"unit"`
	From       string `json:"applies_from,omitempty"`
	Source     string `json:"source"`
	Confidence string `json:"confidence"`
	Checked    string `json:"checked"`
	Stale      bool   `json:"stale"`
}

// Run lists them.
func (c *aboutRulesCmd) Run(e *cli.Env) error {
	today := core.DateOf(e.Time())
	rules := rooms.RulesInForce(today)
	out := make([]ruleOut, len(rules))
	for i, r := range rules {
		out[i] = ruleOut{
			Rule: r.Key, About: r.About, Says: r.String(), Number: r.Number, Unit: r.Unit, Source: r.Source, Confidence: r.Confidence,
			Checked: r.Checked.Format(time.DateOnly), Stale: rooms.StaleRuleNote(today, r.Key) != "",
		}
		if !r.From.IsZero() {
			out[i].From = r.From.Format(time.DateOnly)
		}
	}
	return e.Answer(out, func(p *cli.Paper) {
		p.Printf("Settle follows these rules for England. This is not legal or tax advice.\n")
		for _, r := range rules {
			p.Printf("\n%s\n  %s\n  %s\n", r.About, r, rooms.RuleSource(today, r.Key))
		}
	})
}
