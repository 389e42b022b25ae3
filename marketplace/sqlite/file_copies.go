package sqlite

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"time"

	"settle.example/settle/marketplace/core"
)

// A copy from before an update, and a data file that a restore or a new join replaced, hold personal details. Each is
// kept for 30 days, or until somebody's details are erased.
const (
	copyKept    = 30 * 24 * time.Hour
	asideMark   = ".before-"
	asideLayout = "2006-01-02T150405Z"
)

// copies returns the paths of those files, with when each was made.
func (s *Store) copies() map[string]time.Time {
	all := map[string]time.Time{}
	if path, made, ok := CopyBeforeUpdate(s.dir); ok {
		all[path] = made
	}
	files, _ := os.ReadDir(s.dir) // the next start looks again
	for _, f := range files {
		if info, err := f.Info(); err == nil && strings.HasPrefix(f.Name(), fileName+asideMark) {
			all[filepath.Join(s.dir, f.Name())] = info.ModTime()
		}
	}
	return all
}

// watchCopies deletes the copies that have expired, and notes when the next one does. It goes by the real clock, as the
// files' dates do. After a failure the next commit tries again.
func (s *Store) watchCopies() {
	var next int64
	for path, made := range s.copies() {
		expires := made.Add(copyKept)
		if (time.Now().Before(expires) || removeDatabase(path) != nil) && (next == 0 || expires.Unix() < next) {
			next = expires.Unix()
		}
	}
	s.copyExpires.Store(next)
}

func (s *Store) expireCopies() {
	if at := s.copyExpires.Load(); at != 0 && time.Now().Unix() >= at {
		s.watchCopies()
	}
}

// discardCopiesOf is called for each erased entry. Settle tidies statements away by itself, such as a stop that has
// ended. That must not cost anyone a replaced file, which may be the only copy of some work.
func (t *tx) discardCopiesOf(ctx context.Context, row int64, erased time.Time) error {
	if t.s.copyExpires.Load() == 0 {
		return nil
	}
	tidied, err := one(ctx, t, "SELECT 1 FROM entry e CROSS JOIN aggregate g ON g.id = e.aggregate WHERE e.id = ? AND g.kind = ?",
		[]any{row, core.AggregateStatement}, nil)
	if tidied || err != nil {
		erased = time.Time{}
	}
	t.s.discardCopies(erased)
	return err
}

// discardCopies deletes the copies, which may contain details that were erased at a time. A replaced file outlasts earlier
// erasures, because its successor receives them all again while it catches up.
func (s *Store) discardCopies(erased time.Time) {
	expired := time.Now().Add(-copyKept)
	for path := range s.copies() {
		_, stamp, _ := strings.Cut(filepath.Base(path), asideMark)
		if replaced, err := time.Parse(asideLayout, stamp[:min(len(stamp), len(asideLayout))]); err != nil || erased.After(replaced) {
			_ = os.Chtimes(path, expired, expired) // for the next start, if the file is held
		}
	}
	s.watchCopies()
}
