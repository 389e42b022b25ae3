package savefile_test

import (
	"context"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"settle.example/settle/app/savefile"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

func TestAFailureNamesItsCauseAndLeavesNothingBehind(t *testing.T) {
	for advice, c := range map[string]struct {
		name string
		err  error
	}{
		"does not exist":         {"missing/report.csv", nil},
		"already a folder":       {"folder", nil},
		"do not have permission": {"report.csv", fs.ErrPermission},
		"security software":      {"report.csv", fs.ErrNotExist},
		"disk is not full":       {"report.csv", io.ErrShortWrite},
	} {
		dir := t.TempDir()
		if err := os.Mkdir(filepath.Join(dir, "folder"), 0o700); err != nil {
			t.Fatal(err)
		}
		err := savefile.Write(t.Context(), filepath.Join(dir, c.name), "The report", func(io.Writer) error { return c.err })
		expect.Contains(t, core.Sentence(err), advice)
		left, _ := os.ReadDir(dir)
		expect.Equal(t, len(left), 1)
	}
}

func writing(text string) func(io.Writer) error {
	return func(w io.Writer) error {
		_, err := io.WriteString(w, text)
		return err
	}
}

// dataFolder has room for one holder of its lock.
type dataFolder chan struct{}

func (f dataFolder) AwaitLock(context.Context, string) (release func(), ok bool, err error) {
	f <- struct{}{}
	return func() { <-f }, true, nil
}

// The second export starts while the first is being written, and is refused.
func TestARefusedExportLeavesTheFileOfOneThatOverlappedIt(t *testing.T) {
	path := filepath.Join(t.TempDir(), "list.csv")
	synctest.Test(t, func(t *testing.T) {
		folder, saved, refused := make(dataFolder, 1), make(chan struct{}), make(chan error)
		second := func() {
			refused <- savefile.WriteThen(t.Context(), folder, path, "The list", writing("second"), func(context.Context) error {
				<-saved
				return io.EOF
			})
		}
		expect.NoError(t, savefile.WriteThen(t.Context(), folder, path, "The list", func(w io.Writer) error {
			go second()
			synctest.Wait()
			return writing("first")(w)
		}, func(context.Context) error { return nil }))
		close(saved)
		expect.Contains(t, core.Sentence(<-refused), "could not be saved")
	})
	text, err := os.ReadFile(path)
	expect.NoError(t, err)
	expect.Equal(t, string(text), "first")
}

func TestAFileAndItsRecordAreKeptTogether(t *testing.T) {
	dir := t.TempDir()
	path := filepath.Join(dir, "list.csv")
	read := func() string {
		text, _ := os.ReadFile(path)
		return string(text)
	}
	var recorded []string
	save := func(path, text string, refusal error) bool {
		return savefile.WriteThen(t.Context(), make(dataFolder, 1), path, "The list", writing(text), func(context.Context) error {
			recorded = append(recorded, read())
			return refusal
		}) == nil
	}
	expect.Equal(t, save(dir, "unsaved", nil), false)
	expect.Equal(t, save(path, "refused", io.EOF), false)
	expect.Equal(t, read(), "")
	expect.Equal(t, save(path, "first", nil), true)
	expect.Equal(t, save(path, "second", io.EOF), false)
	expect.Equal(t, read(), "first")
	expect.Equal(t, recorded, []string{"refused", "first", "second"})
}

func TestOnlyAbandonedTemporaryFilesAreRemoved(t *testing.T) {
	dir := t.TempDir()
	for name, age := range map[string]time.Duration{".settle-part-1": time.Hour, ".settle-part-2": 0, ".settle-part-notes": time.Hour} {
		path := filepath.Join(dir, name)
		expect.NoError(t, os.WriteFile(path, nil, 0o600))
		expect.NoError(t, os.Chtimes(path, time.Time{}, time.Now().Add(-age)))
	}
	expect.NoError(t, savefile.Write(t.Context(), filepath.Join(dir, "list.csv"), "The list", writing("")))
	left, _ := fs.Glob(os.DirFS(dir), "*")
	expect.Equal(t, left, []string{".settle-part-2", ".settle-part-notes", "list.csv"})
}
