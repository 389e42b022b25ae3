package main

import (
	"cmp"
	"slices"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/sqlite"
)

// retentionCmd shows or sets how long arrivals' details are kept.
type retentionCmd struct {
	Org  organisation `placeholder:"ODS" help:"The organisation. Default: yours."`
	Days *int         `placeholder:"N" help:"How many days to keep an arrival's details after the last night they need. Details that are already saved keep their deletion date."`
}

// Run shows or sets it.
func (c *retentionCmd) Run(e *env) error {
	return e.with(func(s *sqlite.Store, me marketplace.Me) error {
		org := cmp.Or(string(c.Org), me.Org)
		if c.Days != nil {
			if _, err := e.do(s, marketplace.SetRetention{Org: org, Days: *c.Days}); err != nil {
				return err
			}
		}
		rows, err := s.Organisations(e.ctx)
		if err != nil {
			return err
		}
		i := slices.IndexFunc(rows, func(r marketplace.OrgRow) bool { return r.Code == org })
		if i < 0 {
			return marketplace.Errorf(marketplace.NotFound, "There is no organisation %s in this system. "+
				"See the list with settlectl organisations.", line(org))
		}
		return e.answer(struct {
			Org  string `json:"org"`
			Days int    `json:"days"`
		}{org, rows[i].KeptDays}, func(p *paper) {
			p.f("%s will keep new details about an arrival for %d days after the last night they need.\n", line(rows[i].NameText), rows[i].KeptDays)
		})
	})
}
