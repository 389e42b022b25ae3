package backup

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/privacy/accesslog"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
)

const day = 24 * time.Hour

type laptop struct {
	*storetest.World
	*storetest.Computer
	drive string
}

func newLaptop(t *testing.T) *laptop { return newLaptopWith(t, nil) }

func newLaptopWith(t *testing.T, store sqlite.Vault) *laptop {
	w := &storetest.World{T: t, Now: markettest.Start, Tick: time.Second}
	f, o := markettest.Founding(core.DateOf(w.Now)), w.Options()
	o.Vault = store
	founding := sqlite.Founding{System: f.System, Person: f.Person, Org: f.Org, Roles: f.Roles | core.RoleLead, Rehearsal: true, Orgs: f.Orgs, Cap: f.Cap}
	return &laptop{w, w.Add(sqlite.Found(t.Context(), t.TempDir(), founding, o)), t.TempDir()}
}

func (l *laptop) colleague(roles core.Roles) *laptop {
	return &laptop{l.World, l.World.Invite(l.Computer, members.InvitePerson{Name: "Ben Holt", Org: l.Org, Roles: roles}), l.T.TempDir()}
}

func (l *laptop) use() { expect.NoError(l.T, UseFolder(l.T.Context(), l.Store, l.drive, l.Now)) }

func (l *laptop) work() {
	_, err := l.Store.Invite(l.T.Context(), members.InvitePerson{Name: "Host " + l.Now.Format("Jan 2 15 04 05"), Org: l.Org, Roles: core.RoleHost})
	expect.NoError(l.T, err)
}

func (l *laptop) after(d time.Duration) (problem string) {
	l.Now = l.Now.Add(d)
	return MakeIfDue(l.T.Context(), l.Store, computer.OnRoutineCheck, l.Now)
}

func (l *laptop) files() []string {
	files, err := filepath.Glob(filepath.Join(l.drive, computer.BackupSubfolder, "*"))
	expect.NoError(l.T, err)
	return files
}

func (l *laptop) plan() computer.BackupPlan {
	p, err := Plan(l.T.Context(), l.Store)
	expect.NoError(l.T, err)
	return p
}

func TestWhenBackupsAreMade(t *testing.T) {
	l := newLaptop(t)
	l.use()
	idle := func() {}
	for _, step := range []struct {
		name   string
		before func()
		wait   time.Duration
		files  int
	}{
		{"only the access log changed", func() { l.World.Do(l.Computer, accesslog.Export{File: accesslog.Backup}) }, day, 1},
		{"work", l.work, time.Hour, 2},
		{"more on the same day", l.work, time.Hour, 2},
		{"the next day", l.work, day, 3},
		{"an idle week", idle, 7 * day, 4},
		{"a year fast", idle, 365 * day, 5},
		{"corrected", idle, -364 * day, 6},
		{"it can still save", l.work, day, 7},
	} {
		step.before()
		expect.Equal(t, l.after(step.wait), "", step.name)
		expect.Len(t, l.files(), step.files, step.name)
	}
	before := l.files()
	expect.NoError(t, Stop(t.Context(), l.Store))
	l.after(7 * day)
	expect.Equal(t, l.files(), before)
}

func (l *laptop) isBackedUp() bool {
	digest, err := l.Digest(l.T.Context())
	expect.NoError(l.T, err)
	return l.plan().Digest == digest
}

func TestTheDaysBackupIsReplacedAtEachCheckAndOnClosing(t *testing.T) {
	l := newLaptop(t)
	l.use()
	l.after(0)
	l.work()
	l.after(computer.BackupCheckInterval)
	expect.Equal(t, l.isBackedUp(), true, "within 5 minutes")
	l.work()
	expect.Equal(t, BeforeClosing(l.Store, l.Now), "")
	expect.Equal(t, l.isBackedUp(), true, "on closing")
	before := l.files()
	expect.Len(t, before, 1)
	BeforeClosing(l.Store, l.Now)
	expect.Equal(t, l.files(), before, "nothing has changed")

	expect.NoError(t, os.Remove(before[0]))
	BeforeClosing(l.Store, l.Now)
	expect.Len(t, l.files(), 1, "a deleted backup is made again")
	expect.NoError(t, l.Renew(t.Context()))
	BeforeClosing(l.Store, l.Now)
	expect.Len(t, l.files(), 2, "a new key, as after a restore, replaces nothing")
}

