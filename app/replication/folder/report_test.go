package folder_test

import (
	"context"
	"io/fs"
	"sync/atomic"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"settle.example/settle/app/replication"
	"settle.example/settle/app/replication/folder"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/sync/identity"
)

func (c *laptop) savedProblem() string {
	return must(c.Setting(c.w.Context(), computer.SettingFolderProblem))
}

func TestABrokenFolderIsExplainedAndLosesNothing(t *testing.T) {
	w, sue, tom, _ := newScheme(t)
	for _, c := range []struct {
		operation string
		err       error
		want      string
	}{
		{"list", fs.ErrNotExist, "cannot find the folder"},
		{"list", fs.ErrPermission, "permission to open"},
		{"create", fs.ErrPermission, "read-only"},
		{"create", syscall.ENOSPC, "not full"},
		{"read", syscall.EIO, "cannot open some files"},
	} {
		sue.addGuest()
		tom.addGuest()
		tom.disk.Before = failing(c.operation, c.err)
		w.round(sue, tom, tom)
		expect.Contains(t, tom.savedProblem(), c.want)
		tom.disk.Before = nil
		w.converge(sue, tom)
		expect.Equal(t, tom.savedProblem(), "")
	}
}

func TestAHangingFolderBlocksNothing(t *testing.T) {
	newScheme(t) // starts the compressor, whose channels must not belong to a bubble
	for operation, want := range map[string]string{"list": "not responding", "create": "not responding", "read": "cannot open"} {
		synctest.Test(t, func(t *testing.T) {
			w, sue, tom, _ := newScheme(t)
			sue.addGuest()
			sue.sync()
			tom.addGuest()
			tom.download()
			var hanging atomic.Int32
			release := make(chan struct{})
			tom.disk.Before = func(tried, _ string) error {
				if tried != operation {
					return nil
				}
				hanging.Add(1)
				<-release
				return syscall.EIO
			}
			open, closeSettle := context.WithCancel(t.Context())
			ended := make(chan error, 1)
			go func() {
				_, err := tom.shared.Flush(open)
				ended <- err
			}()
			synctest.Wait()
			tom.addGuest()
			tom.carry(sue)
			closeSettle()
			synctest.Wait()
			expect.Equal(t, len(ended), 1, "closing does not wait for", operation)

			for range 3 {
				expect.Contains(t, tom.pass().Problem, want)
			}
			expect.Equal(t, hanging.Load(), 2, "calls left hanging")
			close(release)
			synctest.Wait()
			tom.disk.Before = nil
			w.converge(sue, tom)
		})
	}
}

func TestBadFilesAreSkippedAndDeletedAfter30Days(t *testing.T) {
	w, sue, tom, _ := newScheme(t)
	tom.addGuest()
	tom.sync()
	sue.download()
	_, key := sue.identity()
	huge, junk, newer, conflict := sue.newName(), sue.newName(), sue.newName(), sue.newName()+".conflict1"
	const foreign = "0123456789abcdef.settle.conflict1"
	sue.disk.Put(conflict, []byte("copy"))
	sue.disk.Put(foreign, []byte("copy"))
	sue.disk.Files[huge] = folder.File{Size: folder.MaxFile + 1}
	sue.disk.Put(junk, []byte("junk"))
	sue.disk.Put(newer, must(folder.Encrypt([]byte("settle/bundle/4\n"), []identity.Recipient{key.Recipient()})))
	sue.disk.Before = func(operation, name string) error {
		if name == foreign || name == newer && operation == "remove" || (name == huge || name == conflict) && operation == "read" {
			t.Error("Settle tried to", operation, name)
		}
		return nil
	}
	report := sue.pass()
	expect.Equal(t, report.Skipped, 2)
	expect.Contains(t, report.Problem, "newer version")
	expect.Equal(t, sue.guests(), 1)
	w.wait(29 * day)
	expect.Equal(t, sue.pass().Skipped, 2)
	w.wait(day)
	sue.pass() // each deletes at most 10
	expect.Equal(t, sue.pass().Skipped, 0)
	expect.Len(t, sue.disk.Files[conflict].Content, 0)
}

func TestAFileFromTheFutureWarnsUntilItIsReplaced(t *testing.T) {
	w, sue, tom, _ := newScheme(t)
	fast := replication.SharedFolder(tom.Store, func() time.Time { return w.now().Add(3 * day) }).On(tom.disk)
	must(fast.Pass(t.Context()))
	expect.Contains(t, sue.sync().Problem, "clock")
	tom.sync()
	expect.Equal(t, sue.sync().Problem, "")
}

func TestOnlyTheRegistrarIsWarnedOfTheRecoveryFile(t *testing.T) {
	w, sue, _, hana := newScheme(t)
	w.cloud[sqlite.RecoveryName] = []byte("secret")
	expect.Contains(t, sue.sync().Problem, "recovery file")
	expect.Equal(t, hana.sync().Problem, "")
}

func failing(operation string, err error) func(string, string) error {
	return func(tried, _ string) error {
		if tried == operation {
			return err
		}
		return nil
	}
}
