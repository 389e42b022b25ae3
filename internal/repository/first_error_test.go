package repository_test

import (
	"go/ast"
	"go/types"
	"regexp"
	"slices"
	"testing"
)

var (
	contextName = regexp.MustCompile(`(?i)(^|\.)ctx$`)
	stepName    = regexp.MustCompile(`\.(Decide|Follow|Sync)$`)
)

// Go works out every argument of cmp.Or, so a later step would run even after an earlier one had failed.
func TestNoLaterArgumentOfOrIsAStep(t *testing.T) {
	for _, p := range load(t).ours() {
		for _, name := range p.GoFiles {
			for n := range ast.Preorder(parse(t, p, name, 0)) {
				for _, step := range laterSteps(n) {
					t.Errorf("%s/%s: cmp.Or always calls %s. Check the earlier error first", short(p.ImportPath), name, step)
				}
			}
		}
	}
}

// laterSteps names the steps in a call of cmp.Or, after its first argument.
func laterSteps(n ast.Node) (names []string) {
	or, isCall := n.(*ast.CallExpr)
	if !isCall || types.ExprString(or.Fun) != "cmp.Or" || len(or.Args) == 0 {
		return nil
	}
	for _, arg := range or.Args[1:] {
		if call, ok := arg.(*ast.CallExpr); ok && isStep(call) {
			names = append(names, types.ExprString(call.Fun))
		}
	}
	return names
}

// isStep reports whether a call uses the store or a disk, as one with a context does, or adds to a batch.
func isStep(call *ast.CallExpr) bool {
	isContext := func(arg ast.Expr) bool { return contextName.MatchString(types.ExprString(arg)) }
	return slices.ContainsFunc(call.Args, isContext) || stepName.MatchString(types.ExprString(call.Fun))
}
