package demo_test

import (
	"context"
	"os"
	"path/filepath"
	"testing"
	"time"

	"settle.example/settle/app/demo"
	"settle.example/settle/app/setup"
	"settle.example/settle/assets"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite"
)

var demoNow = time.Date(2026, time.November, 24, 9, 0, 0, 0, time.UTC)

func build(t *testing.T, dir string, now time.Time) error {
	t.Helper()
	ref, err := assets.Builtin()
	if err != nil {
		t.Fatal(err)
	}
	last := 0
	err = demo.Build(context.Background(), dir, ref, now, func(done, total int) {
		if done <= last || done > total {
			t.Errorf("progress goes from %d to %d of %d", last, done, total)
		}
		last = done
	})
	return err
}

func open(t *testing.T, dir string, now time.Time) *sqlite.Store {
	t.Helper()
	s, err := setup.Open(context.Background(), dir, sqlite.Options{Now: func() time.Time { return now }})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	})
	return s
}

func TestDemoThatIsStoppedLeavesNothing(t *testing.T) {
	ctx, cancel := context.WithCancel(context.Background())
	dir := t.TempDir()
	ref, err := assets.Builtin()
	if err != nil {
		t.Fatal(err)
	}
	err = demo.Build(ctx, dir, ref, demoNow, func(int, int) { cancel() })
	if err == nil {
		t.Fatal("it went on")
	}
	if left, err := os.ReadDir(dir); err != nil || len(left) > 0 {
		t.Errorf("%v is left, %v", left, err)
	}
}

func TestDemoKeepsWhatElseIsInTheFolder(t *testing.T) {
	dir := t.TempDir()
	if err := os.Mkdir(filepath.Join(dir, "keys"), 0o700); err != nil { // the rest of a system whose data file is lost
		t.Fatal(err)
	}
	if err := build(t, dir, demoNow); core.CodeOf(err) != core.Damaged {
		t.Errorf("got %v", err)
	}
}