func TestAFailedBackupReplacesNothing(t *testing.T) {
	l := newLaptop(t)
	l.use()
	before := l.files()
	l.work()
	expect.NoError(t, os.MkdirAll(filepath.Join(l.Dir(), snapshotName, "in the way"), 0o700))
	expect.Contains(t, BeforeClosing(l.Store, l.Now), snapshotName)
	expect.Equal(t, l.files(), before)
}

func TestALargeSystemIsNotCopiedAfterEveryCommand(t *testing.T) {
	p := computer.BackupPlan{Folder: "H:", Checked: markettest.Start, Size: 1 << 30}
	expect.Equal(t, p.MayBeDue(computer.OnRoutineCheck, p.Checked, 1), false)
	expect.Equal(t, p.MayBeDue(computer.OnRoutineCheck, p.Checked.Add(time.Hour), 1), true)
}

func TestOnlyItsOwnOldBackupsAreDeleted(t *testing.T) {
	l, other := newLaptop(t), newLaptop(t)
	other.drive = l.drive
	other.use()
	l.use()
	expect.NoError(t, l.Renew(t.Context()))
	l.after(7 * day)
	interrupted := l.plan().Files[1]
	expect.NoError(t, os.Rename(interrupted, interrupted+partial))
	for range computer.BackupsKept {
		expect.Equal(t, l.after(7*day), "")
	}
	expect.Len(t, l.plan().Files, computer.BackupsKept)
	expect.Equal(t, l.files(), append(other.plan().Files, l.plan().Files...))
}

func TestAMissingFolderIsReportedAndNotRecreated(t *testing.T) {
	l := newLaptop(t)
	l.use()
	away := filepath.Join(t.TempDir(), "away")
	expect.NoError(t, os.Rename(l.plan().Folder, away))
	expect.Contains(t, l.after(7*day), "is missing")
	expect.Contains(t, l.plan().Problem, "is missing")
	expect.NoError(t, os.Rename(away, l.plan().Folder))
	l.after(time.Hour)
	expect.Equal(t, l.plan().Problem, "")
	expect.Len(t, l.plan().Files, 2)
}

func TestARefusedFolderLeavesTheChoiceAlone(t *testing.T) {
	l, shared := newLaptop(t), t.TempDir()
	l.use()
	expect.NoError(t, l.SetSetting(t.Context(), computer.SettingFolder, shared))
	for folder, want := range map[string]string{
		l.Dir(): "data folder", filepath.Join(l.Dir(), "keys"): "data folder", shared: "shared folder",
		filepath.Join(l.drive, "typo"): "is missing", l.files()[0]: "cannot save a backup",
	} {
		expect.Contains(t, core.Sentence(UseFolder(t.Context(), l.Store, folder, l.Now)), want)
		expect.Equal(t, l.plan().Folder, filepath.Join(l.drive, computer.BackupSubfolder))
	}
	expect.Equal(t, computer.ReadBackupPlan(l.Dir(), [32]byte{1}).Folder, "", "another system in the same data folder")
}

func TestAFailedCopyLeavesNothing(t *testing.T) {
	l := newLaptop(t)
	l.use()
	before := l.files()
	for cause, want := range map[error]string{syscall.ENOSPC: "full", syscall.EROFS: "read-only", fs.ErrPermission: "permission"} {
		err := copyFile(l.Store, before[0], before[0]+"2", func() error { return cause })
		expect.Contains(t, core.Sentence(explain("E:", err)), want)
		expect.Equal(t, l.files(), before)
	}
}

