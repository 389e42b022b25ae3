// Package backup makes backups in a folder that the user has chosen, for the window and settlectl alike.
// Start with [MakeIfDue]. [MoveRecovery] keeps the recovery file away from them.
package backup

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"time"

	"settle.example/settle/app/savefile"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
)

const (
	// closingLimit is how long a slow drive can keep Settle from closing.
	closingLimit = time.Minute
	// snapshotName is in the data folder. The store never waits for the chosen folder, so it can always close.
	snapshotName = "backup-in-progress.db"
)

const damageFound = "Some records on this computer are damaged, so Settle is keeping your earlier backups. " +
	"Restore the latest backup that does not have “damaged” in its name, or join again with a new invitation."

var errBusy = core.Errorf(core.Unavailable, "Settle is making a backup. Try again in a minute.")

// Plan returns this computer's plan, without touching the chosen folder.
func Plan(ctx context.Context, s *sqlite.Store) (computer.BackupPlan, error) {
	system, _, err := s.Identity(ctx)
	return computer.ReadBackupPlan(s.Dir(), system), err
}

// UseFolder makes a first backup in a folder and, if that works, chooses the folder for later ones.
func UseFolder(ctx context.Context, s *sqlite.Store, folder string, now time.Time) error {
	folder, err := filepath.Abs(folder)
	if err != nil {
		return err
	}
	if filepath.Base(folder) != computer.BackupSubfolder {
		folder = filepath.Join(folder, computer.BackupSubfolder)
	}
	if savefile.InSharedFolder(ctx, s, folder) {
		return core.Errorf(core.Refused, "You cannot keep backups in your scheme’s shared folder, "+
			"because other members could delete them. Choose a folder that only you can open.")
	}
	return update(ctx, s, func(p *computer.BackupPlan) error {
		err := watch(ctx, filepath.Dir(folder), func(func() error) error { return prepare(folder, s.Dir()) })
		if err != nil {
			return err
		}
		wasSynced, wasLocal := p.Synced, p.Local
		if err := backUp(ctx, s, p, folder, now, computer.OnFolderChosen); err != nil {
			p.Synced, p.Local = wasSynced, wasLocal // the earlier folder is still in use
			return err
		}
		if p.Folder != folder {
			// Only the choice is recorded: an unattended entry under a wrong date would stop this computer saving.
			// A computer that cannot record it needs its backups most.
			_ = accesslog.Export{File: accesslog.AutomaticBackups}.Record(ctx, s)
		}
		p.Folder = folder
		return s.SetSetting(ctx, today.HideSetting(today.StepBackup), "done")
	})
}

// Stop turns automatic backups off, and leaves the files.
func Stop(ctx context.Context, s *sqlite.Store) error {
	return update(ctx, s, func(p *computer.BackupPlan) error {
		p.Folder, p.Problem = "", ""
		return nil
	})
}

// Run makes backups as they become due, until ctx ends. Call [BeforeClosing] once nothing else is saving.
func Run(ctx context.Context, s *sqlite.Store, now func() time.Time, log *slog.Logger) {
	var logged time.Time
	for on := computer.OnOpenOrClose; ctx.Err() == nil; on = computer.OnRoutineCheck {
		problem := MakeIfDue(ctx, s, on, now()) // not logged, because a path may name its user
		if problem != "" && time.Since(logged) >= time.Hour {
			log.Warn("the automatic backup needs attention: see This computer, or run settlectl status")
			logged = time.Now()
		}
		select {
		case <-ctx.Done():
		case <-time.After(computer.BackupCheckInterval):
		}
	}
}

// BeforeClosing backs up any work since the last backup if the folder has room, and returns any problem.
func BeforeClosing(s *sqlite.Store, now time.Time) (problem string) {
	ctx, cancel := context.WithTimeout(context.Background(), closingLimit)
	defer cancel()
	return MakeIfDue(ctx, s, computer.OnOpenOrClose, now)
}

// MakeIfDue makes a backup if one is due. It returns any problem with this attempt, which the plan also keeps.
func MakeIfDue(ctx context.Context, s *sqlite.Store, on computer.BackupOccasion, now time.Time) (problem string) {
	plan, err := Plan(ctx, s)
	if err != nil || plan.Folder == "" {
		return ""
	}
	held, _, err := s.Holdings(ctx)
	isDue := func(p computer.BackupPlan) bool {
		return p.MayBeDue(on, now, held) || p.IsUpgradeDue(stateOf(ctx, s, p))
	}
	if err != nil || !isDue(plan) {
		return ""
	}
	// If another program has the plan, or it cannot be saved, the next call tries again.
	_ = update(ctx, s, func(p *computer.BackupPlan) error {
		if !isDue(*p) {
			return nil
		}
		switch err := backUp(ctx, s, p, p.Folder, now, on); {
		case errors.Is(ctx.Err(), context.Canceled):
			return ctx.Err()
		case err != nil && ctx.Err() != nil:
			p.Problem = "Settle closed before it could finish a backup in " + p.Folder + ". Choose a folder on a faster drive."
		case err != nil:
			p.Problem = core.Sentence(err)
		}
		p.Checked, p.Entries, problem = now, held, p.Problem
		return nil
	})
	return problem
}

