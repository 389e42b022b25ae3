package computer

import (
	"path/filepath"

	"settle.example/settle/marketplace/core"
)

// Unreadable explains a backup or transfer file whose reading failed. That says nothing about what is in it.
func Unreadable(path string, cause error) error {
	e := core.Errorf(core.Unavailable, "Settle could not read %s. Check that its USB stick or network drive is connected, "+
		"or that OneDrive is running. Then try again with the same file.", filepath.Base(path))
	e.Err = cause
	return e
}
