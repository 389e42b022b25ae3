package storetest

import (
	"io/fs"
	"os"
	"path/filepath"
	"reflect"
	"sync"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/sqlite"
)

// savedSetUps holds the results of each named set-up, with a savedFolder in place of each store.
var savedSetUps sync.Map

// SetUpOnce runs a set-up for the first test that needs it. results points to everything that it sets, apart from the
// clock. Every test gets copies, so none depends on being first. The stores are newly opened, with nothing cached.
func SetUpOnce(t *testing.T, name string, setUp func(), c **Clock, results ...any) {
	t.Helper()
	type saved struct {
		clock  Clock
		values []any
	}
	kept, ok := savedSetUps.Load(name)
	if !ok {
		setUp()
		values := make([]any, len(results))
		for i, result := range results {
			values[i] = reflect.ValueOf(result).Elem().Interface()
			if s, isStore := values[i].(*sqlite.Store); isStore {
				values[i] = closeAndSave(t, s)
			}
		}
		kept = saved{**c, values}
		if !t.Failed() {
			savedSetUps.Store(name, kept)
		}
	}
	*c = new(kept.(saved).clock)
	for i, value := range kept.(saved).values {
		if folder, isStore := value.(savedFolder); isStore {
			value = folder.open(t, *c)
		}
		reflect.ValueOf(results[i]).Elem().Set(reflect.ValueOf(value))
	}
}

// savedFolder holds a data folder's files, by path.
type savedFolder map[string][]byte

func closeAndSave(t *testing.T, s *sqlite.Store) savedFolder {
	expect.NoError(t, s.Close())
	files, dir := savedFolder{}, os.DirFS(s.Dir())
	expect.NoError(t, fs.WalkDir(dir, ".", func(path string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			files[path], err = fs.ReadFile(dir, path)
		}
		return err
	}))
	return files
}

func (f savedFolder) open(t *testing.T, c *Clock) *sqlite.Store {
	dir := t.TempDir()
	for name, content := range f {
		path := filepath.Join(dir, name)
		expect.NoError(t, os.MkdirAll(filepath.Dir(path), 0o700))
		expect.NoError(t, os.WriteFile(path, content, 0o600))
	}
	s, err := sqlite.Open(t.Context(), dir, sqlite.Options{Now: c.Now})
	expect.NoError(t, err)
	t.Cleanup(Closing(t, s))
	return s
}
