package repository_test

import (
	"go/ast"
	"regexp"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
)

// TestRuleKeysExist finds a key that would panic when its text is shown.
func TestRuleKeysExist(t *testing.T) {
	reads, rules, found := regexp.MustCompile(`^(Rule(On|Text|Source)|StaleRuleNote|rule|ruleNote|AfterRule)$`), assets.Rules(), 0
	check := func(call *ast.CallExpr) {
		name, _ := call.Fun.(*ast.Ident)
		if method, ok := call.Fun.(*ast.SelectorExpr); ok {
			name = method.Sel
		}
		if name == nil || !reads.MatchString(name.Name) {
			return
		}
		for _, arg := range call.Args {
			if key, ok := arg.(*ast.BasicLit); ok && key.Value[0] == '"' {
				found++
				if !slices.ContainsFunc(rules, func(r assets.Rule) bool { return r.Key == strings.Trim(key.Value, `"`) }) {
					t.Errorf("uk_rules.csv has no rule %s", key.Value)
				}
			}
		}
	}
	for _, p := range load(t).ours() {
		for _, name := range p.GoFiles {
			for n := range ast.Preorder(parse(t, p, name, 0)) {
				if call, ok := n.(*ast.CallExpr); ok {
					check(call)
				}
			}
		}
	}
	expect.AtLeast(t, found, 100) // fewer suggests that one of those functions has been renamed
}
