package disk

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
)

func TestOnlyAHeldFileIsWaitedFor(t *testing.T) {
	errHeld := errors.New("held")
	for name, c := range map[string]struct {
		heldFor, least, most time.Duration
		then, want           error
	}{
		"free":          {},
		"missing":       {then: os.ErrNotExist, want: os.ErrNotExist},
		"scanned":       {heldFor: time.Second, least: time.Second, most: 1200 * time.Millisecond},
		"held for ever": {heldFor: time.Hour, least: 2 * time.Second, most: 2200 * time.Millisecond, want: errHeld},
	} {
		var waited time.Duration
		err := retryWhileHeld(func() error {
			if waited < c.heldFor {
				return errHeld
			}
			return c.then
		}, func(err error) bool { return errors.Is(err, errHeld) }, func(d time.Duration) { waited += d })
		expect.Equal(t, errors.Is(err, c.want), true, name)
		expect.AtLeast(t, waited, c.least, name)
		expect.AtMost(t, waited, c.most, name)
	}
}

func TestACopyOverwritesNothing(t *testing.T) {
	from, to := filepath.Join(t.TempDir(), "from"), filepath.Join(t.TempDir(), "to")
	expect.NoError(t, os.WriteFile(from, []byte("first"), 0o600))
	expect.NoError(t, copyToNew(from, to))
	expect.NoError(t, os.WriteFile(from, []byte("second"), 0o600))
	expect.Equal(t, errors.Is(copyToNew(from, to), os.ErrExist), true)
	got, err := os.ReadFile(to)
	expect.NoError(t, err)
	expect.Equal(t, string(got), "first")
}
