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

// TestCoreStandsAlone keeps what all computers must agree on for ever apart from commands and queries, so that a
// change to a fold is always a change to a core file.
func TestCoreStandsAlone(t *testing.T) {
	positions := token.NewFileSet()
	names, err := filepath.Glob(filepath.Join(top, "marketplace", "core_*.go"))
	expect.NoError(t, err)
	// An Error can suggest a command, which the core never looks into.
	command, err := parser.ParseFile(positions, "command.go", "package marketplace\ntype Command any", 0)
	expect.NoError(t, err)
	files := []*ast.File{command}
	for _, name := range names {
		if strings.HasSuffix(name, "_test.go") {
			continue
		}
		file, err := parser.ParseFile(positions, name, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		files = append(files, file)
		for _, declaration := range file.Decls {
			if f, ok := declaration.(*ast.FuncDecl); ok && f.Name.Name == "Decide" {
				t.Errorf("%s: a command belongs outside the core", positions.Position(f.Pos()))
			}
		}
	}
	config := types.Config{
		Importer: importer.ForCompiler(positions, "gc", openCoreImport),
		Error:    func(err error) { t.Errorf("the core does not compile alone: %v", err) },
	}
	core, _ := config.Check("core", positions, files, nil) // config.Error reports each error
	for _, fold := range []string{"System", "Home", "Room", "Arrival", "Offer", "Statement", "Erasure"} {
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
