package folder

import (
	"context"
	"errors"
	"path/filepath"

	"settle.example/settle/app/backup"
	"settle.example/settle/app/savefile"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
)

// Use starts sharing through a folder, with a first pass. Nothing changes unless Settle can write there. Unless sure is
// set, it fails with [computer.ErrUnfamiliarFolder] if the folder looks like the wrong one.
func (f *Folder) Use(ctx context.Context, path string, sure bool) (Report, error) {
	path, err := filepath.Abs(path)
	if err != nil {
		return Report{}, err
	}
	listed, err := f.list(ctx, path)
	if err != nil {
		return Report{}, err
	}
	if err := f.checkApart(ctx, path); err != nil {
		return Report{}, err
	}
	if !sure {
		if err := f.checkFamiliar(ctx, path, listed); err != nil {
			return Report{}, err
		}
	}
	release, err := f.lock(ctx)
	if err != nil {
		return Report{}, err
	}
	defer release()
	report, err := f.visit(ctx, path, writeAlways)
	if err != nil {
		return Report{}, err
	}
	return report, f.choose(ctx, path, report.Problem)
}

// Stop ends sharing through the folder. This computer's last file stays, since colleagues may not have read it.
func (f *Folder) Stop(ctx context.Context) error {
	release, err := f.lock(ctx)
	if err != nil {
		return err
	}
	defer release()
	return f.choose(ctx, "", "")
}

func (f *Folder) choose(ctx context.Context, path, problem string) error {
	return errors.Join(f.set(ctx, computer.SettingFolder, path), f.set(ctx, computer.SettingFolderProblem, problem),
		f.set(ctx, computer.SettingFolderAsked, ""))
}

// checkApart keeps this computer's keys and unencrypted records out of the folder.
func (f *Folder) checkApart(ctx context.Context, path string) error {
	if f.contains(ctx, path, f.store.Dir()) || f.contains(ctx, f.store.Dir(), path) {
		return core.Errorf(core.Refused, "The shared folder must be separate from Settle’s data folder (%s), "+
			"which holds this computer’s security key. Choose another folder.", f.store.Dir())
	}
	backups, err := backup.Plan(ctx, f.store)
	if err == nil && f.contains(ctx, path, backups.Folder) {
		return core.Errorf(core.Refused, "This folder holds your backups, which other members could delete. "+
			"Choose another folder to share.")
	}
	return err
}

func (f *Folder) checkFamiliar(ctx context.Context, path string, listed map[string]stamp) error {
	system, _, err := f.store.Identity(ctx)
	if err != nil {
		return err
	}
	for name := range listed {
		if belongsTo(system, name) {
			return nil
		}
	}
	asked, err := f.store.Setting(ctx, computer.SettingFolderAsked)
	if err != nil {
		return err
	}
	was, err := f.Path(ctx)
	var advice string
	switch {
	case err != nil:
		return err
	case asked != "":
		advice = "Your invitation says to use the folder called “" + asked + "”. " +
			"If you have only just added that folder to this computer, wait for it to sync."
	case was != "" && was != path:
		advice = "If you move to a new folder, your colleagues must all choose it too."
	case len(listed) > 0:
		advice = "Its other Settle files may be invitations, or belong to another scheme. Check which folder to use."
	default:
		return nil
	}
	refusal := core.Errorf(core.Refused, "“%s” has none of your scheme’s shared files. %s", filepath.Base(path), advice)
	refusal.Err = computer.ErrUnfamiliarFolder
	return refusal
}

// contains reports whether inner is outer or is inside it, by any name. A folder that cannot be reached contains nothing.
func (f *Folder) contains(ctx context.Context, outer, inner string) bool {
	found, _ := within(ctx, &f.watchdog, outer, 0, func() (bool, error) {
		path, err := filepath.Abs(inner)
		return inner != "" && savefile.Within(path, outer), err
	})
	return found
}
