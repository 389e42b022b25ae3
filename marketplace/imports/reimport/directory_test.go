package reimport_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/directory"
)

func TestADirectoryEntryKeepsItsNewNumberOrStaysRemoved(t *testing.T) {
	s := newSheet(t)
	s.open("entry", "directory", 0)
	old, current := directory.Details{Phone: "01632 960001"}, directory.Details{Phone: "01632 960002"}
	versions := []directory.Version{{Item: directory.Item{Details: old}}, {Item: directory.Item{Details: current}}}
	row := old
	expect.Equal(t, s.row.Item(versions, &row, current, false), false)
	expect.Equal(t, row, current)
	versions[1].Removed = true
	expect.Equal(t, s.row.Item(versions, &row, current, false), true)
}
