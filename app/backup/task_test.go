package backup

import (
	"os"
	"path/filepath"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
)

// taskAfter returns the detail of Home's reminder after some days with Settle closed.
func (l *laptop) taskAfter(days int) (detail string) {
	l.Now = l.Now.AddDate(0, 0, days)
	a, err := l.Agenda(l.T.Context(), today.Query{Kind: "back_up_work", Limit: 1})
	expect.NoError(l.T, err)
	for _, task := range a.Tasks {
		detail = task.Detail
	}
	return detail
}

func TestTheReminderRecurs(t *testing.T) {
	l := newLaptop(t)
	l.work()
	expect.Equal(t, l.taskAfter(6), "")
	expect.NoError(t, l.Renew(t.Context()))
	expect.Contains(t, l.taskAfter(1), "Choose a backup folder", "work under the old key")
	l.use()
	expect.Equal(t, l.taskAfter(0), "")
	l.work()
	expect.NoError(t, os.RemoveAll(l.drive))
	l.after(day)
	expect.Contains(t, l.taskAfter(6), "The folder is missing")
}

func TestLettersAndExportsNeedNoReminder(t *testing.T) {
	l := newLaptop(t)
	l.use()
	l.World.Do(l.Computer, members.SealLetter{Keys: [][32]byte{{9}}, Fields: map[core.Field]string{core.FieldLetterText: "A concern"}})
	l.World.Do(l.Computer, accesslog.Export{File: accesslog.Packs})
	expect.NoError(t, l.Renew(t.Context()))
	expect.Equal(t, l.taskAfter(30), "")
}

func TestRestoredWorkNeedsNoReminder(t *testing.T) {
	l, file := newLaptop(t), filepath.Join(t.TempDir(), "backup.db")
	l.work()
	expect.NoError(t, l.Backup(t.Context(), file, nil))
	expect.NoError(t, l.Close())
	l.Online, l.Now = nil, l.Now.Add(30*day)
	s, _, err := sqlite.Restore(t.Context(), file, l.Dir(), sqlite.Restoring{Options: l.Options()})
	l.Computer = l.Add(s, err)
	expect.Equal(t, l.taskAfter(0), "")
}

func TestBackupsOnThisComputerDoNotEndTheReminder(t *testing.T) {
	l := newLaptop(t)
	t.Setenv("HOME", l.drive)
	t.Setenv("USERPROFILE", l.drive)
	l.work()
	l.use()
	expect.Contains(t, l.taskAfter(7), "away from this computer")
}

func TestAnotherRegistrarIsAskedUntilTheRecoveryFileIsKnownToBeSafe(t *testing.T) {
	founder := newLaptop(t)
	next := founder.colleague(core.RoleLead | core.RoleRegistrar)
	founder.World.Do(next.Computer, members.RevokeDevice{Device: founder.Store.Device(), Reason: core.ReasonLeft})
	next.backUpUnencrypted()
	tasks := func() []command.Task {
		next.after(0)
		a, err := next.Agenda(t.Context(), today.Query{Kind: "move_recovery_file", Limit: 1})
		expect.NoError(t, err)
		return a.Tasks
	}
	expect.Len(t, tasks(), 1)
	expect.Len(t, next.plan().Unencrypted(), 1)
	next.World.Do(next.Computer, tasks()[0].Ways()[0].Do)
	expect.Len(t, tasks(), 0)
	expect.Len(t, next.plan().Unencrypted(), 0)
}
