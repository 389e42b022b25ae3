package repository_test

import (
	"io/fs"
	"os"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
)

// mappedPaths returns the patterns in the map of features, from the top of the repository.
func mappedPaths(t *testing.T) (all []string) {
	t.Helper()
	columns := []struct{ before, after string }{
		{"", ""}, {"marketplace/sqlite/", ""}, {"app/", ""}, {"app/settlectl/", ""}, {"marketplace/sqlite/", "_test.go"},
	}
	_, rows, _ := strings.Cut(markdownPages(t)["docs/contributing/features.md"], "--- |\n")
	for row := range strings.Lines(rows) {
		cells := strings.Split(row, "|")
		expect.Len(t, cells, len(columns)+3) // with the feature's name, and nothing at each end
		for i, column := range columns {
			for name := range strings.FieldsSeq(strings.ReplaceAll(cells[i+2], ",", " ")) {
				all = append(all, column.before+name+column.after)
			}
		}
	}
	return all
}

func TestTheMapOfFeaturesOnlyNamesWhatExists(t *testing.T) {
	paths := mappedPaths(t)
	expect.AtLeast(t, len(paths), 1)
	for _, pattern := range paths {
		if found, err := fs.Glob(os.DirFS(top), pattern); err != nil || len(found) == 0 {
			t.Errorf("docs/contributing/features.md names %s, which does not exist", pattern)
		}
	}
}

func TestEveryFeaturePackageIsOnTheMap(t *testing.T) {
	known := append(mappedPaths(t), "marketplace/internal", "marketplace/markettest", "marketplace/sqlite")
	for _, parent := range []string{"marketplace", "internal/feature"} {
		entries, err := fs.ReadDir(os.DirFS(top), parent)
		expect.NoError(t, err)
		for _, entry := range entries {
			if name := parent + "/" + entry.Name(); entry.IsDir() && !slices.Contains(known, name) {
				t.Errorf("add %s to docs/contributing/features.md", name)
			}
		}
	}
}
