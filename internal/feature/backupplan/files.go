package backupplan

import (
	"crypto/rand"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"settle.example/settle/marketplace"
)

// NewName returns a name for a backup that no other file has.
func NewName(key marketplace.DeviceID, now time.Time) string {
	return fmt.Sprintf("settle-backup-%s-%.8s-%.6s.db", now.In(marketplace.London).Format("2006-01-02-1504"), key, rand.Text())
}

// dayAndKey is what a backup shares with those that it replaces. A restore changes the key, so restoring last week's
// backup by mistake does not replace this morning's.
func dayAndKey(file string) string {
	parts := strings.Split(filepath.Base(file), "-")
	if len(parts) != 8 {
		return file
	}
	date, key := parts[2:5], parts[6]
	return strings.Join(date, "") + key
}

// Surplus returns the backups in a folder that later ones have replaced. All of Files must be complete.
func (p Plan) Surplus(folder string) (surplus []string) {
	kept := map[string]bool{}
	for _, file := range slices.Backward(p.Files) {
		switch day := dayAndKey(file); {
		case filepath.Dir(file) != folder:
		case kept[day] || len(kept) == Keep:
			surplus = append(surplus, file)
		default:
			kept[day] = true
		}
	}
	return surplus
}
