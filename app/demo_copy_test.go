package app

import (
	"io/fs"
	"os"
	"testing/fstest"
	"time"

	"settle.example/settle/app/setup"
	"settle.example/settle/internal/expect"
)

// demoFiles is the demo, which takes several seconds to build. The first test that needs it does so.
var demoFiles fstest.MapFS

// putDemo copies the demo into the desktop's folder, and sets the time to the demo's.
func (d *desktop) putDemo() {
	d.t.Helper()
	d.o.Now = time.Date(2026, time.November, 24, 9, 0, 0, 0, time.UTC)
	if demoFiles == nil {
		dir := d.t.TempDir()
		expect.NoError(d.t, setup.Demo(d.t.Context(), dir, d.reference, d.o.Now, nil))
		built, files := os.DirFS(dir), fstest.MapFS{}
		expect.NoError(d.t, fs.WalkDir(built, ".", func(path string, entry fs.DirEntry, err error) error {
			if err == nil && !entry.IsDir() {
				files[path] = &fstest.MapFile{}
				files[path].Data, err = fs.ReadFile(built, path)
			}
			return err
		}))
		demoFiles = files
	}
	expect.NoError(d.t, os.CopyFS(d.dir, demoFiles))
}
