package main

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"settle.example/settle/app/setup"
	"settle.example/settle/assets"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
)

// foundCmd founds a system.
type foundCmd struct {
	System          string            `required:"" placeholder:"NAME" help:"The name of the system."`
	Org             string            `required:"" placeholder:"TRUST" help:"The name or ODS code of your trust or integrated care board."`
	Board           string            `placeholder:"BOARD" help:"The name or ODS code of your integrated care board. Default: the board that covers your trust."`
	Postcode        string            `help:"Your organisation's postcode. You only need this if your organisation is not listed. You will also need to use --org and --board."`
	Person          string            `required:"" placeholder:"NAME" help:"The name your colleagues know you by."`
	Roles           marketplace.Roles `default:"coordinator,registrar,lead,host,volunteer" placeholder:"ROLES" help:"Your roles, separated by commas: coordinator, registrar, lead, host, volunteer, guardian."`
	Rehearsal       bool              `help:"Set up a practice system for training. It is clearly labelled, and you can change its date and time with --now."`
	Recovery        string            `placeholder:"FILE" type:"path" help:"Where to save the recovery file. Default: the data folder."`
	PassphraseFile  string            `placeholder:"FILE" type:"path" help:"Protect the recovery file with a passphrase. Enter the name of a file that has the passphrase on its first line."`
	MailDomains     string            `placeholder:"DOMAINS" help:"Email guests’ names and flights to confirmed hosts and volunteers at these work domains, such as nhs.net. Default: automatic emails do not name guests."`
	RequireApproval bool              `default:"true" negatable:"" help:"Only place people with hosts and volunteers whose checks have been recorded. Default: approval is required."`
	contactFlags
}

// Run founds it.
func (c *foundCmd) Run(e *env) error {
	if err := c.check(); err != nil {
		return err
	}
	if _, err := marketplace.ParseMailDomains(c.MailDomains); err != nil {
		return err
	}
	if !e.now.IsZero() && !c.Rehearsal {
		return setup.NotRehearsal()
	}
	dir, err := e.folder()
	if err != nil {
		return err
	}
	ref, err := assets.Builtin()
	if err != nil {
		return err
	}
	founding, err := c.founding(ref)
	if err != nil {
		return err
	}
	var s *sqlite.Store
	if err := e.unlocking(func(o sqlite.Options) (err error) {
		s, err = setup.Found(e.ctx, dir, ref, founding, o)
		return err
	}); err != nil {
		return err
	}
	if len(s.FormerKeys()) > 0 {
		e.warn("This folder belonged to another system, whose data file is missing. The new system has none of its records. " +
			"To get them back, restore a backup or join that system again, using a different data folder.")
	}
	me, err := s.Me(e.ctx)
	if err == nil && c.RequireApproval {
		policy := safety.UsualPolicy()
		policy.Required = true
		_, err = s.Do(e.ctx, policy)
	}
	if err == nil && c.MailDomains != "" {
		_, err = s.Do(e.ctx, marketplace.SetMailDomains{Domains: c.MailDomains})
	}
	if err = errors.Join(err, c.save(e, s), s.Close()); err != nil {
		return err
	}
	recovery := c.Recovery
	if recovery == "" {
		recovery = filepath.Join(dir, sqlite.RecoveryName)
	}
	if !me.Rehearsal {
		e.say("If a nearby trust already uses Settle, ask them to invite you to their system instead. " +
			"Separate systems cannot share rooms.")
	}
	e.say("The recovery file has been saved as %s. Keep it somewhere safe, away from this computer, and do not share it.", recovery)
	e.warnOfSyncedRecovery(recovery)
	return e.answer(struct {
		System    string `json:"system"`
		Person    string `json:"person"`
		Device    string `json:"device"`
		Rehearsal bool   `json:"rehearsal"`
		Recovery  string `json:"recovery_file"`
	}{me.System, me.Person.String(), me.Device.String(), me.Rehearsal, recovery}, func(p *paper) {
		p.f("%s has been set up. Its first member is %s at %s.\n", line(me.System), line(me.Name), line(me.OrgName))
		p.f("The system includes the trusts covered by %s.\n", ref.OrganisationName(ref.BoardOf(cmp.Or(founding.Board, me.Org))))
		if !c.RequireApproval {
			p.f("Approval of hosts and volunteers is optional, so Settle will only warn about missing checks. " +
				"To require it, run settlectl approvals --require yes.\n")
		}
	})
}