// stateOf gives false for whatever Settle cannot tell, which keeps the old backups.
func stateOf(ctx context.Context, s *sqlite.Store, p computer.BackupPlan) (state computer.BackupState) {
	state.Partial, _ = s.HasDroppedRecords(ctx)
	if len(p.Unencrypted()) > 0 { // otherwise the answer does not matter
		state.RecoveryKept, _ = s.IsRecoveryKept(ctx)
	}
	return state
}

// update changes the plan while no other program can.
func update(ctx context.Context, s *sqlite.Store, change func(*computer.BackupPlan) error) error {
	release, ok, err := s.Lock("backups")
	if !ok {
		return cmp.Or(err, error(errBusy))
	}
	defer release()
	discardSnapshot(s) // left by a crash
	defer discardSnapshot(s)
	p, err := Plan(ctx, s)
	if err != nil {
		return err
	}
	was := p
	changeErr := change(&p)
	saveErr := save(ctx, s, &p) // even after a failure, because files may have been written or removed
	if p.Folder != was.Folder || p.Problem != was.Problem || !p.Made.Equal(was.Made) || len(p.Files) != len(was.Files) {
		s.BackupPlanChanged()
	}
	return cmp.Or(changeErr, saveErr)
}

func discardSnapshot(s *sqlite.Store) {
	for _, name := range []string{snapshotName, snapshotName + partial} {
		_ = os.Remove(filepath.Join(s.Dir(), name)) // if it stays, the next backup says so
	}
}

func save(ctx context.Context, s *sqlite.Store, p *computer.BackupPlan) error {
	file := filepath.Join(s.Dir(), computer.BackupPlanFile)
	return savefile.Write(context.WithoutCancel(ctx), file, "The list of backups", func(w io.Writer) error {
		return json.NewEncoder(w).Encode(p)
	})
}

// backUp brings a folder's backups up to date, and only then deletes older ones. It looks at the folder even if nothing
// has changed, so that a missing drive is reported before there is work to lose.
func backUp(ctx context.Context, s *sqlite.Store, p *computer.BackupPlan, folder string, now time.Time, on computer.BackupOccasion) error {
	known := len(p.Files)
	if err := tidy(ctx, p, folder, nil); err != nil {
		return err
	}
	digest, err := s.Digest(ctx) // before the snapshot, so that a change in between counts as new
	if err != nil {
		return err
	}
	if len(p.Files) < known { // the latest may be among those that have gone
		p.Digest = ""
	}
	var superseded []string // only by a backup that has just been checked
	state := stateOf(ctx, s, *p)
	isDue := on == computer.OnFolderChosen || p.IsUpgradeDue(state) || p.Outdated(now, digest) && p.HasRoom(on, now)
	if isDue {
		superseded = p.Superseded(state)
		if err := addFile(ctx, s, p, folder, now); err != nil {
			return err
		}
		p.Copies = p.CopiesOn(now) + 1
		p.Made, p.Digest = now, digest
	}
	p.Problem = checkRecovery(ctx, folder)
	if p.IsDamaged() {
		p.Problem, superseded = damageFound, nil
	}
	switch err := tidy(ctx, p, folder, append(p.Surplus(folder), superseded...)); {
	case err != nil && ctx.Err() == nil:
		p.Problem = "Settle made a backup, but could not delete its older ones. " +
			"Check that you are allowed to delete files in " + folder + "."
	case err == nil && isDue && !p.IsDamaged():
		p.Partial = state.Partial
	}
	return nil
}

func addFile(ctx context.Context, s *sqlite.Store, p *computer.BackupPlan, folder string, now time.Time) (err error) {
	last := core.Ref{Device: s.Device()}
	if last.Seq, err = s.Length(ctx); err != nil {
		return err
	}
	snapshot := filepath.Join(s.Dir(), snapshotName)
	err = s.Backup(ctx, snapshot, nil)
	damaged := errors.Is(err, sqlite.ErrBackedUpDamage)
	if err != nil && !damaged {
		return err
	}
	if info, err := os.Stat(snapshot); err == nil {
		p.Size = info.Size()
	}
	file := filepath.Join(folder, computer.NewBackupName(s.Device(), now, damaged))
	p.Files = append(p.Files, file)
	if err := save(ctx, s, p); err != nil { // first, so that a crash leaves no file that is never deleted
		return err
	}
	if err := watch(ctx, folder, func(alive func() error) error { return copyFile(s, snapshot, file, alive) }); err != nil {
		return err
	}
	if damaged || p.Local {
		return nil
	}
	return s.NoteBackup(ctx, last)
}
