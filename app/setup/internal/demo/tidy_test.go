package demo

import (
	"os"
	"testing"
	"time"

	"settle.example/settle/assets"
	"settle.example/settle/internal/expect"
	"settle.example/settle/marketplace/sqlite"
)

func TestAFinishedDemoSurvivesAFileThatCannotBeDeleted(t *testing.T) {
	removeScene = func(string) error { return os.ErrPermission }
	defer func() { removeScene = os.RemoveAll }()
	ref, err := assets.Builtin()
	expect.NoError(t, err)
	dir := t.TempDir()
	expect.NoError(t, Build(t.Context(), dir, ref, time.Date(2026, time.November, 24, 9, 0, 0, 0, time.UTC), nil))
	expect.Equal(t, sqlite.Exists(dir), true)
}
