package admincmd

import (
	"errors"
	"os"
	"path/filepath"

	"settle.example/settle/app/backup"
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/app/setup"
	"settle.example/settle/internal/disk"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/sqlite"
)

// BackupCmd copies all data into one file.
type BackupCmd struct {
	File   string `arg:"" optional:"" type:"path" help:"The backup file to create. It must not already exist."`
	Folder string `xor:"automatic" placeholder:"FOLDER" help:"Back up to this folder now, and then automatically as your records change."`
	Stop   bool   `xor:"automatic,recovery" help:"Stop making automatic backups."`

	MoveRecovery   string `xor:"recovery" placeholder:"FOLDER" help:"Move the recovery file to this folder, away from this computer and its backups."`
	RecoveryIsSafe bool   `xor:"automatic,recovery" help:"As a registrar, record that you have seen the recovery file in a safe place. You only need this if Home asks."`

	NewRecovery     string `xor:"automatic,recovery" placeholder:"FOLDER" help:"As a registrar, save a new recovery file in this folder, because the first one is lost. It only opens later backups."`
	UseRecovery     string `xor:"automatic,recovery" placeholder:"NUMBER" help:"Let the new recovery file with this number open this computer's later backups."`
	DeclineRecovery string `xor:"automatic,recovery" placeholder:"NUMBER" help:"Do not let the new recovery file with this number open them."`
}

// Run copies it.
func (c *BackupCmd) Run(e *cli.Env) error {
	answersRenewal := c.UseRecovery != "" || c.DeclineRecovery != ""
	isAboutRecovery := c.MoveRecovery != "" || c.RecoveryIsSafe || c.NewRecovery != "" || answersRenewal
	if hasOption := c.Folder != "" || c.Stop || isAboutRecovery; hasOption == (c.File != "") {
		return cli.UsageError{Err: errors.New("enter either a file for the backup, --folder FOLDER, --move-recovery FOLDER or --stop")}
	}
	return e.WithStore(func(s *sqlite.Store, me command.Me) error {
		switch {
		case c.RecoveryIsSafe:
			return recordRecoveryIsSafe(e, s, me)
		case c.NewRecovery != "":
			return renewRecovery(e, s, c.NewRecovery)
		case answersRenewal:
			return answerRenewal(e, s, computer.AnswerRenewal{Number: c.UseRecovery + c.DeclineRecovery, Agree: c.UseRecovery != ""})
		case c.Stop:
			return stopBackups(e, s)
		case c.File == "":
			return c.setUp(e, s)
		}
		if err := e.CheckPrivate(c.File); err != nil {
			return err
		}
		recorded, err := setup.Backup(e.Ctx, s, c.File, nil)
		damaged := errors.Is(err, sqlite.ErrBackedUpDamage)
		if damaged {
			e.Say("%s", core.Sentence(err))
		} else if err != nil {
			return err
		}
		if !recorded {
			e.Say("This backup is not in the access log, because this computer cannot save changes.")
		}
		info, err := os.Stat(c.File)
		if err != nil {
			return err
		}
		isPartial, err := s.IsPartial(e.Ctx)
		if err != nil && !damaged {
			return err
		}
		err = e.Answer(struct {
			File    string `json:"file"`
			Bytes   int64  `json:"bytes"`
			Damaged bool   `json:"damaged,omitempty"`
		}{c.File, info.Size(), damaged}, func(p *cli.Paper) {
			p.Printf("The backup has been saved as %s. It is encrypted, so restoring it on another "+
				"computer needs your scheme’s recovery file. Store the 2 files separately.\n", c.File)
			if isPartial {
				p.Printf("The backup only contains your own records, so it cannot restore the whole system.\n")
			}
		})
		if err == nil && damaged {
			return cli.ErrPartial
		}
		return err
	})
}

// backupsOut is the state of automatic backups. It is zero while they are off.
type backupsOut struct {
	Folder   string `json:"folder"`
	File     string `json:"file,omitempty"` // that this command made
	MadeAt   string `json:"made_at,omitempty"`
	Problem  string `json:"problem,omitempty"`
	Recovery string `json:"recovery_file,omitempty"` // that this command moved
}

func backupsOf(p computer.BackupPlan) backupsOut {
	if p.Folder == "" {
		return backupsOut{}
	}
	return backupsOut{Folder: p.Folder, MadeAt: cli.InstantText(core.InstantOf(p.Made)), Problem: p.Problem}
}

