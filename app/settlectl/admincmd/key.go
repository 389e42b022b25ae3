package admincmd

import (
	"fmt"
	"os"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/identity"
)

// PassphraseCmd sets or removes the data folder's passphrase.
type PassphraseCmd struct {
	Set    setPassphraseCmd    `cmd:"" help:"Lock this computer's key with a passphrase, or change the passphrase."`
	Remove removePassphraseCmd `cmd:"" help:"Remove the passphrase. Settle will keep the key in the computer's password store instead. If there is no password store, the key is saved in a file that only you can read."`
}

// setPassphraseCmd sets it.
type setPassphraseCmd struct {
	PassphraseFile string `placeholder:"FILE" type:"path" help:"A file with the new passphrase on its first line. If you do not give a file, Settle asks you to type the passphrase. If you do not have a passphrase yet, Settle first checks for a file named in SETTLE_PASSPHRASE_FILE."`
}

// Run sets it.
func (c *setPassphraseCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		file := c.PassphraseFile
		if way, err := s.Protection(); err != nil {
			return err
		} else if file == "" && way != identity.WayPassphrase {
			file = os.Getenv(cli.PassphraseFile)
		}
		given, err := cli.ReadPassphrase(file)
		passphrase := given.Words
		if err == nil && file == "" {
			passphrase, err = e.AskNewPassphrase()
		}
		if err != nil {
			return err
		}
		if passphrase == "" {
			return core.Errorf(core.Invalid, "The passphrase cannot be empty. To remove it, use settlectl "+
				"passphrase remove.")
		}
		if err := s.SetPassphrase(e.Ctx, passphrase); err != nil {
			return err
		}
		return printProtection(e, s)
	})
}

// removePassphraseCmd removes it.
type removePassphraseCmd struct{}

// Run removes it.
func (c *removePassphraseCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		if err := s.SetPassphrase(e.Ctx, ""); err != nil {
			return err
		}
		return printProtection(e, s)
	})
}

// printProtection says how the key is kept now.
func printProtection(e *cli.Env, s *sqlite.Store) error {
	way, err := s.Protection()
	if err != nil {
		return err
	}
	return e.Answer(struct {
		Key string `json:"key"`
	}{protectionCode(way)}, func(p *cli.Paper) { p.Printf("%s\n", protectionWords[way]) })
}

// protectionCode names a kind of key protection in JSON.
func protectionCode(way identity.Way) string {
	return map[identity.Way]string{identity.WayPlain: "file", identity.WayPassphrase: "passphrase", identity.WaySecret: "keyring"}[way]
}

var protectionWords = map[identity.Way]string{
	identity.WayPlain: "No password store is available, so this computer's key is in a file that only your account can read.",
	identity.WayPassphrase: "This computer's key is locked with your passphrase. " +
		"You cannot reset the passphrase if you forget it, so keep the recovery file away from this computer.",
	identity.WaySecret: "This computer's key is encrypted and protected by the computer's password store.",
}

// RenewCmd switches this computer to a new key.
type RenewCmd struct{}

// Run renews it.
func (c *RenewCmd) Run(e *cli.Env) error {
	return e.WithStore(func(s *sqlite.Store, me command.Me) error {
		done, err := s.Reissue(e.Ctx)
		if err != nil {
			return err
		}
		return e.Answer(struct {
			Device string `json:"device"`
			Former string `json:"former"`
			Cut    int    `json:"cut_entries"`
			Again  int    `json:"written_again"`
			Left   int    `json:"not_written_again"`
		}{s.Device().String(), me.Device.String(), done.Cut, done.Entries, done.Left}, func(p *cli.Paper) {
			p.Printf("This computer now has a new key. %s\n", renewalSummary(done))
		})
	})
}

// renewalSummary summarises the reissue of the old key's entries.
func renewalSummary(done sqlite.Reissued) string {
	if done.Cut == 0 {
		return "The changes you have already made are not affected."
	}
	said := plural.Count(done.Cut, "change was", "changes were") + " made after the data folder was copied. " +
		"Changes made with the old key since then are no longer valid on any computer. " +
		plural.Count(done.Entries, "change has", "changes have") + " been saved again with the new key."
	if done.Left > 0 {
		said += fmt.Sprintf(" %d could not be saved again, so check your most recent work.", done.Left)
	}
	if own := done.Cut - done.Entries - done.Left; own > 0 {
		said += fmt.Sprintf(" %d did not need to be saved again.", own)
	}
	return said + " Earlier changes are not affected."
}
