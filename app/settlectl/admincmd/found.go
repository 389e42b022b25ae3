package admincmd

import (
	"cmp"
	"errors"
	"fmt"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/app/setup"
	"settle.example/settle/assets"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
)

// FoundCmd founds a system.
type FoundCmd struct {
	System          string     `required:"" placeholder:"NAME" help:"The name of the system."`
	Org             string     `required:"" placeholder:"TRUST" help:"The name or ODS code of your trust or integrated care board."`
	Board           string     `placeholder:"BOARD" help:"The name or ODS code of your integrated care board. Default: the board that covers your trust."`
	Postcode        string     `help:"Your organisation's postcode. You only need this if your organisation is not listed. You will also need to use --org and --board."`
	Person          string     `required:"" placeholder:"NAME" help:"The name your colleagues know you by."`
	Roles           core.Roles `default:"coordinator,registrar,lead,host,volunteer" placeholder:"ROLES" help:"Your roles, separated by commas: coordinator, registrar, lead, host, volunteer, guardian, always-on."`
	Rehearsal       bool       `help:"Set up a practice system for training. It is clearly labelled, and you can change its date and time with --now."`
	Recovery        string     `placeholder:"FILE" type:"path" help:"Where to save the recovery file. Default: it waits in the data folder, and is locked if this computer's key is protected."`
	PassphraseFile  string     `placeholder:"FILE" type:"path" help:"Protect the recovery file with a passphrase. Enter the name of a file that has the passphrase on its first line."`
	MailDomains     string     `placeholder:"DOMAINS" help:"Email guests’ names and flights to confirmed hosts and volunteers at these work domains, such as nhs.net. Default: automatic emails do not name guests."`
	RequireApproval bool       `default:"true" negatable:"" help:"Only place people with hosts and volunteers whose checks have been recorded. Default: approval is required."`
	contactFlags
}

// Run founds it.
func (c *FoundCmd) Run(e *cli.Env) error {
	if err := c.check(); err != nil {
		return err
	}
	if _, err := members.ParseMailDomains(c.MailDomains); err != nil {
		return err
	}
	if !e.Now.IsZero() && !c.Rehearsal {
		return setup.NotRehearsal()
	}
	dir, err := e.Folder()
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
	if err := e.Unlocking(func(o sqlite.Options) (err error) {
		s, err = setup.Found(e.Ctx, dir, ref, founding, o)
		return err
	}); err != nil {
		return err
	}
	if len(s.FormerKeys()) > 0 {
		e.Warn("This folder belonged to another system, whose data file is missing. The new system has none of its records. " +
			"To get them back, restore a backup or join that system again, using a different data folder.")
	}
	me, err := s.Me(e.Ctx)
	waiting := s.Recovery()
	if err = errors.Join(err, c.save(e, s), s.Close()); err != nil {
		return err
	}
	recovery := cmp.Or(c.Recovery, waiting.Path)
	locked := c.Recovery == "" && waiting.Locked
	if !me.Rehearsal {
		e.Say("If a nearby trust already uses Settle, ask them to invite you to their system instead. " +
			"Separate systems cannot share rooms.")
	}
	if locked {
		e.SayRecoveryIsLocked(waiting)
	} else {
		e.Say("The recovery file has been saved as %s. No backup opens on another computer without it. "+
			"Keep it somewhere safe, away from this computer, and do not share it.", recovery)
	}
	warnOfSyncedRecovery(e, recovery)
	return e.Answer(struct {
		System    string `json:"system"`
		Person    string `json:"person"`
		Device    string `json:"device"`
		Rehearsal bool   `json:"rehearsal"`
		Recovery  string `json:"recovery_file"`
		Locked    bool   `json:"recovery_file_locked,omitempty"`
	}{me.System, me.Person.String(), me.Device.String(), me.Rehearsal, recovery, locked}, func(p *cli.Paper) {
		p.Printf("%s has been set up. Its first member is %s at %s.\n", cli.OneLine(me.System), cli.OneLine(me.Name), cli.OneLine(me.OrgName))
		p.Printf("The system includes the trusts covered by %s.\n", ref.OrganisationName(ref.BoardOf(cmp.Or(founding.Board, me.Org))))
		if !c.RequireApproval {
			p.Printf("Approval of hosts and volunteers is optional, so Settle will only warn about missing checks. " +
				"To require it, run settlectl approvals --require yes.\n")
		}
	})
}

func (c *FoundCmd) founding(ref *assets.Reference) (f setup.Founding, err error) {
	f = setup.Founding{System: c.System, Person: c.Person, Roles: c.Roles, Rehearsal: c.Rehearsal, Recovery: c.Recovery}
	f.RequireApproval, f.MailDomains = c.RequireApproval, c.MailDomains
	if c.Postcode != "" {
		f.OrgName, f.Postcode = c.Org, c.Postcode
	} else if org, err := cli.OrganisationIn(ref, c.Org); err == nil {
		f.Org = string(org)
	} else {
		return f, cli.UsageError{Err: fmt.Errorf("--org: %w. If your organisation is not listed, add --postcode and --board", err)}
	}
	if f.Board = c.Board; c.Board != "" && ref.BoardOf(c.Board) == "" {
		board, err := cli.OrganisationIn(ref, c.Board+" ICB")
		if err != nil {
			return f, cli.UsageError{Err: fmt.Errorf("--board: %w", err)}
		}
		f.Board = string(board)
	}
	given, err := cli.ReadPassphrase(c.PassphraseFile)
	f.Passphrase = given.Words
	return f, err
}
