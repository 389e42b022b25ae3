package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/tools/go/packages"
)

var (
	templateAction = regexp.MustCompile(`\{\{[^}]*\}\}`)
	word           = regexp.MustCompile(`\w+`)
)

// add reads a package's declarations. If whole is set, they all count as reached.
func (g *graph) add(p *packages.Package, whole bool) error {
	first := len(g.reported)
	for _, file := range p.Syntax {
		for _, d := range file.Decls {
			g.addDeclaration(p, d)
		}
	}
	if whole {
		g.roots = append(g.roots, g.reported[first:]...)
	}
	for _, imported := range p.Types.Imports() {
		g.addLibrary(imported)
	}
	for _, path := range p.EmbedFiles {
		text, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		g.addTemplate(string(text))
	}
	return g.addOtherSystems(p)
}

func (g *graph) addDeclaration(p *packages.Package, d ast.Decl) {
	switch d := d.(type) {
	case *ast.FuncDecl:
		f := g.declare(p, d.Name, d).(*types.Func)
		if receiver := f.Signature().Recv(); receiver != nil {
			owner := typeName(receiver.Type())
			g.methods[owner] = append(g.methods[owner], f)
		} else if f.Name() == "main" || f.Name() == "init" {
			g.roots = append(g.roots, f)
		}
	case *ast.GenDecl:
		numbered := d.Tok == token.CONST && slices.ContainsFunc(d.Specs, func(s ast.Spec) bool { return s.(*ast.ValueSpec).Values == nil })
		for _, spec := range d.Specs {
			g.addSpec(p, spec, numbered)
		}
	}
}

// addSpec keeps a numbered constant, because deleting it would change the numbers after it, which may be stored.
func (g *graph) addSpec(p *packages.Package, spec ast.Spec, numbered bool) {
	switch spec := spec.(type) {
	case *ast.ValueSpec:
		for _, name := range spec.Names {
			if o := g.declare(p, name, spec); numbered {
				g.roots = append(g.roots, o)
			}
		}
	case *ast.TypeSpec:
		o := g.declare(p, spec.Name, spec)
		if _, declares := spec.Type.(*ast.InterfaceType); !declares {
			return
		}
		for m := range o.Type().Underlying().(*types.Interface).ExplicitMethods() {
			if m.Exported() {
				g.reported, g.methods[o] = append(g.reported, m), append(g.methods[o], m)
			} else { // it may only mark a type
				g.uses[o] = append(g.uses[o], m)
			}
		}
	}
}

func (g *graph) declare(p *packages.Package, name *ast.Ident, body ast.Node) types.Object {
	o := p.TypesInfo.Defs[name]
	if strings.HasPrefix(name.Name, "_") { // a compiler's check, or written by cgo
		return o
	}
	g.reported = append(g.reported, o)
	ast.Inspect(body, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.BasicLit:
			g.addTemplate(n.Value)
		case *ast.InterfaceType:
			if _, inFunction := body.(*ast.FuncDecl); inFunction { // an assertion needs the methods, even if it calls none
				for m := range p.TypesInfo.TypeOf(n).(*types.Interface).Methods() {
					g.uses[o] = append(g.uses[o], m)
				}
			}
		case *ast.Ident:
			switch used := p.TypesInfo.Uses[n].(type) {
			case nil:
			case *types.Func:
				g.uses[o] = append(g.uses[o], used.Origin())
			default:
				g.uses[o] = append(g.uses[o], used)
			}
		}
		return true
	})
	return o
}

// addLibrary assumes that a library calls every method of its interfaces.
func (g *graph) addLibrary(p *types.Package) {
	if strings.HasPrefix(p.Path(), "settle.example/") {
		return
	}
	for _, name := range p.Scope().Names() {
		if methods, ok := p.Scope().Lookup(name).Type().Underlying().(*types.Interface); ok {
			for m := range methods.Methods() {
				g.called[shapeOf(m)] = true
			}
		}
	}
}

func (g *graph) addTemplate(text string) {
	for _, action := range templateAction.FindAllString(text, -1) {
		for _, name := range word.FindAllString(action, -1) {
			g.named[name] = true
		}
	}
}

// addOtherSystems goes by names alone in the files that this system does not build, such as those for Windows.
func (g *graph) addOtherSystems(p *packages.Package) error {
	for _, path := range p.IgnoredFiles {
		if !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
			continue
		}
		file, err := parser.ParseFile(p.Fset, path, nil, parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		for n := range ast.Preorder(file) {
			switch n := n.(type) {
			case *ast.SelectorExpr:
				g.named[n.Sel.Name], g.elsewhere[types.ExprString(n)] = true, true
			case *ast.Ident:
				g.elsewhere[p.Name+"."+n.Name] = true
			}
		}
	}
	return nil
}

func typeName(t types.Type) types.Object {
	if pointer, ok := t.(*types.Pointer); ok {
		t = pointer.Elem()
	}
	return types.Unalias(t).(*types.Named).Obj()
}