func (c *foundCmd) founding(ref *assets.Reference) (f setup.Founding, err error) {
	f = setup.Founding{System: c.System, Person: c.Person, Roles: c.Roles, Rehearsal: c.Rehearsal, Recovery: c.Recovery}
	if c.Postcode != "" {
		f.OrgName, f.Postcode = c.Org, c.Postcode
	} else if org, err := organisationIn(ref, c.Org); err == nil {
		f.Org = string(org)
	} else {
		return f, usageError{fmt.Errorf("--org: %w. If your organisation is not listed, add --postcode and --board", err)}
	}
	if f.Board = c.Board; c.Board != "" && ref.BoardOf(c.Board) == "" {
		board, err := organisationIn(ref, c.Board+" ICB")
		if err != nil {
			return f, usageError{fmt.Errorf("--board: %w", err)}
		}
		f.Board = string(board)
	}
	f.Passphrase, err = firstLine(c.PassphraseFile)
	return f, err
}

// demoCmd founds the demo system.
type demoCmd struct{}

// Run founds it in the data folder, or in a new one where none was named, and shares a booking between three of its computers.
func (c *demoCmd) Run(e *env) error {
	collectLessOften()
	ref, err := assets.Builtin()
	if err != nil {
		return err
	}
	dir, made := e.dir, false
	if dir == "" {
		if dir, err = os.MkdirTemp("", "settle-demo-"); err != nil {
			return err
		}
		made = true
	}
	if err := setup.Demo(e.ctx, dir, ref, e.time(), nil); err != nil {
		if made {
			err = errors.Join(err, os.RemoveAll(dir))
		}
		return err
	}
	e.dir = dir
	return e.with(func(s *sqlite.Store, me marketplace.Me) error {
		came, err := e.share(s, me, dir)
		if err != nil {
			return err
		}
		return e.printDemo(s, me, dir, came)
	})
}

// restoreCmd restores a backup.
type restoreCmd struct {
	File           string `arg:"" type:"path" help:"The backup file."`
	Recovery       string `placeholder:"FILE" type:"path" help:"The recovery file. You do not need it if you made the backup on this computer and its security key has not changed."`
	PassphraseFile string `placeholder:"FILE" type:"path" help:"A file that has the recovery file's passphrase on its first line."`
}

// Run restores it.
func (c *restoreCmd) Run(e *env) error {
	dir, err := e.folder()
	if err != nil {
		return err
	}
	passphrase, err := firstLine(c.PassphraseFile)
	if err != nil {
		return err
	}
	var s *sqlite.Store
	var done sqlite.Restored
	if err := e.unlocking(func(o sqlite.Options) (err error) {
		s, done, err = sqlite.Restore(e.ctx, c.File, dir, sqlite.Restoring{Recovery: c.Recovery, Passphrase: passphrase, Options: nowAsUsage(o)})
		return err
	}); err != nil {
		return err
	}
	me, err := s.Me(e.ctx)
	if err = errors.Join(err, s.Close()); err != nil {
		return err
	}
	if done.Sentence != "" {
		e.say("%s", done.Sentence)
	}
	device := ""
	if !me.Device.IsZero() {
		device = me.Device.String()
	}
	return e.answer(struct {
		System   string `json:"system"`
		Device   string `json:"device,omitempty"`
		MayWrite bool   `json:"may_write"`
		Kept     string `json:"kept,omitempty"`
	}{me.System, device, done.MayWrite, done.Kept}, func(p *paper) {
		p.f("%s has been restored. Its data is in %s.\n", line(me.System), dir)
		if c.Recovery != "" && me.Roles.Has(marketplace.RoleRegistrar) {
			p.f("%s is a Settle registrar (who manages access). Restoring with the recovery file always gives this role.\n", line(me.Name))
		}
		if done.Kept != "" {
			p.f("%s\n", setup.KeptAside(done.Kept))
		}
	})
}

// firstLine returns the first line of a file; empty if no file is named.
func firstLine(path string) (string, error) {
	if path == "" {
		return "", nil
	}
	b, err := os.ReadFile(path)
	if err != nil {
		return "", marketplace.Errorf(marketplace.NotFound, "Settle cannot read the passphrase from %s. Check the file name.", path)
	}
	first, _, _ := strings.Cut(string(b), "\n")
	return strings.TrimSuffix(first, "\r"), nil
}
