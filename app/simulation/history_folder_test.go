//go:build trials

package simulation_test

import (
	"os"
	"path/filepath"
	"strings"
	"time"

	"settle.example/settle/app/replication"
)

// drive is a folder that a bad sync program copies between computers. In a history that has one, the desktops use it
// instead of calling the node.
type drive struct {
	path     string
	late     map[string][]byte // files that have not arrived yet
	reliable bool
}

// visit makes one pass.
func (h *story) visit(c *installation) {
	if !h.drive.reliable {
		h.syncBadly()
	}
	shared := replication.SharedFolder(h.store(c), c.now)
	if must(shared.Path(h.Context()))(h) == "" {
		must(shared.Use(h.Context(), h.drive.path, true))(h)
	}
	if report := must(shared.Pass(h.Context()))(h); report.Problem != "" {
		h.note("%s reads: %s", c.name, report.Problem)
	}
}

// syncBadly delays, loses, truncates or duplicates one file.
func (h *story) syncBadly() {
	files := must(os.ReadDir(h.drive.path))(h)
	if len(files) == 0 {
		return
	}
	name := oneOf(h, files).Name()
	file := filepath.Join(h.drive.path, name)
	content := must(os.ReadFile(file))(h)
	switch h.rand.IntN(4) {
	case 0:
		h.drive.late[file] = content
		h.ok(os.Remove(file))
	case 1:
		h.ok(os.Remove(file))
	case 2:
		h.ok(os.Truncate(file, int64(len(content)/2)))
	default:
		h.drive.late[filepath.Join(h.drive.path, strings.Replace(name, ".", " (1).", 1))] = content
	}
}

func (h *story) deliverLateFiles() {
	for file, content := range h.drive.late {
		h.ok(os.WriteFile(file, content, 0o600))
	}
	clear(h.drive.late)
}

// shareByFolder lets a desktop and the node take turns, through faults at first, until both are up to date.
func (h *story) shareByFolder(c *installation) bool {
	h.deliverLateFiles()
	if h.node.open == nil { // its file is damaged
		h.visit(c)
		return false
	}
	for turn := range 8 {
		h.drive.reliable = turn > 0
		h.visit(c)
		h.visit(h.node)
		if h.isUpToDate(c, h.node) && !h.missesParts(c) {
			h.note("%s shares through the folder", c.name)
			shared := must(replication.CurrentStatus(h.Context(), h.store(c)))(h).Waits() == 0
			for _, f := range h.facts {
				f.shared = f.shared || shared && f.by == c
			}
			return true
		}
		pass(time.Second)
		if turn == 2 { // instead of waiting for receipts
			for _, each := range []*installation{c, h.node} {
				must(replication.SharedFolder(h.store(each), each.now).Flush(h.Context()))(h)
			}
		}
	}
	h.note("%s uses the folder and is not up to date", c.name)
	return false
}
