package repository_test

import (
	"fmt"
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
)

// records are the kinds of record that have a fold.
var records = []string{"System", "Home", "Room", "Arrival", "Offer", "Statement", "Erasure"}

// TestCoreStandsAlone keeps what all computers must agree on for ever apart from the files that only read records, so
// that a change to a read_ file never changes a fold.
func TestCoreStandsAlone(t *testing.T) {
	positions := token.NewFileSet()
	names, err := filepath.Glob(filepath.Join(top, "marketplace", "core", "*.go"))
	expect.NoError(t, err)
	var files []*ast.File
	for _, name := range names {
		if strings.HasSuffix(name, "_test.go") || strings.HasPrefix(filepath.Base(name), "read_") {
			continue
		}
		file, err := parser.ParseFile(positions, name, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		files = append(files, file)
	}
	config := types.Config{
		Importer: importer.ForCompiler(positions, "gc", openCoreImport),
		Error:    func(err error) { t.Errorf("the core does not compile alone: %v", err) },
	}
	core, _ := config.Check("core", positions, files, nil) // config.Error reports each error
	for _, fold := range records {
		if core.Scope().Lookup("Fold"+fold) == nil {
			t.Errorf("Fold%s is not in the core", fold)
		}
	}
}

// openCoreImport opens the compiled form of a package that the core may import.
func openCoreImport(path string) (io.ReadCloser, error) {
	if first, _, _ := strings.Cut(path, "/"); strings.Contains(first, ".") && path != "settle.example/settle/internal/plural" {
		return nil, fmt.Errorf("the core may import only the standard library and internal/plural, not %s", path)
	}
	file, err := exec.Command("go", "list", "-export", "-f", "{{.Export}}", path).Output()
	if err != nil {
		return nil, err
	}
	return os.Open(strings.TrimSpace(string(file)))
}
