package main

import (
	"os"
	"path/filepath"

	"settle.example/settle/app/invite"
	"settle.example/settle/app/replication"
	"settle.example/settle/app/savefile"
	"settle.example/settle/internal/disk"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
)

// importPeopleCmd imports hosts and volunteers.
type importPeopleCmd struct {
	importFlags
	photoFlags
	Invite string `placeholder:"FOLDER" type:"path" help:"Also invite people who do not use Settle yet, and save invitations.csv in this folder for a mail merge. Keep the file private."`
}

// Run imports them.
func (c *importPeopleCmd) Run(e *env) error {
	if c.Invite != "" && !c.DryRun {
		if err := e.openStore(); err != nil {
			return err
		}
		if err := savefile.RefuseInvitation(e.ctx, e.store, c.Invite); err != nil {
			return err
		}
		if err := os.MkdirAll(c.Invite, 0o700); err != nil {
			return core.Errorf(core.Invalid, "%s", line(disk.Folder(c.Invite, err)))
		}
		c.afterwards = func(s *sqlite.Store, p *intake.Plan, a *importAnswer) error { return c.invite(e, s, p, a) }
	}
	c.emails = c.importEmails
	return c.run(e, intake.People)
}

func (c *importPeopleCmd) invite(e *env, s *sqlite.Store, p *intake.Plan, a *importAnswer) (err error) {
	job := invite.Job{Path: filepath.Join(c.Invite, invite.FileName), Until: core.InstantOf(e.time().AddDate(0, 0, invite.Days))}
	if job.People, err = p.Members(e.ctx, s); err != nil {
		return err
	}
	if job.Addresses, err = replication.Nodes(e.ctx, s, e.time()); err != nil {
		return err
	}
	notice, err := safety.Read(e.ctx, s, safety.ForList, job.People)
	if err != nil {
		return err
	}
	n, err := job.Run(e.ctx, s)
	if n > 0 {
		e.say("%s", line(notice.String()))
	}
	if err != nil {
		e.say("The people have been imported, but not all of them have been invited. Run this command again to invite the rest.")
	}
	if a.Invited = &n; err == nil || n > 0 {
		e.say("%s", line(job.Summary(n)))
	}
	return err
}
