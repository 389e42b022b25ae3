package demo

import (
	"os"
	"testing"
)

// FailToTidy stops the demo's temporary files from being deleted, until the test ends.
func FailToTidy(t *testing.T) {
	removeScene = func(string) error { return os.ErrPermission }
	t.Cleanup(func() { removeScene = os.RemoveAll })
}
