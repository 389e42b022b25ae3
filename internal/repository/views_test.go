package repository_test

import (
	"go/ast"
	"go/types"
	"regexp"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
)

// A wrapper hides every method that View lacks, so a command's view would silently be taken for a query's.
func TestWrappedViewsLoseNothing(t *testing.T) {
	view := regexp.MustCompile(`^(command\.)?(Past)?View$`)
	embedsView := func(f *ast.Field) bool { return len(f.Names) == 0 && view.MatchString(types.ExprString(f.Type)) }
	var wrappers, unwrapped []string
	for _, p := range load(t).ours() {
		if strings.HasSuffix(p.ImportPath, "test") {
			continue
		}
		for _, name := range p.GoFiles {
			for n := range ast.Preorder(parse(t, p, name, 0)) {
				switch n := n.(type) {
				case *ast.TypeSpec:
					if s, ok := n.Type.(*ast.StructType); ok && slices.ContainsFunc(s.Fields.List, embedsView) {
						wrappers = append(wrappers, p.ImportPath+"."+n.Name.Name)
					}
				case *ast.FuncDecl:
					if n.Recv != nil && n.Name.Name == "Unwrap" {
						unwrapped = append(unwrapped, p.ImportPath+"."+strings.TrimPrefix(types.ExprString(n.Recv.List[0].Type), "*"))
					}
				case *ast.TypeAssertExpr:
					if n.Type != nil && view.MatchString(types.ExprString(n.Type)) {
						t.Errorf("%s/%s: use command.ViewAs instead of %s", p.ImportPath, name, types.ExprString(n))
					}
				}
			}
		}
	}
	expect.AtLeast(t, len(wrappers), 1)
	for _, w := range wrappers {
		if !slices.Contains(unwrapped, w) {
			t.Errorf("%s wraps a view, so it needs the method Unwrap() View", w)
		}
	}
}
