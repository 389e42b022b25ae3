package today

import (
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

func TestEveryKindOfTaskIsInTheTable(t *testing.T) {
	declaration := regexp.MustCompile(`TaskKind\s+= "(\w+)"`)
	declared := map[core.TaskKind]bool{}
	err := filepath.WalkDir("..", func(path string, _ fs.DirEntry, err error) error {
		if err != nil || filepath.Ext(path) != ".go" || strings.HasSuffix(path, "_test.go") {
			return err
		}
		source, err := os.ReadFile(path)
		for _, match := range declaration.FindAllSubmatch(source, -1) {
			declared[core.TaskKind(match[1])] = true
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	expect.Equal(t, slices.Sorted(maps.Keys(kinds)), slices.Sorted(maps.Keys(declared)))
	for name, k := range kinds {
		if k.urgency == 0 || k.Topic == "" || k.Button == "" || k.urgency != unlisted && (k.one == "" || k.many == "") {
			t.Errorf("the row of %s is incomplete: %+v", name, k)
		}
	}
}
