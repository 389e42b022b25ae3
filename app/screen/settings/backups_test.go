package settings_test

import (
	"context"
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/computer"
)

func (m *machine) SuggestBackupFolder() (string, bool)                     { return "", false }
func (m *machine) BackupPlan(context.Context) (computer.BackupPlan, error) { return m.plan, nil }
func (m *machine) StopBackups(ctx context.Context) error                   { return m.UseBackupFolder(ctx, "") }

func (m *machine) UseBackupFolder(_ context.Context, folder string) error {
	m.plan = computer.BackupPlan{Folder: folder}
	return nil
}

func TestFailingBackupsCanBeRetriedOrStopped(t *testing.T) {
	b := &machine{plan: computer.BackupPlan{Folder: "H:", Problem: "The folder is missing."}}
	desk := showMachine(t, b)
	uitest.Wants(t, desk.Page(), "The folder is missing.")
	uitest.Press(t, desk, "Try again")
	expect.Equal(t, b.plan, computer.BackupPlan{Folder: "H:"})
	uitest.Press(t, desk, "Stop automatic backups")
	uitest.Wants(t, desk.Page(), "Automatic backups are off. Choose a folder away from this computer")
}
