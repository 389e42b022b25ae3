package setup

import (
	"runtime/debug"
	"testing"
)

func TestTheVersionNamesItsCommit(t *testing.T) {
	recorded := func(modified string) []debug.BuildSetting {
		return []debug.BuildSetting{{Key: "vcs.revision", Value: "9f8e7d6c5b4a"}, {Key: "vcs.modified", Value: modified}}
	}
	for want, got := range map[string]string{
		Version:                               fullVersion("", nil),
		Version + "\ncommit 1a2b3c4":          fullVersion("1a2b3c4", recorded("true")),
		Version + "\ncommit 9f8e7d6":          fullVersion("", recorded("false")),
		Version + "\ncommit 9f8e7d6-modified": fullVersion("", recorded("true")),
	} {
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
