package db

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// Named holds the values of a statement's parameters, such as :today. It may have more than the statement uses, so that
// a condition can be left out. A statement that has one named parameter can have no other kind.
type Named map[string]any

// Args returns the values as a statement's only argument.
func (n Named) Args() []any { return []any{n} }

var parameter = regexp.MustCompile(`\B:[a-z]\w*`)

// numberParameters replaces each name with a number, and returns the names in that order.
func numberParameters(query string) (numbered string, names []string, _ error) {
	numbered = parameter.ReplaceAllStringFunc(query, func(match string) string {
		name := match[1:]
		if !slices.Contains(names, name) {
			names = append(names, name)
		}
		return "?" + strconv.Itoa(slices.Index(names, name)+1)
	})
	if names != nil && strings.Contains(query, "?") {
		return "", nil, errors.New("it has both named and numbered parameters")
	}
	return numbered, names, nil
}

// inOrder returns the arguments of a statement whose parameters have these names. Numbered ones stay as they are.
func inOrder(names []string, args []any) ([]any, error) {
	var values Named
	if len(args) == 1 {
		values, _ = args[0].(Named)
	}
	if values == nil && names == nil {
		return args, nil
	}

	ordered := make([]any, len(names))
	for i, name := range names {
		value, isGiven := values[name]
		if !isGiven {
			return nil, fmt.Errorf("no value was given for :%s", name)
		}
		ordered[i] = value
	}
	return ordered, nil
}
