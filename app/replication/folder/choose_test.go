package folder_test

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"settle.example/settle/app/replication"
	"settle.example/settle/app/replication/folder"
	"settle.example/settle/app/savefile"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

func TestChoosingAFolderOnDisk(t *testing.T) {
	w, sue := newWorld(t)
	tom := sue.admit("Tom", core.RoleLead)
	hers, his := replication.SharedFolder(sue.Store, w.now), replication.SharedFolder(tom.Store, w.now)
	for path, want := range map[string]string{
		w.path:                                "cannot find",
		filepath.Join(tom.Dir(), "settle.db"): "cannot find",
		tom.Dir():                             "separate from",
		filepath.Dir(tom.Dir()):               "separate from",
		filepath.Join(tom.Dir(), "keys"):      "separate from",
		t.TempDir():                           "use the folder called “Settle sharing”",
	} {
		_, err := his.Use(t.Context(), path, false)
		expect.Contains(t, core.Sentence(err), want, path)
		expect.Equal(t, must(his.Path(t.Context())), "")
	}
	expect.NoError(t, os.Mkdir(w.path, 0o700))
	must(hers.Pass(t.Context()))
	must(his.Use(t.Context(), w.path, false))
	expect.Equal(t, must(hers.Pass(t.Context())).Readers, 1)
	expect.Contains(t, core.Sentence(savefile.RefuseInvitation(t.Context(), sue, filepath.Join(w.path, "Lea.settle"))), "privately")

	expect.NoError(t, os.RemoveAll(w.path))
	expect.Equal(t, must(his.Flush(t.Context())).Failed, true)
	_, err := os.Stat(w.path)
	expect.Equal(t, errors.Is(err, fs.ErrNotExist), true, "a missing folder is not made again")
	expect.NoError(t, his.Stop(t.Context()))
	expect.Equal(t, tom.savedProblem(), "")
	expect.Equal(t, must(his.Flush(t.Context())), folder.Report{})
}
