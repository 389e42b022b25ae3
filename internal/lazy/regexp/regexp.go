// Package regexp stands in for the standard package, and compiles each pattern when it is first used. Otherwise every
// settlectl command would start by compiling the patterns of all the importers.
package regexp

import (
	"os"
	"regexp"
	"strings"
	"sync"
)

// Regexp has the methods of [regexp.Regexp] that Settle uses.
type Regexp = pattern

type pattern struct{ compiled func() *regexp.Regexp }

// eager makes a wrong pattern fail its package's tests, even if none uses it. [testing.Testing] would also be true for
// the commands that test scripts run.
var eager = len(os.Args) > 0 && strings.HasSuffix(os.Args[0], ".test")

// MustCompile returns a pattern that panics when it is used, if expr is wrong.
func MustCompile(expr string) *Regexp {
	p := &pattern{sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(expr) })}
	if eager {
		p.compiled()
	}
	return p
}

func (p *pattern) Match(b []byte) bool { return p.compiled().Match(b) }

func (p *pattern) MatchString(s string) bool { return p.compiled().MatchString(s) }

func (p *pattern) FindString(s string) string { return p.compiled().FindString(s) }

func (p *pattern) FindStringIndex(s string) []int { return p.compiled().FindStringIndex(s) }

func (p *pattern) FindStringSubmatch(s string) []string { return p.compiled().FindStringSubmatch(s) }

func (p *pattern) FindAllString(s string, n int) []string { return p.compiled().FindAllString(s, n) }

func (p *pattern) FindAllStringIndex(s string, n int) [][]int {
	return p.compiled().FindAllStringIndex(s, n)
}

func (p *pattern) FindAllStringSubmatch(s string, n int) [][]string {
	return p.compiled().FindAllStringSubmatch(s, n)
}

func (p *pattern) FindAllStringSubmatchIndex(s string, n int) [][]int {
	return p.compiled().FindAllStringSubmatchIndex(s, n)
}

func (p *pattern) ReplaceAllString(s, with string) string {
	return p.compiled().ReplaceAllString(s, with)
}

func (p *pattern) ReplaceAllStringFunc(s string, with func(string) string) string {
	return p.compiled().ReplaceAllStringFunc(s, with)
}

func (p *pattern) Split(s string, n int) []string { return p.compiled().Split(s, n) }
