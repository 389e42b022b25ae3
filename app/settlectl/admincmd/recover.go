package admincmd

import (
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
)

// RecoverCmd makes the user a registrar by the recovery file.
type RecoverCmd struct {
	File           string `arg:"" type:"path" help:"The recovery file."`
	PassphraseFile string `placeholder:"FILE" type:"path" help:"A file with the recovery passphrase on its first line."`
	Stolen         string `and:"stolen" placeholder:"DEVICE" help:"The ID of a stolen computer to remove before you recover access. Settle will undo any changes made on it since it was stolen."`
	Since          string `and:"stolen" placeholder:"WHEN" help:"When the computer was stolen."`
}

// Run recovers.
func (c *RecoverCmd) Run(e *cli.Env) error {
	given, err := cli.ReadPassphrase(c.PassphraseFile)
	if err != nil {
		return err
	}
	return e.WithStore(func(s *sqlite.Store, _ command.Me) error {
		var stolen core.DeviceID
		var since core.Instant
		if c.Stolen != "" {
			if stolen, err = e.Device(s, c.Stolen); err != nil {
				return err
			}
			if since, err = readSince(e, c.Since); err != nil {
				return err
			}
		}
		if err := given.Try(func(passphrase string) error { return s.RecoverFrom(e.Ctx, c.File, passphrase, stolen, since) }); err != nil {
			return err
		}
		me, err := s.Me(e.Ctx)
		if err != nil {
			return err
		}
		return e.Answer(struct {
			Person string   `json:"person"`
			Name   string   `json:"name"`
			Roles  []string `json:"roles"`
		}{me.Person.String(), me.Name, cli.OrEmpty(me.Roles.Names())}, func(p *cli.Paper) {
			if !stolen.IsZero() {
				p.Printf("Computer %s has been removed with effect from %s.\n", stolen.String()[:cli.ShortDigits], since)
			}
			p.Printf("%s is now a Settle registrar (who manages access). The other registrars and coordinators will be told "+
				"about this in their tasks. Next, invite a second registrar and put the recovery file back in a safe place.\n", cli.OneLine(me.Name))
		})
	})
}
