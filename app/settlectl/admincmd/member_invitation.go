package admincmd

import (
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/sqlite"
)

// memberChooseCmd resolves an invitation that was used twice.
type memberChooseCmd struct {
	Device string `arg:"" help:"The ID of the computer to keep. You can enter just the first 6 characters."`
}

// Run chooses.
func (c *memberChooseCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		id, err := e.Device(s, c.Device)
		if err != nil {
			return err
		}
		if _, err := e.Do(s, members.ChooseInvitee{Device: id}); err != nil {
			return err
		}
		return printMembers(e, s)
	})
}

// memberWithdrawCmd withdraws an invitation.
type memberWithdrawCmd struct {
	Invitation string `arg:"" help:"The ID of the invitation, from settlectl members. You can enter just the first 6 characters."`
}

// Run withdraws it.
func (c *memberWithdrawCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		ref, err := findInvitation(e, s, c.Invitation)
		if err != nil {
			return err
		}
		if _, err := e.Do(s, members.WithdrawInvitation{Invitation: ref}); err != nil {
			return err
		}
		return printMembers(e, s)
	})
}

// findInvitation finds an invitation by id or prefix. It returns the zero value for an unknown one.
func findInvitation(e *cli.Env, s *sqlite.Store, typed string) (core.Ref, error) {
	rows, err := s.Invitations(e.Ctx)
	if err != nil {
		return core.Ref{}, err
	}
	id, err := cli.Pick("an invitation", typed, func(offset int) ([]core.ID, error) {
		return cli.IDs(rows[min(offset, len(rows)):], nil, func(r query.InvitationRow) core.ID { return r.ID() })
	})
	for _, r := range rows {
		if r.ID() == id {
			return r.Ref, err
		}
	}
	return core.Ref{}, err
}
