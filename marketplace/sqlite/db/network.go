package db

import (
	"os"
	"path/filepath"
	"strings"

	"settle.example/settle/marketplace/core"
)

// RefuseNetwork refuses a folder on a network drive, where neither file locks nor fsync are reliable. It also refuses a
// path that is a file.
func RefuseNetwork(dir string) error {
	if strings.HasPrefix(dir, `\\`) || strings.HasPrefix(dir, "//") || onNetwork(nearestExisting(dir)) {
		return core.Errorf(core.Unavailable,
			"%s is on a network drive, which could damage Settle's data. Choose a folder on this computer's own disk.", dir)
	}
	at := nearestExisting(dir)
	if info, err := os.Stat(at); err == nil && !info.IsDir() {
		return core.Errorf(core.Unavailable, "%s is a file, so Settle cannot store its data there. Choose a folder.", at)
	}
	return nil
}

// nearestExisting returns dir or its nearest parent that exists.
func nearestExisting(dir string) string {
	for {
		if _, err := os.Stat(dir); err == nil || filepath.Dir(dir) == dir {
			return dir
		}
		dir = filepath.Dir(dir)
	}
}
