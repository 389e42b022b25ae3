package admincmd

import "testing"

func TestHealthWarnsBelowAGigabyte(t *testing.T) {
	for free, want := range map[uint64]string{1e9: "", 999e6: "warning: only 999 MB of disk space left\n"} {
		if got := spaceWarning(free); got != want {
			t.Errorf("with %d bytes free it says %q", free, got)
		}
	}
}
