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
	"settle.example/settle/marketplace/sqlite"
)

// foundCmd founds a system.
type foundCmd struct {
	System         string            `required:"" placeholder:"NAME" help:"The name of the system."`
	Org            string            `required:"" placeholder:"TRUST" help:"Your trust or integrated care board, by name or ODS code."`
	Board          string            `placeholder:"BOARD" help:"Your integrated care board, by name or ODS code. Default: your trust's board."`
	Postcode       string            `help:"Your organisation's postcode, if the organisation is not listed. Also enter its name with --org and its board with --board."`
	Person         string            `required:"" placeholder:"NAME" help:"Your name, as colleagues know you."`
	Roles          marketplace.Roles `default:"coordinator,registrar,lead,host,volunteer" placeholder:"ROLES" help:"Your roles, separated by commas: coordinator, registrar, lead, host, volunteer, guardian."`
	Rehearsal      bool              `help:"Set up a practice system. It is always labelled as one, and you can set its time with --now."`
	Recovery       string            `placeholder:"FILE" type:"path" help:"Where to save the recovery file. Default: the data folder."`
	PassphraseFile string            `placeholder:"FILE" type:"path" help:"A file whose first line is the passphrase to protect the recovery file."`
}

// Run founds it.
func (c *foundCmd) Run(e *env) error {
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
	me, err := s.Me(e.ctx)
	if err = errors.Join(err, s.Close()); err != nil {
		return err
	}
	recovery := c.Recovery
	if recovery == "" {
		recovery = filepath.Join(dir, sqlite.RecoveryName)
	}
	if !me.Rehearsal {
		e.say("If a nearby trust already uses Settle, ask them for an invitation first, because two systems cannot share rooms.")
	}
	e.say("The recovery file is %s. Keep it somewhere safe, away from this computer, and do not share it.", recovery)
	return e.answer(struct {
		System    string `json:"system"`
		Person    string `json:"person"`
		Device    string `json:"device"`
		Rehearsal bool   `json:"rehearsal"`
		Recovery  string `json:"recovery_file"`
	}{me.System, me.Person.String(), me.Device.String(), me.Rehearsal, recovery}, func(p *paper) {
		p.f("Set up %s for %s at %s.\n", line(me.System), line(me.Name), line(me.OrgName))
		p.f("The system includes the trusts in %s.\n", ref.OrganisationName(ref.BoardOf(cmp.Or(founding.Board, me.Org))))
	})
}

func (c *foundCmd) founding(ref *assets.Reference) (f setup.Founding, err error) {
	f = setup.Founding{System: c.System, Person: c.Person, Roles: c.Roles, Rehearsal: c.Rehearsal, Recovery: c.Recovery}
	if c.Postcode != "" {
		f.OrgName, f.Postcode = c.Org, c.Postcode
	} else if org, err := organisationIn(ref, c.Org); err == nil {
		f.Org = string(org)
	} else {
		return f, usageError{fmt.Errorf("--org: %w. If yours is not listed, add --postcode and --board", err)}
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

// Run founds it in the data folder, or in a new one where none was named, and shares it with two more computers.
func (c *demoCmd) Run(e *env) error {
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
	others, err := os.MkdirTemp("", "settle-demo-others-")
	if err != nil {
		return err
	}
	return e.with(func(s *sqlite.Store, me marketplace.Me) error {
		came, err := e.share(s, me, dir, others)
		if err != nil {
			return err
		}
		return e.printDemo(s, me, dir, came)
	})
}

// restoreCmd restores a backup.
type restoreCmd struct {
	File           string `arg:"" type:"path" help:"The backup file."`
	Recovery       string `placeholder:"FILE" type:"path" help:"The recovery file. You need it if this computer does not have the key of the computer that made the backup."`
	PassphraseFile string `placeholder:"FILE" type:"path" help:"A file whose first line is the passphrase for the recovery file."`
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
		p.f("Restored %s into %s.\n", line(me.System), dir)
		if done.Kept != "" {
			p.f("The previous data has been kept as %s.\n", done.Kept)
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
