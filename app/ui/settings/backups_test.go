package settings_test

import (
	"context"
	"testing"

	"settle.example/settle/app/ui/settings"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/feature/backupplan"
	"settle.example/settle/internal/test/expect"
)

type backingUp struct {
	machine
	plan backupplan.Plan
}

func (b *backingUp) BackupPlan(context.Context) (backupplan.Plan, error) { return b.plan, nil }
func (b *backingUp) StopBackups(ctx context.Context) error               { return b.UseBackupFolder(ctx, "") }

func (b *backingUp) UseBackupFolder(_ context.Context, folder string) error {
	b.plan = backupplan.Plan{Folder: folder}
	return nil
}

func TestFailingBackupsCanBeRetriedOrStopped(t *testing.T) {
	desk, b := uitest.New(t), &backingUp{plan: backupplan.Plan{Folder: "H:", Problem: "The folder is missing."}}
	desk.Put(settings.New(desk, data{}, b))
	uitest.Wants(t, desk.Page(), "The folder is missing.")
	uitest.Press(t, desk, "Try again")
	expect.Equal(t, b.plan, backupplan.Plan{Folder: "H:"})
	uitest.Press(t, desk, "Stop automatic backups")
	uitest.Wants(t, desk.Page(), "Automatic backups are off. Choose a folder to turn them on.")
}
