package importcmd

import (
	"os"
	"path/filepath"

	"settle.example/settle/app/invite"
	"settle.example/settle/app/replication"
	"settle.example/settle/app/savefile"
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/internal/disk"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/sqlite"
)

// PeopleCmd imports hosts and volunteers.
type PeopleCmd struct {
	importFlags
	photoFlags
	Invite string `placeholder:"FOLDER" type:"path" help:"Also invite people who do not use Settle yet, and save invitations.csv in this folder for a mail merge. Keep the file private."`
}

// Run imports them.
func (c *PeopleCmd) Run(e *cli.Env) error {
	if c.Invite != "" && !c.DryRun {
		if err := e.OpenStore(); err != nil {
			return err
		}
		if err := savefile.RefuseInvitation(e.Ctx, e.Store, c.Invite); err != nil {
			return err
		}
		if err := os.MkdirAll(c.Invite, 0o700); err != nil {
			return core.Errorf(core.Invalid, "%s", cli.OneLine(disk.CannotCreateFolder(c.Invite, err)))
		}
		c.afterwards = func(s *sqlite.Store, p *intake.Plan, a *importAnswer) error { return c.invite(e, s, p, a) }
	}
	c.emails = c.importEmails
	return c.run(e, intake.People)
}

func (c *PeopleCmd) invite(e *cli.Env, s *sqlite.Store, p *intake.Plan, a *importAnswer) (err error) {
	job := invite.MailMerge{Path: filepath.Join(c.Invite, invite.MailMergeFile), Until: core.InstantOf(e.Time().AddDate(0, 0, invite.MailMergeDays))}
	if job.People, err = p.Members(e.Ctx, s); err != nil {
		return err
	}
	if job.Addresses, err = replication.NodeAddresses(e.Ctx, s, e.Time()); err != nil {
		return err
	}
	shared, err := replication.SharedFolder(s, nil).Path(e.Ctx)
	if err != nil {
		return err
	}
	job.HasFolder = shared != ""
	n, err := job.Run(e.Ctx, s)
	if err != nil {
		e.Say("The people have been imported, but not all of them have been invited. Run this command again to invite the rest.")
	}
	if a.Invited = &n; err == nil || n > 0 {
		e.Say("%s", cli.OneLine(job.Summary(n)))
	}
	return err
}
