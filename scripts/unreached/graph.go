package main

import (
	"fmt"
	"go/token"
	"go/types"
	"slices"
)

// A graph says what each declaration uses.
type graph struct {
	uses     map[types.Object][]types.Object
	roots    []types.Object
	methods  map[types.Object][]*types.Func // by their type
	reported []types.Object                 // unless they are reached

	reached map[types.Object]bool
	called  map[shape]bool  // through an interface
	named   map[string]bool // methods that the compiler does not see called, such as in templates

	elsewhere map[string]bool // package.Name, in another system's files
}

// A shape stands for the methods that a call through an interface may run. It can match too many, but never too few.
type shape struct {
	name            string
	params, results int
}

func shapeOf(f *types.Func) shape {
	return shape{f.Name(), f.Signature().Params().Len(), f.Signature().Results().Len()}
}

func newGraph() *graph {
	g := &graph{
		uses: map[types.Object][]types.Object{}, methods: map[types.Object][]*types.Func{},
		reached: map[types.Object]bool{}, called: map[shape]bool{}, named: map[string]bool{}, elsewhere: map[string]bool{},
	}
	// The command line's parser, package errors and Fyne look for these at run time.
	for _, name := range []string{"Run", "Validate", "Help", "Decode", "BeforeReset", "AfterApply", "Error", "Unwrap", "Is", "Timeout", "SetDeviceIsMobile"} {
		g.named[name] = true
	}
	return g
}

func (g *graph) unreached(files *token.FileSet) (names []string) {
	for _, root := range g.roots {
		g.reach(root)
	}
	for _, o := range g.reported {
		if g.elsewhere[o.Pkg().Name()+"."+o.Name()] {
			g.reach(o)
		}
	}
	for before := 0; before != len(g.reached); {
		before = len(g.reached)
		g.reachMethods()
	}
	for _, o := range g.reported {
		if !g.reached[o] {
			names = append(names, fmt.Sprintf("%s: %s", files.Position(o.Pos()), o.Name()))
		}
	}
	slices.Sort(names)
	return names
}

func (g *graph) reach(o types.Object) {
	if g.reached[o] {
		return
	}
	g.reached[o] = true
	if f, ok := o.(*types.Func); ok && f.Signature().Recv() != nil && types.IsInterface(f.Signature().Recv().Type()) {
		g.called[shapeOf(f)] = true
	}
	for _, used := range g.uses[o] {
		g.reach(used)
	}
}

// reachMethods follows the calls that do not name a method's type.
func (g *graph) reachMethods() {
	for receiver, methods := range g.methods {
		for _, m := range methods {
			if g.reached[receiver] && (g.called[shapeOf(m)] || g.named[m.Name()]) {
				g.reach(m)
			}
		}
	}
}
