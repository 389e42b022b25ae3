// Package outbox is the folder that holds a pack's draft email until it is sent. Its files are not encrypted, so they are
// kept briefly, and no backup includes them. A file that another program has open is removed on a later try.
package outbox

import (
	"os"
	"path/filepath"
	"strings"
	"time"
)

const (
	name     = "outbox"
	keptDays = 7
)

// Folder returns where to save a guest's draft, given Settle's data folder.
func Folder(data, guest string, now time.Time) string {
	return filepath.Join(data, name, now.UTC().Format(time.DateOnly)+"-"+guest)
}

// Remove deletes a guest's drafts.
func Remove(data, guest string) {
	removeWhere(data, func(folder string) bool { return strings.HasSuffix(folder, "-"+guest) })
}

// Clear deletes every draft.
func Clear(data string) { removeWhere(data, func(string) bool { return true }) }

// Sweep deletes the drafts that are a week old. It also deletes any from the future, which would otherwise stay.
func Sweep(data string, now time.Time) {
	oldest, tooNew := now.UTC().AddDate(0, 0, 1-keptDays).Format(time.DateOnly), now.UTC().AddDate(0, 0, 2).Format(time.DateOnly)
	removeWhere(data, func(folder string) bool { return folder < oldest || folder > tooNew })
}

func removeWhere(data string, unwanted func(folder string) bool) {
	folders, _ := os.ReadDir(filepath.Join(data, name)) // most computers have none
	for _, folder := range folders {
		if unwanted(folder.Name()) {
			_ = os.RemoveAll(filepath.Join(data, name, folder.Name())) // Sweep tries again
		}
	}
}
