package repository_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/tools/go/packages"

	"settle.example/settle/internal/test/expect"
)

// Folded records are shared between queries, so a change to one would show on this computer and on no other. The test
// follows variables, but not a map or slice that is passed to a function or returned from one.
func TestOnlyFoldsAssignToFoldedState(t *testing.T) {
	all, err := packages.Load(&packages.Config{Dir: top, Mode: packages.LoadSyntax}, "./app/...", "./marketplace/...")
	expect.NoError(t, err)
	core := all[slices.IndexFunc(all, func(p *packages.Package) bool { return p.PkgPath == module+"/marketplace/core" })]
	state, inFolds := foldedStateOf(core.Types), 0
	for _, p := range all {
		expect.Len(t, p.Errors, 0, p.PkgPath)
		for _, file := range p.Syntax {
			changes := state.changesIn(file, p.TypesInfo)
			if p == core && !strings.HasPrefix(filepath.Base(p.Fset.File(file.Pos()).Name()), "read_") {
				inFolds += len(changes)
				continue
			}
			for _, target := range changes {
				t.Errorf("%s: only a fold may change %s. Change a copy instead", p.Fset.Position(target.Pos()), types.ExprString(target))
			}
		}
	}
	expect.AtLeast(t, inFolds, 100)
}

func TestAssignmentsToFoldedStateAreSeen(t *testing.T) {
	const before = `package core
		type Facts struct { Beds int; Codes []string }
		type Stay struct { Nights int }
		type Room struct { Facts Facts; Stays []Stay; Next *Stay; Rents map[int]int; Team [2]int }
		type Page struct { Room }
		type Link struct { *Room }
		func clone(all []Stay) []Stay { return append([]Stay(nil), all...) }
		func change(shared *Room, own Room, page *Page, link Link) {`
	changes := map[string]bool{
		"shared.Facts.Beds = 1":                           true,
		"shared.Team[0]++":                                true,
		"*shared = own":                                   true,
		"link.Team[0] = 1":                                true,
		"own.Stays[0].Nights = 1":                         true,
		"own.Facts.Codes[0] += `a`":                       true,
		"own.Next.Nights = 1":                             true,
		"page.Rents[1] = 1":                               true,
		"delete(own.Rents, 1)":                            true,
		"copy(own.Stays[1:], own.Stays)":                  true,
		"stays := own.Stays; stays[0].Nights = 1":         true,
		"var facts = own.Facts; clear(facts.Codes)":       true,
		"facts := &shared.Facts; facts.Beds = 1":          true,
		"own.Facts.Beds, own.Stays = 1, nil":              false,
		"own.Team[0] = 1":                                 false,
		"page.Facts.Beds = 1":                             false,
		"facts := &own.Facts; facts.Beds = 1":             false,
		"for _, s := range shared.Stays { s.Nights++ }":   false,
		"stays := clone(own.Stays); stays[0].Nights = 1":  false,
		"facts := Facts{Codes: nil}; facts.Codes[0] = ``": false,
	}
	for code, isChange := range changes {
		positions := token.NewFileSet()
		file, err := parser.ParseFile(positions, "", before+code+"}", 0)
		expect.NoError(t, err)
		info := &types.Info{
			Types: map[ast.Expr]types.TypeAndValue{}, Selections: map[*ast.SelectorExpr]*types.Selection{},
			Defs: map[*ast.Ident]types.Object{}, Uses: map[*ast.Ident]types.Object{},
		}
		core, err := new(types.Config).Check("core", positions, []*ast.File{file}, info)
		expect.NoError(t, err)
		state := foldedState{core.Scope().Lookup("Room"): true, core.Scope().Lookup("Stay"): true}
		expect.Equal(t, len(state.changesIn(file, info)) > 0, isChange, code)
	}
}

// foldedState is the structs that folds build. It leaves out those in facts, which commands fill in.
type foldedState map[types.Object]bool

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
	for o := range inFacts {
		delete(state, o)
	}
	return state
}

// add adds a type and all that it contains.
func (s foldedState) add(t types.Type) {
	switch shape := t.Underlying().(type) {
	case interface{ Elem() types.Type }:
		s.add(shape.Elem())
	case *types.Struct:
		if s.has(t) {
			return
		}
		if named, ok := types.Unalias(t).(*types.Named); ok {
			s[named.Obj()] = true
		}
		for field := range shape.Fields() {
			s.add(field.Type())
		}
	}
}

func (s foldedState) has(t types.Type) bool {
	named, ok := types.Unalias(t).(*types.Named)
	return ok && s[named.Obj()]
}

