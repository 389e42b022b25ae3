package main

import (
	"path/filepath"

	"settle.example/settle/app/backup"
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

const moveRecoveryLine = "settlectl backup --move-recovery FOLDER"

func backupsOf(p computer.Plan) backupsOut {
	if p.Folder == "" {
		return backupsOut{}
	}
	return backupsOut{Folder: p.Folder, MadeAt: instant(core.InstantOf(p.Made)), Problem: p.Problem}
}

func showBackups(p *paper, plan computer.Plan) {
	for _, sentence := range []string{plan.Sentence(), plan.Problem} {
		if sentence != "" {
			p.f("%s\n", line(sentence))
		}
	}
}

// setUp chooses the backup folder, moves the recovery file, or both.
func (c *backupCmd) setUp(e *env, s *sqlite.Store) error {
	if c.Folder != "" {
		if err := backup.Use(e.ctx, s, c.Folder, e.time()); err != nil {
			return err
		}
	}
	plan, err := backup.Plan(e.ctx, s)
	if err != nil {
		return err
	}
	out := backupsOf(plan)
	if n := len(plan.Files); n > 0 && c.Folder != "" {
		out.File = plan.Files[n-1]
	}
	if c.MoveRecovery != "" {
		if out.Recovery, err = backup.MoveRecovery(e.ctx, s, c.MoveRecovery); err != nil {
			e.warn(plan.Sentence())
			return err
		}
		e.warnOfSyncedRecovery(out.Recovery)
		if plan.Folder != "" {
			e.warn(backup.RecoveryWarning(plan.Folder))
		}
	}
	err = e.answer(out, func(p *paper) {
		if c.Folder != "" {
			showBackups(p, plan)
			p.f("Backups are made while Settle or settlectl node is running, and after other settlectl commands.\n" +
				"They are encrypted. To restore one on a new computer, you will need your scheme’s recovery file. " +
				"Keep that file somewhere else.\n")
		}
		if out.Recovery != "" {
			p.f("The recovery file has been moved to %s. Keep it away from this computer.\n", line(out.Recovery))
		}
	})
	if s.Recovery().Path != "" {
		e.say("One step is left. The recovery file is still on this computer, and would be lost with it. "+
			"To move the file to a USB stick, run %s.", moveRecoveryLine)
	}
	return err
}

func (e *env) recordRecoveryIsSafe(s *sqlite.Store, me command.Me) error {
	if !me.Roles.Has(core.RoleRegistrar) {
		return core.Errorf(core.NotAllowed, "Only a Settle registrar (who manages access) can record this.")
	}
	if s.Recovery().Path != "" {
		return core.Errorf(core.Refused, "The recovery file is still in this data folder. Run %s.", moveRecoveryLine)
	}
	if err := (accesslog.Export{File: accesslog.RecoveryFile}).Record(e.ctx, s); err != nil {
		return err
	}
	return e.answer(struct{}{}, func(p *paper) { p.f("You have recorded that the recovery file is in a safe place.\n") })
}

// lockRecovery locks a recovery file that would undo the passphrase or password store. It never changes a command's result.
func (e *env) lockRecovery() {
	if !e.store.Recovery().Exposed {
		return
	}
	if err := e.store.LockRecovery(); err != nil {
		e.say("Settle could not lock the recovery file in the data folder. %s", core.Sentence(err))
		return
	}
	e.sayRecoveryIsLocked(e.store.Recovery())
}

func (e *env) sayRecoveryIsLocked(r computer.Recovery) {
	e.say("The recovery file is now locked in the data folder, and a copy of it will not work. %s "+
		"To move it to a USB stick, run %s.", r.Risk(), moveRecoveryLine)
}

func (e *env) warnOfSyncedRecovery(file string) {
	if risk := disk.RecoveryRisk(filepath.Dir(file)); risk != "" {
		e.warn(risk + " Print the file or move it to a USB stick. Then delete it from this folder and its recycle bin.")
	}
}

func (e *env) stopBackups(s *sqlite.Store) error {
	if err := backup.Stop(e.ctx, s); err != nil {
		return err
	}
	return e.answer(backupsOut{}, func(p *paper) { p.f("Automatic backups are off. Your existing backups have been kept.\n") })
}

// backUpIfDue ends every command, and never changes its result.
func (e *env) backUpIfDue() {
	if e.ctx.Err() != nil { // a running node or sync has been stopped
		e.warn(backup.BeforeClosing(e.store, e.time()))
	} else {
		e.warn(backup.MakeIfDue(e.ctx, e.store, computer.Routine, e.time()))
	}
}
