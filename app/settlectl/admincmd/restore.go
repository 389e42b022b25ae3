package admincmd

import (
	"errors"
	"strings"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/app/setup"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
)

// RestoreCmd restores a backup.
type RestoreCmd struct {
	File           string `arg:"" type:"path" help:"The backup file."`
	Recovery       string `placeholder:"FILE" type:"path" help:"The recovery file. You need it unless the backup was made in this data folder, and its security key still opens. It does not change your roles."`
	Owner          string `placeholder:"NAME" help:"Only restore the backup if it is from this person's computer."`
	PassphraseFile string `placeholder:"FILE" type:"path" help:"A file that has the recovery file's passphrase on its first line."`
}

// Run restores it.
func (c *RestoreCmd) Run(e *cli.Env) error {
	dir, err := e.Folder()
	if err != nil {
		return err
	}
	given, err := cli.ReadPassphrase(c.PassphraseFile)
	if err != nil {
		return err
	}
	checkOwner := func(owner computer.BackupOwner) error {
		if c.Owner != "" && !strings.EqualFold(strings.TrimSpace(c.Owner), owner.Name) {
			return core.Errorf(core.Refused, "%s Nothing has been restored.", cli.OneLine(owner.Sentence()))
		}
		e.WarnOnce(owner.Sentence())
		return nil
	}
	var s *sqlite.Store
	var done sqlite.Restored
	if err := e.Unlocking(func(o sqlite.Options) error {
		return given.Try(func(passphrase string) (err error) {
			s, done, err = sqlite.Restore(e.Ctx, c.File, dir, sqlite.Restoring{
				Recovery: c.Recovery, Passphrase: passphrase, Options: cli.NowAsUsage(o), CheckOwner: checkOwner,
			})
			return err
		})
	}); err != nil {
		return err
	}
	me, err := s.Me(e.Ctx)
	if err = errors.Join(err, s.Close()); err != nil {
		return err
	}
	if done.Sentence != "" {
		e.Say("%s", done.Sentence)
	}
	device := ""
	if !me.Device.IsZero() {
		device = me.Device.String()
	}
	err = e.Answer(struct {
		System   string `json:"system"`
		Device   string `json:"device,omitempty"`
		MayWrite bool   `json:"may_write"`
		Kept     string `json:"kept,omitempty"`
		Damaged  bool   `json:"damaged,omitempty"`
	}{me.System, device, done.MayWrite, done.Kept, done.Damaged}, func(p *cli.Paper) {
		p.Printf("%s has been restored. Its data is in %s.\n", cli.OneLine(me.System), dir)
		if done.Kept != "" {
			p.Printf("%s\n", setup.KeptAside(done.Kept))
		}
	})
	if err == nil && done.Damaged {
		return cli.ErrPartial
	}
	return err
}
