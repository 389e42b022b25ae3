package admincmd

import (
	"path/filepath"

	"settle.example/settle/app/backup"
	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/internal/disk"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/sqlite"
)

// backupsOut is the state of automatic backups. It is zero while they are off.
type backupsOut struct {
	Folder   string `json:"folder"`
	File     string `json:"file,omitempty"` // that this command made
	MadeAt   string `json:"made_at,omitempty"`
	Problem  string `json:"problem,omitempty"`
	Recovery string `json:"recovery_file,omitempty"` // that this command moved
}

func backupsOf(p computer.Plan) backupsOut {
	if p.Folder == "" {
		return backupsOut{}
	}
	return backupsOut{Folder: p.Folder, MadeAt: cli.Instant(core.InstantOf(p.Made)), Problem: p.Problem}
}

func showBackups(p *cli.Paper, plan computer.Plan) {
	for _, sentence := range []string{plan.Sentence(), plan.Problem} {
		if sentence != "" {
			p.F("%s\n", cli.Line(sentence))
		}
	}
}

// setUp chooses the backup folder, moves the recovery file, or both.
func (c *BackupCmd) setUp(e *cli.Env, s *sqlite.Store) error {
	if c.Folder != "" {
		if err := backup.Use(e.Ctx, s, c.Folder, e.Time()); err != nil {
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
			p.F("Backups are made while Settle or settlectl node is running, and after other settlectl commands.\n" +
				"They are encrypted. To restore one on a new computer, you will need your scheme’s recovery file. " +
				"Keep that file somewhere else.\n")
		}
		if out.Recovery != "" {
			p.F("The recovery file has been moved to %s. Keep it away from this computer.\n", cli.Line(out.Recovery))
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
	return e.Answer(struct{}{}, func(p *cli.Paper) { p.F("You have recorded that the recovery file is in a safe place.\n") })
}

func warnOfSyncedRecovery(e *cli.Env, file string) {
	if risk := disk.RecoveryRisk(filepath.Dir(file)); risk != "" {
		e.Warn(risk + " Print the file or move it to a USB stick. Then delete it from this folder and its recycle bin.")
	}
}

func stopBackups(e *cli.Env, s *sqlite.Store) error {
	if err := backup.Stop(e.Ctx, s); err != nil {
		return err
	}
	return e.Answer(backupsOut{}, func(p *cli.Paper) { p.F("Automatic backups are off. Your existing backups have been kept.\n") })
}
