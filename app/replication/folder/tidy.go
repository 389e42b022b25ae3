package folder

import (
	"errors"
	"io/fs"
	"path/filepath"
	"slices"
	"time"

	"settle.example/settle/sync/oplog"
)

const (
	// replacedFor is how long a replaced file stays. A slow reader would otherwise never finish a download.
	replacedFor = 15 * time.Minute
	// abandonedAfter is when an absent computer's file goes, with any details that have since been erased.
	abandonedAfter = 30 * 24 * time.Hour
	// maxDeleted keeps a pass below the number at which sync programs ask their user.
	maxDeleted = 10
)

// tidy deletes this computer's old files, and abandoned ones that are unusable or hold nothing new. A nil needed keeps
// its last files.
func (p *pass) tidy(needed map[slot]bool) {
	current, deleted := p.current(), 0
	for _, f := range slices.Backward(p.newestFirst()) {
		switch inUse := current[f.slot()] == f && (needed == nil || needed[f.slot()]); {
		case !f.Mine || inUse:
			f.Replaced = time.Time{}
		case f.Replaced.IsZero():
			f.Replaced = p.at
		}
		replaced := !f.Replaced.IsZero() && elapsed(f.Replaced, p.at, replacedFor)
		if deleted == maxDeleted || p.ctx.Err() != nil || !replaced && !p.isAbandoned(f) {
			continue
		}
		path := filepath.Join(p.Dir, f.Name)
		_, err := within(p.ctx, &p.watchdog, "delete "+p.Dir, 0, func() (bool, error) { return true, p.disk.remove(path) })
		if err == nil || errors.Is(err, fs.ErrNotExist) { // otherwise the next pass tries again
			delete(p.Files, f.Name)
			deleted++
		}
	}
}

func (p *pass) isAbandoned(f *file) bool {
	if f.Mine || p.here.locked || p.here.isPartial(p.here.From) || !f.Label.For.IsZero() || p.at.Sub(f.Seen) < abandonedAfter {
		return false
	}
	if f.Verdict != signed { // any other kind may be of use to another computer
		return f.Verdict == damaged || f.Verdict == oversized || f.Verdict == stray
	}
	lacks := slices.ContainsFunc(f.Label.Carries, func(r oplog.Range) bool { return p.here.Head(r.Device).Seq < r.To })
	return p.here.isRemoved(f.Header.From) || f.Imported && !lacks
}
