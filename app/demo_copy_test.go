package app

import (
	"io/fs"
	"os"
	"testing"
	"testing/cryptotest"
	"testing/fstest"
	"time"

	"settle.example/settle/app/demo"
	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
)

// demoFiles is the demo, which takes several seconds to build. The first test that needs it does so.
var demoFiles fstest.MapFS

// putDemo copies the demo into the desktop's folder, and sets the time to the demo's.
func (d *theDesktop) putDemo() {
	d.t.Helper()
	d.o.Now = demoTime
	buildDemo(d.t)
	d.t.Cleanup(d.stopBackground) // before buildDemo's clean-up replaces the random source that its jobs read
	expect.NoError(d.t, os.CopyFS(d.dir, demoFiles))
}

var demoTime = time.Date(2026, time.November, 24, 9, 0, 0, 0, time.UTC)

func buildDemo(t *testing.T) {
	t.Helper()
	if demoFiles != nil {
		return
	}
	cryptotest.SetGlobalRandom(t, 0) // the same IDs each time, so that random input can be repeated
	ref, err := assets.Builtin()
	expect.NoError(t, err)
	dir := t.TempDir()
	expect.NoError(t, demo.Build(t.Context(), dir, ref, demoTime, nil))
	built, files := os.DirFS(dir), fstest.MapFS{}
	expect.NoError(t, fs.WalkDir(built, ".", func(path string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			files[path] = &fstest.MapFile{}
			files[path].Data, err = fs.ReadFile(built, path)
		}
		return err
	}))
	demoFiles = files
}