// inPlace matches the functions that change the elements of their first argument.
var inPlace = regexp.MustCompile(`^(delete|clear|copy|maps\.(Copy|DeleteFunc|Insert)|sort\.(Slice|SliceStable|Strings|Ints)|` +
	`slices\.(Sort|SortStable|Reverse|Delete|Compact|Insert|Replace)(Func)?)$`)

// changesIn returns the folded state that a file changes.
func (s foldedState) changesIn(file *ast.File, info *types.Info) (changes []ast.Expr) {
	tr := tracer{state: s, info: info, aliases: map[types.Object]bool{}}
	for known := -1; known < len(tr.aliases); {
		known = len(tr.aliases)
		tr.findAliases(file)
	}
	for n := range ast.Preorder(file) {
		switch n := n.(type) {
		case *ast.AssignStmt:
			for _, target := range n.Lhs {
				if tr.isShared(target) {
					changes = append(changes, target)
				}
			}
		case *ast.IncDecStmt:
			if tr.isShared(n.X) {
				changes = append(changes, n.X)
			}
		case *ast.CallExpr:
			if inPlace.MatchString(types.ExprString(n.Fun)) && tr.isFolded(n.Args[0]) {
				changes = append(changes, n.Args[0])
			}
		}
	}
	return changes
}

// tracer finds where the expressions of one file come from.
type tracer struct {
	state   foldedState
	info    *types.Info
	aliases map[types.Object]bool // variables that are ever given a folded value
}

func (tr tracer) findAliases(file *ast.File) {
	note := func(variable, value ast.Expr) {
		if name, ok := variable.(*ast.Ident); ok && name.Name != "_" && tr.isFolded(value) {
			tr.aliases[tr.info.ObjectOf(name)] = true
		}
	}
	for n := range ast.Preorder(file) {
		switch n := n.(type) {
		case *ast.AssignStmt:
			for i, value := range n.Rhs {
				note(n.Lhs[i], value)
			}
		case *ast.ValueSpec:
			for i, value := range n.Values {
				note(n.Names[i], value)
			}
		case *ast.RangeStmt:
			note(n.Value, n.X)
		}
	}
}

// isFolded reports whether a value comes from folded state. Even a copy still shares its maps, slices and pointers.
func (tr tracer) isFolded(value ast.Expr) bool {
	switch e := ast.Unparen(value).(type) {
	case *ast.Ident:
		return tr.aliases[tr.info.ObjectOf(e)]
	case *ast.SelectorExpr:
		isState := func(t types.Type) bool { return tr.state.has(t) || tr.state.has(pointee(t)) }
		return slices.ContainsFunc(tr.owners(e), isState) || tr.isFolded(e.X)
	case *ast.IndexExpr:
		return tr.isFolded(e.X)
	case *ast.SliceExpr:
		if _, isArray := tr.info.TypeOf(e.X).Underlying().(*types.Array); isArray {
			return tr.isShared(e.X)
		}
		return tr.isFolded(e.X)
	case *ast.StarExpr:
		return tr.isFolded(e.X)
	case *ast.UnaryExpr:
		return e.Op == token.AND && tr.isShared(e.X)
	}
	return false
}

// isShared reports whether a place is within folded state, and not just a field of a copy.
func (tr tracer) isShared(place ast.Expr) bool {
	switch e := ast.Unparen(place).(type) {
	case *ast.SelectorExpr:
		for _, owner := range tr.owners(e) {
			if to := pointee(owner); to != nil && (tr.state.has(to) || tr.isFolded(e.X)) {
				return true
			}
		}
		return tr.isShared(e.X)
	case *ast.IndexExpr:
		if _, isArray := tr.info.TypeOf(e.X).Underlying().(*types.Array); isArray {
			return tr.isShared(e.X)
		}
		return tr.isFolded(e.X)
	case *ast.StarExpr:
		return tr.state.has(tr.info.TypeOf(e)) || tr.isFolded(e.X)
	}
	return false
}

// owners returns the types through which a field is selected, including embedded ones.
func (tr tracer) owners(e *ast.SelectorExpr) (all []types.Type) {
	selection := tr.info.Selections[e]
	if selection == nil || selection.Kind() != types.FieldVal {
		return nil
	}
	owner := selection.Recv()
	for _, field := range selection.Index() {
		all = append(all, owner)
		if to := pointee(owner); to != nil {
			owner = to
		}
		owner = owner.Underlying().(*types.Struct).Field(field).Type()
	}
	return all
}

// pointee returns nil unless t is a pointer.
func pointee(t types.Type) types.Type {
	if pointer, ok := t.Underlying().(*types.Pointer); ok {
		return pointer.Elem()
	}
	return nil
}
