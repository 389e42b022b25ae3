// Package autobackup makes backups in a folder that the user has chosen, for the window and settlectl alike.
package autobackup

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"time"

	"settle.example/settle/app/internal/wholefile"
	"settle.example/settle/internal/backupplan"
	"settle.example/settle/internal/delivery"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/accesslog"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
)

const (
	// subfolder is created only by Use. So nothing is written to an unmounted drive's empty folder, or to somebody
	// else's USB stick that gets the same drive letter.
	subfolder = "Settle backups"
	// snapshotName is in the data folder. The store never waits for the chosen folder, so it can always close.
	snapshotName = "backup-in-progress.db"
)

var errBusy = marketplace.Errorf(marketplace.Unavailable, "Settle is making a backup. Try again in a minute.")

// Plan returns this computer's plan, without touching the chosen folder.
func Plan(ctx context.Context, s *sqlite.Store) (backupplan.Plan, error) {
	system, _, err := s.Identity(ctx)
	return backupplan.Read(s.Dir(), system), err
}

// Use makes a first backup in a folder and, if that works, chooses the folder for later ones.
func Use(ctx context.Context, s *sqlite.Store, folder string, now time.Time) error {
	folder, err := filepath.Abs(folder)
	if err != nil {
		return err
	}
	if filepath.Base(folder) != subfolder {
		folder = filepath.Join(folder, subfolder)
	}
	shared, err := s.Setting(ctx, delivery.SettingFolder)
	if err != nil {
		return err
	}
	return update(ctx, s, func(p *backupplan.Plan) error {
		err := watch(ctx, filepath.Dir(folder), func(func() error) error { return prepare(folder, s.Dir(), shared) })
		if err != nil {
			return err
		}
		if err := backUp(ctx, s, p, folder, now); err != nil {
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
	return update(ctx, s, func(p *backupplan.Plan) error {
		p.Folder, p.Problem = "", ""
		return nil
	})
}

// Run makes backups as they become due, until ctx ends.
func Run(ctx context.Context, s *sqlite.Store, now func() time.Time, log *slog.Logger) {
	for ctx.Err() == nil {
		if problem := MakeIfDue(ctx, s, now()); problem != "" { // not logged, because a path may name its user
			log.Warn("the automatic backup needs attention: see This computer, or run settlectl status")
		}
		select {
		case <-ctx.Done():
		case <-time.After(5 * time.Minute):
		}
	}
}

// MakeIfDue makes a backup if one is due. It returns any problem with this attempt, which the plan also keeps.
func MakeIfDue(ctx context.Context, s *sqlite.Store, now time.Time) (problem string) {
	if p, err := Plan(ctx, s); err != nil || !p.MayBeDue(now) {
		return ""
	}
	// If another program has the plan, or it cannot be saved, the next call tries again.
	_ = update(ctx, s, func(p *backupplan.Plan) error {
		if !p.MayBeDue(now) {
			return nil
		}
		digest, err := s.Digest(ctx)
		if err == nil && p.Outdated(now, digest) {
			err = backUp(ctx, s, p, p.Folder, now)
		}
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if err != nil {
			p.Problem = marketplace.Sentence(err)
		}
		p.Checked, problem = now, p.Problem
		return nil
	})
	return problem
}

// update changes the plan while no other program can.
func update(ctx context.Context, s *sqlite.Store, change func(*backupplan.Plan) error) error {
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
	return cmp.Or(change(&p), save(ctx, s, &p))
}

func discardSnapshot(s *sqlite.Store) {
	for _, name := range []string{snapshotName, snapshotName + partial} {
		_ = os.Remove(filepath.Join(s.Dir(), name)) // if it stays, the next backup says so
	}
}

func save(ctx context.Context, s *sqlite.Store, p *backupplan.Plan) error {
	file := filepath.Join(s.Dir(), backupplan.FileName)
	return wholefile.Write(context.WithoutCancel(ctx), file, "The list of backups", func(w io.Writer) error {
		return json.NewEncoder(w).Encode(p)
	})
}

// backUp adds a backup to a folder, and only then deletes the oldest.
func backUp(ctx context.Context, s *sqlite.Store, p *backupplan.Plan, folder string, now time.Time) error {
	if err := tidy(ctx, p, folder, len(p.Files)); err != nil {
		return err
	}
	digest, err := s.Digest(ctx) // before the snapshot, so that a change in between counts as new
	if err != nil {
		return err
	}
	last := marketplace.Ref{Device: s.Device()}
	if last.Seq, err = s.Length(ctx); err != nil {
		return err
	}
	snapshot := filepath.Join(s.Dir(), snapshotName)
	if err := s.Backup(ctx, snapshot, nil); err != nil {
		return err
	}
	date := now.In(marketplace.London).Format("2006-01-02-1504")
	file := filepath.Join(folder, fmt.Sprintf("settle-backup-%s-%.8s-%.6s.db", date, s.Device(), rand.Text()))
	p.Files = append(p.Files, file)
	if err := save(ctx, s, p); err != nil { // first, so that a crash leaves no file that is never deleted
		return err
	}
	if err := watch(ctx, folder, func(alive func() error) error { return copyFile(snapshot, file, alive) }); err != nil {
		return err
	}
	p.Made, p.Digest, p.Problem = now, digest, ""
	if tidy(ctx, p, folder, backupplan.Keep) != nil && ctx.Err() == nil {
		p.Problem = "Settle made a backup, but could not delete its older ones. " +
			"Check that you are allowed to delete files in " + folder + "."
	}
	// The plan is saved first, because the note reloads the page that shows it.
	return cmp.Or(save(ctx, s, p), s.NoteBackup(ctx, last))
}
