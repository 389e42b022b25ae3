// Command unreached fails if no program reaches a function, method, type, variable or constant, whether or not it is
// exported. Tests do not count as programs, so a name that only they use belongs with them.
package main

import (
	"errors"
	"fmt"
	"os"
	"regexp"
	"strings"

	"golang.org/x/tools/go/packages"
)

// givenUse matches the packages that are used whole: those that support tests, and the painter, which `make windows` adds to Fyne.
var givenUse = regexp.MustCompile(`/(markettest|fixture|storetest|replicatest|uitest|smallscheme|simnet|memnet|simulation)$|/bench/|/internal/(test|painter)(/|$)`)

func main() {
	names, err := unreached("./...")
	if err == nil && len(names) > 0 {
		err = errors.New(strings.Join(names, "\n") + "\nNo program reaches these names. Delete them, or move them to the tests that use them.")
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// unreached returns the place and name of each declaration that no program reaches, in order.
func unreached(pattern string) ([]string, error) {
	all, err := packages.Load(&packages.Config{Mode: packages.LoadSyntax | packages.NeedEmbedFiles}, pattern)
	if err != nil {
		return nil, err
	}
	if packages.PrintErrors(all) > 0 {
		return nil, errors.New("the code does not build")
	}
	g := newGraph()
	for _, p := range all {
		if err := g.add(p, givenUse.MatchString(p.PkgPath)); err != nil {
			return nil, err
		}
	}
	return g.unreached(all[0].Fset), nil
}
