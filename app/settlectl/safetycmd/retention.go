package safetycmd

import (
	"cmp"
	"slices"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
)

// RetentionCmd shows or sets how long arrivals' details are kept.
type RetentionCmd struct {
	Org  cli.Organisation `placeholder:"ODS" help:"The organisation. Default: your organisation."`
	Days *int             `placeholder:"N" help:"How many days to keep a person's details after the last night they need a bed. This does not change the deletion date for details that are already saved."`
}

// Run shows or sets it.
func (c *RetentionCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, me command.Me) error {
		org := cmp.Or(string(c.Org), me.Org)
		if c.Days != nil {
			if _, err := e.Do(s, amend.SetRetention{Org: org, Days: *c.Days}); err != nil {
				return err
			}
		}
		rows, err := s.Organisations(e.Ctx)
		if err != nil {
			return err
		}
		i := slices.IndexFunc(rows, func(r members.OrgRow) bool { return r.Code == org })
		if i < 0 {
			return core.Errorf(core.NotFound, "%s is not an organisation in this system. "+
				"To see the list, run settlectl organisations.", cli.OneLine(org))
		}
		return e.Answer(struct {
			Org  string `json:"org"`
			Days int    `json:"days"`
		}{org, rows[i].KeptDays}, func(p *cli.Paper) {
			p.Printf("%s will keep a new arrival's details for %d days after the last night they need a bed.\n", cli.OneLine(rows[i].NameText), rows[i].KeptDays)
		})
	})
}
