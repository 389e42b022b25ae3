package cli

import (
	"cmp"
	"slices"
	"strings"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/directory"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
)

// WithDirectory runs do with the directory of the organisation that [OwnerFlag.WithOwner] chooses.
func (f OwnerFlag) WithDirectory(e *Env, do func(*sqlite.Store, *directory.Directory) error) error {
	return f.WithOwner(e, func(s *sqlite.Store, org string) error {
		d, err := s.Directory(e.Ctx, org)
		if err != nil {
			return err
		}
		return do(s, d)
	})
}

// OwnerFlag says whose paragraphs or steps are meant.
type OwnerFlag struct {
	Org string `placeholder:"ODS" help:"The organisation. For all organisations, enter “system”. Default: your organisation."`
}

// WithOwner runs do with the organisation's code, which is "" for the whole system.
func (f OwnerFlag) WithOwner(e *Env, do func(s *sqlite.Store, org string) error) error {
	return e.WithStore(func(s *sqlite.Store, me command.Me) error {
		if strings.EqualFold(f.Org, "system") {
			return do(s, "")
		}
		org, err := e.Organisation(cmp.Or(f.Org, me.Org))
		if err != nil {
			return UsageError{Err: err}
		}
		rows, err := s.Organisations(e.Ctx)
		if err != nil {
			return err
		}
		if !slices.ContainsFunc(rows, func(r members.OrgRow) bool { return r.Code == string(org) }) {
			return core.Errorf(core.NotFound, "%s is not an organisation in this system. "+
				"To see the list, run settlectl organisations.", OneLine(string(org)))
		}
		return do(s, string(org))
	})
}