func TestACopyThatDoesNotReadBackIsNotKept(t *testing.T) {
	l := newLaptop(t)
	l.use()
	before, cut := l.files(), filepath.Join(t.TempDir(), "cut")
	whole, err := os.ReadFile(before[0])
	expect.NoError(t, errors.Join(err, os.WriteFile(cut, whole[:len(whole)-1], 0o600)))
	expect.Contains(t, core.Sentence(copyFile(l.Store, cut, before[0]+"2", func() error { return nil })), "could not read the backup")
	expect.Equal(t, l.files(), before)
}

func TestABlockedFolderIsNotCalledMissing(t *testing.T) {
	folder := filepath.Join(t.TempDir(), computer.BackupSubfolder)
	blocked := &fs.PathError{Op: "mkdir", Path: folder, Err: fs.ErrNotExist}
	expect.Contains(t, core.Sentence(explain(folder, blocked)), "security software")
	expect.NoError(t, os.Mkdir(folder, 0o700))
	blocked.Path = filepath.Join(folder, "backup.db")
	expect.Contains(t, core.Sentence(explain(folder, blocked)), "security software")
}

func TestAHangingFolderIsAbandoned(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		hang := func(func() error) error {
			<-t.Context().Done()
			return nil
		}
		expect.Contains(t, core.Sentence(watch(t.Context(), "H:", hang)), "not responding")
		closing, cancel := context.WithCancel(t.Context())
		cancel()
		expect.Equal(t, errors.Is(watch(closing, "E:", hang), context.Canceled), true)
	})
}

func TestAFolderThatBecomesSyncedGetsFewerBackups(t *testing.T) {
	l := newLaptop(t)
	l.use()
	t.Setenv("OneDriveCommercial", l.drive)
	l.work()
	l.after(computer.BackupCheckInterval)
	expect.Equal(t, l.isBackedUp(), false, "after 5 minutes")
	expect.Contains(t, l.plan().Sentence(), "recycle bin")
	l.after(time.Hour)
	expect.Equal(t, l.isBackedUp(), true, "after an hour")
	l.work()
	BeforeClosing(l.Store, l.Now)
	expect.Equal(t, l.isBackedUp(), true, "on closing")
	expect.NoError(t, os.Remove(l.files()[0]))
	l.work()
	l.after(computer.BackupCheckInterval)
	expect.Len(t, l.files(), 1, "a lost backup is replaced at once")
}

func TestBackupsBesideTheRecoveryFileAreMadeWithAWarning(t *testing.T) {
	for _, place := range []string{"", "work", "work/" + computer.BackupSubfolder, "work/" + computer.BackupSubfolder + "/keys"} {
		l := newLaptop(t)
		file := filepath.Join(l.drive, place, sqlite.RecoveryName)
		l.drive = filepath.Join(l.drive, "work")
		expect.NoError(t, os.MkdirAll(filepath.Join(l.drive, computer.BackupSubfolder, "keys"), 0o700))
		expect.NoError(t, os.WriteFile(file, nil, 0o600))
		l.use()
		expect.Contains(t, l.plan().Problem, "The recovery file is in "+filepath.Dir(file)+",", place)
		l.work()
		expect.Contains(t, l.after(day), "could read everything", place)
		expect.Len(t, l.plan().Files, 2, place)
		expect.NoError(t, os.Remove(file))
		expect.Equal(t, l.after(computer.BackupCheckInterval), "", place)
	}
}

// whileClosed passes the data file to f, then starts Settle again.
func (l *laptop) whileClosed(f func(path string, data []byte) error) {
	expect.NoError(l.T, l.Close())
	l.Online = slices.DeleteFunc(l.Online, func(c *storetest.Computer) bool { return c == l.Computer })
	path := filepath.Join(l.Dir(), "settle.db")
	data, err := os.ReadFile(path)
	expect.NoError(l.T, errors.Join(err, f(path, data)))
	l.Computer = l.Add(sqlite.Open(l.T.Context(), l.Dir(), l.Options()))
}

