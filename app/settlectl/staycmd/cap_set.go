package staycmd

import (
	"cmp"
	"errors"
	"fmt"
	"reflect"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/assets"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/rentcap"
	"settle.example/settle/marketplace/sqlite"
)

// capSetCmd sets the cap. Whatever no flag changes stays as it is.
type capSetCmd struct {
	Percent        *int              `help:"The cap as a percentage of each area's average rent, from 1 to 100. Default: unchanged."`
	From           core.Date         `placeholder:"DATE" help:"The date the cap starts. Default: today, or 1 April if you are importing next year's rates."`
	Average        map[string]string `mapsep:"none" placeholder:"AREA=AMOUNT" help:"Set an area's average weekly rent, not including bills, such as Leeds=£110. Repeat this option for each area."`
	NewArea        map[string]string `mapsep:"none" placeholder:"AREA=AMOUNT" help:"Add a rental area and its average weekly rent. Repeat this option for each area."`
	Averages       string            `xor:"file" type:"path" placeholder:"FILE" help:"Import the Valuation Office Agency's Shadow List of Rents, or your own CSV or XLSX file with the columns Area and Average."`
	Rates          string            `xor:"file" type:"path" placeholder:"FILE" help:"Import the 30th percentile rents from the Valuation Office Agency's latest Local Housing Allowance workbook."`
	Sheet          string            `help:"The sheet to import, if the workbook has more than one. Default: the 30th percentiles, or the first table of rents."`
	ReplaceEntered bool              `help:"Use with --rates to also replace averages that a coordinator has entered or raised."`
	Raise          float64           `placeholder:"PERCENT" help:"Raise every average by this percentage."`
	AllAreas       bool              `help:"Set a cap for every rental area that does not have one, including areas that were removed."`
	BuiltIn        bool              `help:"Go back to Settle's built-in estimates. This replaces any averages that have been entered."`
	Newer          bool              `help:"Replace older estimates with Settle's newer ones. This keeps any averages that have been entered."`
	Bills          string            `placeholder:"AMOUNT" help:"The weekly amount added to the average for a rent that includes bills, such as £17. Default: unchanged."`
	HomesOnly      *bool             `negatable:"" help:"Cap only the rooms in people's homes, so that university and trust rooms can be offered at any rent. Default: unchanged."`
	Source         string            `help:"Where the new figures come from. Required when you enter, import or raise your own averages."`
	DryRun         bool              `help:"Show the old and new caps without saving anything."`
}

func (c *capSetCmd) change(today core.Date) (change rentcap.Change, err error) {
	change = rentcap.Change{AllAreas: c.AllAreas, BuiltIn: c.BuiltIn, Newer: c.Newer, Raise: c.Raise, HomesOnly: c.HomesOnly}
	if c.Bills != "" {
		bills, err := cli.ParsePence(c.Bills)
		if err != nil {
			return change, cli.UsageError{Err: fmt.Errorf("--bills: %w", err)}
		}
		change.Bills = &bills
	}
	if c.Percent != nil {
		if change.Percent = *c.Percent; change.Percent == 0 {
			return change, cli.UsageError{Err: errors.New("--percent must be from 1 to 100")}
		}
	}
	for i, given := range []map[string]string{c.Average, c.NewArea} {
		for _, area := range sortedKeys(given) {
			week, err := cli.ParsePence(given[area])
			if err != nil {
				return change, cli.UsageError{Err: fmt.Errorf("%s: %w", cli.OneLine(cli.Clip(area)), err)}
			}
			change.Averages = append(change.Averages, rentcap.Average{Area: area, Week: week, New: i == 1})
		}
	}
	if path := cmp.Or(c.Rates, c.Averages); path != "" {
		if change.File, err = intake.ReadRents(path, c.Sheet, c.Rates != ""); err != nil {
			return change, err
		}
		today = max(today, change.File.April)
	}
	if reflect.ValueOf(change).IsZero() {
		return change, cli.UsageError{Err: errors.New("choose what to change, for example with --percent, --average, --raise or --rates")}
	}
	change.From, change.Source, change.ReplaceEntered = cmp.Or(c.From, today), c.Source, c.ReplaceEntered
	return change, nil
}

// Run sets the cap, or shows what would change.
func (c *capSetCmd) Run(e *cli.Env) error {
	change, err := c.change(core.DateOf(e.Time()))
	if err != nil {
		return err
	}
	return e.WithReference(func(s *sqlite.Store, _ command.Me, ref *assets.Reference) error {
		versions, err := s.CapPolicies(e.Ctx)
		if err != nil {
			return err
		}
		proposal, err := rentcap.Propose(ref, versions, change)
		if err != nil {
			return err
		}
		var cmd command.Command = proposal
		switch {
		case c.DryRun:
			cmd = command.Preview{Commands: []command.Command{proposal.Cap}}
		case proposal.NeedsSource:
			return cli.UsageError{Err: errors.New("use --source to say where the new figures come from")}
		}
		if _, err := e.Do(s, cmd); err != nil {
			return err
		}
		if err := c.answer(e, s, proposal); err != nil || len(proposal.Skipped) == 0 {
			return err
		}
		return cli.ErrPartial
	})
}

type capChangeOut struct {
	Area string     `json:"area"`
	Old  core.Pence `json:"old_cap_week_pence"`
	New  core.Pence `json:"new_cap_week_pence"`
}

func (c *capSetCmd) answer(e *cli.Env, s *sqlite.Store, proposal *rentcap.Proposal) error {
	policy := proposal.Policy()
	rooms, err := s.RoomsOver(e.Ctx, proposal.Cap)
	if err != nil {
		return err
	}
	policy.Over = rooms.Over
	changes := []capChangeOut{}
	var cells [][]string
	for _, d := range proposal.Differences {
		changes = append(changes, capChangeOut(d))
		cells = append(cells, []string{d.Area, cmp.Or(cli.If(d.Old > 0, d.Old.String()), "none"), d.New.String()})
	}
	e.Warn(proposal.Notes...)
	if proposal.Older != "" && e.JSON { // otherwise it follows the long table
		e.Warn(proposal.Older)
	}
	e.Warn(proposal.Skipped...)
	return e.Answer(struct {
		capOut
		Changes []capChangeOut `json:"changes"`
		Skipped []string       `json:"skipped"`
		DryRun  bool           `json:"dry_run"`
	}{capOutOf(&policy), changes, cli.OrEmpty(proposal.Skipped), c.DryRun}, func(p *cli.Paper) {
		if len(cells) > 0 {
			cli.Table(p, "AREA|OLD CAP|NEW CAP", cells)
		}
		p.Printf("%s %d%% of the average rent from %s.\nAreas with a new cap: %d. Live rooms over the cap: %d of %d.\n",
			cmp.Or(cli.If(c.DryRun, "Nothing has been saved. The cap would be"), "The cap is"), policy.Percent, policy.From.Long(), len(changes), rooms.Over, rooms.Live)
		cli.Pairs(p, "Note:", rentcap.CautionFor(&policy.Cap), "Warning:", proposal.Older)
	})
}
