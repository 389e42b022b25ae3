package importcmd

import (
	"fmt"
	"path/filepath"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/sqlite"
)

// importArg is the import that a command is about.
type importArg struct {
	Import string `arg:"" optional:"" help:"The import’s file name, or its number in settlectl import list. Default: the latest import."`
}

func (c *importArg) find(e *cli.Env, s *sqlite.Store) (*intake.Last, error) {
	all, err := intake.Imports(e.Ctx, s)
	if err != nil {
		return nil, err
	}
	for _, l := range all {
		if c.Import == "" || c.Import == fmt.Sprint(l.Number) || filepath.Base(c.Import) == filepath.Base(l.File) {
			return &l, nil
		}
	}
	if len(all) > 0 {
		return nil, core.Errorf(core.NotFound, "Settle cannot find the import %q. Check settlectl import list.", c.Import)
	}
	return nil, core.Errorf(core.Refused, "There is no import to undo on this computer.")
}

// ListCmd shows the imports that can be undone on this computer.
type ListCmd struct{}

// Run lists the imports, newest first.
func (c *ListCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		all, err := intake.Imports(e.Ctx, s)
		if err != nil {
			return err
		}
		var out []map[string]any
		var rows [][]string
		for _, l := range all {
			partly := len(l.Retry) > 0
			out = append(out, map[string]any{"number": l.Number, "file": l.File, "what": l.What, "rows": l.Rows, "partly_undone": partly})
			rows = append(rows, []string{fmt.Sprint(l.Number), l.File, l.What, fmt.Sprint(l.Rows), cli.If(partly, "Partly undone")})
		}
		return e.Answer(cli.OrEmpty(out), func(p *cli.Paper) { cli.Table(p, "NUMBER|FILE|TYPE|ROWS|STATUS", rows) })
	})
}

// WithdrawCmd stops the searches for the people in one import, and withdraws their unanswered requests.
type WithdrawCmd struct{ importArg }

// Run stops the searches of one cohort.
func (c *WithdrawCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		l, err := c.find(e, s)
		if err != nil {
			return err
		}
		n, err := l.StopSearches(e.Ctx, s)
		if err != nil {
			return err
		}
		return e.Answer(map[string]any{"file": l.File, "stopped": n}, func(p *cli.Paper) {
			p.Printf("Searches and requests stopped for the people in %s: %d.\n", cli.OneLine(l.File), n)
		})
	})
}

// UndoCmd undoes one of this computer's imports.
type UndoCmd struct{ importArg }

// Run takes it back.
func (c *UndoCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		last, err := c.find(e, s)
		if err != nil {
			return err
		}
		u, err := last.Undo(e.Ctx, s, nil)
		if err != nil {
			return err
		}
		stays := []map[string]string{}
		for i, left := range u.Stays {
			stays = append(stays, map[string]string{last.What: left.Subject.String(), "why": left.Why})
			if i < maxPrinted {
				e.Say("Record %s%s was not undone: %s", cli.ShortID(left.Subject), cli.If(left.Name != "", " ("+cli.OneLine(left.Name)+")"), cli.OneLine(left.Why))
			}
		}
		if more := len(u.Stays) - maxPrinted; more > 0 {
			e.Say("Other records not undone: %d.", more)
		}
		if err := e.Answer(struct {
			File  string              `json:"file"`
			Taken int                 `json:"taken_back"`
			Stays []map[string]string `json:"stays"`
		}{last.File, u.Taken, stays}, func(p *cli.Paper) {
			outcome := "finished undoing"
			if u.Taken == 0 {
				outcome = "not undone anything from"
			} else if len(u.Stays) > 0 {
				outcome = "partly undone"
			}
			p.Printf("%s\n", cli.OneLine(fmt.Sprintf("Settle has %s the import of %s. Records undone: %d. Records not undone: %d.", outcome, last.File, u.Taken, len(u.Stays))))
		}); err != nil {
			return err
		}
		if len(u.Stays) > 0 {
			return cli.ErrPartial
		}
		return nil
	})
}
