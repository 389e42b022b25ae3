package repository_test

import (
	"slices"
	"testing"
)

func TestPropertyTestsHaveAFixedSeed(t *testing.T) {
	for _, p := range load(t).ours() {
		imports := slices.Concat(p.TestImports, p.XTestImports)
		if slices.Contains(imports, "pgregory.net/rapid") && !slices.Contains(imports, module+"/internal/test/expect") {
			t.Errorf("the tests of %s use rapid, so they need internal/test/expect, which fixes its seed", short(p.ImportPath))
		}
	}
}
