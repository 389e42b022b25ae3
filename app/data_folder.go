package app

import (
	"cmp"
	"context"
	"errors"

	"settle.example/settle/app/replication"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/forms"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
)

// SharedFolder implements [forms.FolderSource].
func (d data) SharedFolder(ctx context.Context) (_ forms.FolderState, failed error) {
	read := func(key string) string {
		value, err := d.Setting(ctx, key)
		failed = errors.Join(failed, err)
		return value
	}
	now := forms.FolderState{
		Path: read(computer.SettingFolder), Asked: read(computer.SettingFolderAsked), Problem: read(computer.SettingFolderProblem),
	}
	return now, failed
}

// UseFolder implements [forms.FolderSource].
func (d data) UseFolder(ctx context.Context, path string, sure bool) (string, error) {
	if apart, err := d.Setting(ctx, ui.SettingApart); err != nil {
		return "", err
	} else if apart != "" {
		return "", core.Errorf(core.Refused, "Sharing is turned off for this system. Turn it on from the Sharing page first.")
	}
	report, err := replication.SharedFolder(d.Store, nil).Use(ctx, path, sure)
	return cmp.Or(report.Problem, report.Company()), err
}

// StopFolder implements [forms.FolderSource].
func (d data) StopFolder(ctx context.Context) error {
	return replication.SharedFolder(d.Store, nil).Stop(ctx)
}
