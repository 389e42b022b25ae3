package admincmd

import (
	"testing"

	"settle.example/settle/marketplace/sqlite"
)

func TestWhatANewKeyCameTo(t *testing.T) {
	for name, c := range map[string]struct {
		done sqlite.Reissued
		want string
	}{
		"nothing was cut": {sqlite.Reissued{}, "The changes you have already made are not affected."},
		"all again": {
			sqlite.Reissued{Cut: 4, Entries: 4},
			"4 changes were made after the data folder was copied. Changes made with the old key since then are no longer valid on any computer. 4 changes have been saved again with the new key. Earlier changes are not affected.",
		},
		"not all": {
			sqlite.Reissued{Cut: 4, Entries: 1, Left: 2},
			"4 changes were made after the data folder was copied. Changes made with the old key since then are no longer valid on any computer. 1 change has been saved again with the new key. 2 could not be saved again, so check your most recent work. 1 did not need to be saved again. Earlier changes are not affected.",
		},
	} {
		if got := renewalSummary(c.done); got != c.want {
			t.Errorf("%s: it says %q", name, got)
		}
	}
}
