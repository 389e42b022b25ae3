package wholefile_test

import (
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"settle.example/settle/app/internal/wholefile"
	"settle.example/settle/internal/expect"
	"settle.example/settle/marketplace"
)

func TestAFailureNamesItsCauseAndLeavesNothingBehind(t *testing.T) {
	for advice, c := range map[string]struct {
		name string
		err  error
	}{
		"does not exist":         {"missing/report.csv", nil},
		"already a folder":       {"folder", nil},
		"do not have permission": {"report.csv", fs.ErrPermission},
		"disk is not full":       {"report.csv", io.ErrShortWrite},
	} {
		dir := t.TempDir()
		if err := os.Mkdir(filepath.Join(dir, "folder"), 0o700); err != nil {
			t.Fatal(err)
		}
		err := wholefile.Write(t.Context(), filepath.Join(dir, c.name), "The report", func(io.Writer) error { return c.err })
		expect.Contains(t, marketplace.Sentence(err), advice)
		left, _ := os.ReadDir(dir)
		expect.Equal(t, len(left), 1)
	}
}
