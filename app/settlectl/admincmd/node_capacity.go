package admincmd

import (
	"fmt"

	"settle.example/settle/internal/plural"
	"settle.example/settle/sync/gossip"
)

const (
	mostComputers = 10_000
	// otherFiles is room for the pool, handshakes, other nodes and the database.
	otherFiles = 1600
)

// capacity is how many computers a node can serve at once.
type capacity struct {
	wanted int // by --max-computers
	files  int // that the process may open
}

// computers returns the limit. It is lowered to fit the open files: a node that runs out of them can neither say that
// it is busy nor open its database.
func (c capacity) computers() int { return max(1, min(c.wanted, max(c.files-otherFiles, c.files/2))) }

// filesWarning says what to do if the open files lower the limit.
func (c capacity) filesWarning() string {
	if c.computers() == c.wanted {
		return ""
	}
	return fmt.Sprintf("only %s can connect at once, because this process can only open %d files. "+
		"Raise LimitNOFILE or ulimit -n to at least %d", plural.Of(c.computers(), "computer"), c.files, c.wanted+otherFiles)
}

// warnings returns the lines for /healthz.
func (c capacity) warnings(m gossip.Metrics) (said string) {
	switch {
	case m.Waiting > 0:
		said = fmt.Sprintf("warning: busy. %s waiting for a turn, because the limit is %d. Raise --max-computers\n",
			plural.Count(int(m.Waiting), "computer is", "computers are"), m.Places)
	case m.PlacesTaken*10 >= m.Places*9:
		said = fmt.Sprintf("warning: %s connected, and the limit is %d. Raise --max-computers\n",
			plural.Count(int(m.PlacesTaken), "computer is", "computers are"), m.Places)
	}
	if warning := c.filesWarning(); warning != "" {
		said += "warning: " + warning + "\n"
	}
	return said
}
