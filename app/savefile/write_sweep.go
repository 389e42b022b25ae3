package savefile

import (
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"settle.example/settle/internal/disk"
)

const (
	partPrefix = ".settle-part-"

	// abandonedAfter spares a file that another program is still writing, perhaps on another computer.
	abandonedAfter = 15 * time.Minute
)

// swept holds when each folder was last read, so that saving thousands of packs reads theirs once.
var swept sync.Map

// sweep removes the temporary files of saves that were killed, because they hold people's names. It never stops a save.
func sweep(folder string) {
	if last, ok := swept.Load(folder); ok && time.Since(last.(time.Time)) < abandonedAfter {
		return
	}
	swept.Store(folder, time.Now())
	files, _ := os.ReadDir(folder)
	for _, file := range files {
		number, isPart := strings.CutPrefix(file.Name(), partPrefix)
		if !isPart || strings.Trim(number, "0123456789") != "" || !disk.IsOrdinaryFile(file.Type()) {
			continue
		}
		if info, err := file.Info(); err == nil && time.Since(info.ModTime()) > abandonedAfter {
			_ = os.Remove(filepath.Join(folder, file.Name()))
		}
	}
}