// backUpUnencrypted leaves 3 days' backups, and their plan, as 0.12.0 did.
func (l *laptop) backUpUnencrypted() (files []string) {
	folder := filepath.Join(l.drive, computer.BackupSubfolder)
	expect.NoError(l.T, os.Mkdir(folder, 0o700))
	for i := range 3 {
		files = append(files, filepath.Join(folder, fmt.Sprintf("settle-backup-2026-01-0%d-0900-00000000-AAAAAA.db", i+1)))
		l.whileClosed(func(_ string, data []byte) error { return os.WriteFile(files[i], data, 0o600) })
	}
	digest, err := l.Digest(l.T.Context())
	expect.NoError(l.T, err)
	expect.NoError(l.T, update(l.T.Context(), l.Store, func(p *computer.BackupPlan) error {
		p.Folder, p.Files, p.Digest, p.Made, p.Checked = folder, files, digest, l.Now, l.Now
		return nil
	}))
	return files
}

func TestTheLastUnencryptedBackupStaysUntilTheRecoveryFileIsKept(t *testing.T) {
	founder := newLaptop(t)
	both := []*laptop{founder, founder.colleague(core.RoleLead)}
	for _, l := range both {
		old := l.backUpUnencrypted()
		for range computer.BackupsKept + 2 {
			expect.Equal(t, l.after(0), "")
			expect.Equal(t, l.plan().Unencrypted(), old[2:])
			expect.Equal(t, l.files()[0], old[2])
			expect.AtLeast(t, len(l.files()), 2, "an encrypted one is made at once")
			l.Now = l.Now.Add(7 * day)
		}
		expect.Contains(t, l.plan().Sentence(), "is not encrypted")
	}
	founder.keepRecovery(false)
	founder.Share()
	for _, l := range both {
		expect.Equal(t, l.after(0), "")
		expect.Len(t, l.plan().Unencrypted(), 0)
		expect.Len(t, l.files(), computer.BackupsKept)
	}
}

func TestBackupsOfOtherPeoplesRecordsGoOnceAComputerHasDroppedThem(t *testing.T) {
	founder := newLaptop(t)
	host := founder.colleague(core.RoleHost)
	host.backUpUnencrypted()
	host.after(0)
	whole := host.files()
	expect.Len(t, whole, 2)
	storetest.Visit(t, host.Store, founder.Store)
	for i := range 2 {
		expect.Equal(t, host.after(time.Duration(i)*7*day), "")
		expect.Len(t, host.files(), i+1)
		expect.Equal(t, slices.Contains(whole, host.files()[0]), false)
	}
}

func TestARecoveryFileThatWasMovedByHandCountsAsKept(t *testing.T) {
	l := newLaptop(t)
	l.backUpUnencrypted()
	l.whileClosed(func(string, []byte) error { return os.Remove(l.Recovery().Path) })
	l.after(0)
	expect.Len(t, l.plan().Unencrypted(), 0)
	expect.Len(t, l.files(), 1)
}

func TestUnencryptedBackupsStayIfTheNewOneFails(t *testing.T) {
	l := newLaptop(t)
	old := l.backUpUnencrypted()
	l.keepRecovery(false)
	expect.NoError(t, os.MkdirAll(filepath.Join(l.Dir(), snapshotName, "in the way"), 0o700))
	expect.Contains(t, l.after(0), snapshotName)
	expect.Equal(t, l.files(), old)
}

func TestDamagedRecordsNeverReplaceASoundBackup(t *testing.T) {
	l := newLaptop(t)
	l.backUpUnencrypted()
	for range computer.BackupsKept {
		l.after(7 * day)
	}
	sound := l.files()
	l.keepRecovery(false)
	l.whileClosed(func(path string, data []byte) error {
		name := []byte(markettest.Founding(core.DateOf(l.Now)).System)
		return os.WriteFile(path, bytes.ReplaceAll(data, name, bytes.ToUpper(name)), 0o600)
	})
	for range computer.BackupsKept + 1 {
		l.work()
		expect.Contains(t, l.after(day), "damaged")
		expect.Equal(t, l.files()[:len(sound)], sound)
		expect.Len(t, l.files(), len(sound)+1, "the latest work is still backed up")
	}
}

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
