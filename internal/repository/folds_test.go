package repository_test

import (
	"go/ast"
	"go/types"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"golang.org/x/tools/go/packages"

	"settle.example/settle/internal/test/expect"
)

const corePath = module + "/marketplace/core"

// Folded records are shared between queries, so a change to one would show on this computer and on no other.
func TestOnlyFoldsAssignToFoldedState(t *testing.T) {
	config := &packages.Config{Dir: top, Mode: packages.LoadSyntax}
	loaded, err := packages.Load(config, "./app/...", "./marketplace/...")
	expect.NoError(t, err)
	core := loaded[slices.IndexFunc(loaded, func(p *packages.Package) bool { return p.PkgPath == corePath })]
	state, inFolds := foldedStateOf(core.Types), 0
	for _, p := range loaded {
		expect.Len(t, p.Errors, 0, p.PkgPath)
		for _, file := range p.Syntax {
			name := filepath.Base(p.Fset.File(file.Pos()).Name())
			for _, target := range assignedIn(file) {
				switch {
				case !state.holds(p.TypesInfo, target):
				case p == core && !strings.HasPrefix(name, "read_"):
					inFolds++
				default:
					t.Errorf("%s: only a fold may change %s. Change a copy instead", p.Fset.Position(target.Pos()), types.ExprString(target))
				}
			}
		}
	}
	expect.AtLeast(t, inFolds, 100)
}

// foldedState is the structs that folds build. It leaves out those in facts, which commands fill in.
type foldedState map[types.Type]bool

func foldedStateOf(core *types.Package) foldedState {
	state, inFacts := foldedState{}, foldedState{}
	for _, record := range records {
		state.add(core.Scope().Lookup("Fold" + record).(*types.Func).Signature().Results().At(0).Type())
	}
	fact := core.Scope().Lookup("Fact").Type().Underlying().(*types.Interface)
	for _, name := range core.Scope().Names() {
		if o, isType := core.Scope().Lookup(name).(*types.TypeName); isType && types.Implements(types.NewPointer(o.Type()), fact) {
			inFacts.add(o.Type())
		}
	}
	for t := range inFacts {
		delete(state, t)
	}
	return state
}

// add adds a type and all that it contains.
func (s foldedState) add(t types.Type) {
	switch shape := t.Underlying().(type) {
	case interface{ Elem() types.Type }:
		s.add(shape.Elem())
	case *types.Struct:
		if !s[t] {
			s[t] = true
			for field := range shape.Fields() {
				s.add(field.Type())
			}
		}
	}
}

// holds reports whether a target is within folded state, and not just a field of a copy.
func (s foldedState) holds(info *types.Info, target ast.Expr) bool {
	leavesCopy := false // a copy still shares its maps, slices and pointers
	for {
		switch step := ast.Unparen(target).(type) {
		case *ast.IndexExpr:
			_, isArray := info.TypeOf(step.X).Underlying().(*types.Array)
			target, leavesCopy = step.X, leavesCopy || !isArray
		case *ast.StarExpr:
			if s[info.TypeOf(step)] {
				return true
			}
			target, leavesCopy = step.X, true
		case *ast.SelectorExpr:
			owner := info.TypeOf(step.X)
			pointer, isPointer := owner.(*types.Pointer)
			if isPointer && s[pointer.Elem()] || leavesCopy && s[owner] {
				return true
			}
			target, leavesCopy = step.X, leavesCopy || isPointer
		default:
			return false
		}
	}
}

// assignedIn returns what a file assigns to, counts up or down, or deletes from.
func assignedIn(file *ast.File) (targets []ast.Expr) {
	for n := range ast.Preorder(file) {
		switch n := n.(type) {
		case *ast.AssignStmt:
			targets = append(targets, n.Lhs...)
		case *ast.IncDecStmt:
			targets = append(targets, n.X)
		case *ast.CallExpr:
			if name, ok := n.Fun.(*ast.Ident); ok && (name.Name == "delete" || name.Name == "clear") {
				targets = append(targets, &ast.IndexExpr{X: n.Args[0], Index: ast.NewIdent("_")})
			}
		}
	}
	return targets
}