func showBackups(p *cli.Paper, plan computer.BackupPlan) {
	for _, sentence := range []string{plan.Sentence(), plan.Problem} {
		if sentence != "" {
			p.Printf("%s\n", cli.OneLine(sentence))
		}
	}
}

// setUp chooses the backup folder, moves the recovery file, or both.
func (c *BackupCmd) setUp(e *cli.Env, s *sqlite.Store) error {
	if c.Folder != "" {
		if err := backup.UseFolder(e.Ctx, s, c.Folder, e.Time()); err != nil {
			return err
		}
	}
	plan, err := backup.Plan(e.Ctx, s)
	if err != nil {
		return err
	}
	out := backupsOf(plan)
	if n := len(plan.Files); n > 0 && c.Folder != "" {
		out.File = plan.Files[n-1]
	}
	if c.MoveRecovery != "" {
		if out.Recovery, err = backup.MoveRecovery(e.Ctx, s, c.MoveRecovery); err != nil {
			e.Warn(plan.Sentence())
			return err
		}
		warnOfSyncedRecovery(e, out.Recovery)
		if plan.Folder != "" {
			e.Warn(backup.RecoveryWarning(plan.Folder))
		}
	}
	err = e.Answer(out, func(p *cli.Paper) {
		if c.Folder != "" {
			showBackups(p, plan)
			p.Printf("Backups are made while Settle or settlectl node is running, and after other settlectl commands.\n" +
				"They are encrypted. To restore one on a new computer, you will need your scheme’s recovery file. " +
				"Keep that file somewhere else.\n")
		}
		if out.Recovery != "" {
			p.Printf("The recovery file has been moved to %s. Keep it away from this computer.\n", cli.OneLine(out.Recovery))
		}
	})
	if s.Recovery().Path != "" {
		e.Say("One step is left. The recovery file is still on this computer, and would be lost with it. "+
			"To move the file to a USB stick, run %s.", cli.MoveRecoveryLine)
	}
	return err
}

func recordRecoveryIsSafe(e *cli.Env, s *sqlite.Store, me command.Me) error {
	if !me.Roles.Has(core.RoleRegistrar) {
		return core.Errorf(core.NotAllowed, "Only a Settle registrar (who manages access) can record this.")
	}
	if s.Recovery().Path != "" {
		return core.Errorf(core.Refused, "The recovery file is still in this data folder. Run %s.", cli.MoveRecoveryLine)
	}
	if err := (accesslog.Export{File: accesslog.RecoveryFile}).Record(e.Ctx, s); err != nil {
		return err
	}
	return e.Answer(struct{}{}, func(p *cli.Paper) { p.Printf("You have recorded that the recovery file is in a safe place.\n") })
}

func renewRecovery(e *cli.Env, s *sqlite.Store, folder string) error {
	path, next, err := backup.RenewRecovery(e.Ctx, s, folder)
	if err != nil {
		return err
	}
	warnOfSyncedRecovery(e, path)
	return e.Answer(struct {
		File string `json:"recovery_file"`
	}{path}, func(p *cli.Paper) { p.Printf("%s\n", cli.OneLine(next)) })
}

func answerRenewal(e *cli.Env, s *sqlite.Store, answer computer.AnswerRenewal) error {
	if _, err := e.Do(s, answer); err != nil {
		return err
	}
	said := "The new recovery file will not open this computer’s later backups."
	if answer.Agree {
		said = "The new recovery file will open this computer’s backups from now on."
	}
	return e.Answer(struct{}{}, func(p *cli.Paper) { p.Printf("%s\n", said) })
}

func warnOfSyncedRecovery(e *cli.Env, file string) {
	if risk := disk.RecoveryFileRisk(filepath.Dir(file)); risk != "" {
		e.Warn(risk + " Print the file or move it to a USB stick. Then delete it from this folder and its recycle bin.")
	}
}

func stopBackups(e *cli.Env, s *sqlite.Store) error {
	if err := backup.Stop(e.Ctx, s); err != nil {
		return err
	}
	return e.Answer(backupsOut{}, func(p *cli.Paper) { p.Printf("Automatic backups are off. Your existing backups have been kept.\n") })
}
