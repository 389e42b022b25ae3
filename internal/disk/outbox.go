package disk

import (
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"
)

// The outbox is the folder that holds the window's draft emails until they are sent. Its files are not encrypted, so
// they are kept briefly, on this computer only, and no backup includes them. A file that another program has open is
// removed on a later try.

const (
	outboxName = "outbox"
	outboxDays = 7
)

// OutboxNotice tells the user how long drafts stay.
const OutboxNotice = "Settle deletes drafts within 7 days."

// OutboxFolder returns where to save the drafts about a guest or a topic, given Settle's data folder.
func OutboxFolder(data, about string, now time.Time) string {
	root := filepath.Join(data, outboxName)
	if SyncedBy(data) != "" {
		root = outboxElsewhere(data)
	}
	return filepath.Join(root, now.UTC().Format(time.DateOnly+"-150405")+"-"+about)
}

// outboxElsewhere is the outbox of a data folder that has been moved into OneDrive or the like.
func outboxElsewhere(data string) string {
	local, err := os.UserCacheDir()
	if err != nil {
		local = os.TempDir()
	}
	data, _ = filepath.Abs(data) // it only fails if there is no working folder
	return filepath.Join(local, fmt.Sprintf("settle-%s-%.4x", outboxName, sha256.Sum256([]byte(data))))
}

// RemoveFromOutbox deletes the drafts about a guest or a topic.
func RemoveFromOutbox(data, about string) {
	removeWhere(data, func(folder string) bool { return strings.HasSuffix(folder, "-"+about) })
}

// ClearOutbox deletes every draft.
func ClearOutbox(data string) { removeWhere(data, func(string) bool { return true }) }

// SweepOutbox deletes the drafts that are a week old. It also deletes any from the future, which would otherwise stay.
func SweepOutbox(data string, now time.Time) {
	oldest, tooNew := now.UTC().AddDate(0, 0, 1-outboxDays).Format(time.DateOnly), now.UTC().AddDate(0, 0, 2).Format(time.DateOnly)
	removeWhere(data, func(folder string) bool { return folder < oldest || folder > tooNew })
}

func removeWhere(data string, unwanted func(folder string) bool) {
	for _, root := range []string{filepath.Join(data, outboxName), outboxElsewhere(data)} {
		folders, _ := os.ReadDir(root) // most computers have none
		for _, folder := range folders {
			if unwanted(folder.Name()) {
				_ = os.RemoveAll(filepath.Join(root, folder.Name())) // the next sweep tries again
			}
		}
	}
}
