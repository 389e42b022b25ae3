package db

import (
	"path/filepath"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
)

func TestNamedParameters(t *testing.T) {
	c, err := Connect(filepath.Join(t.TempDir(), "test.db"), "_synchronous=OFF")
	expect.NoError(t, err)
	t.Cleanup(func() { expect.NoError(t, c.Close()) })

	for name, test := range map[string]struct {
		query string
		args  []any
		want  string // the result, or part of the error
	}{
		"in any order":     {"SELECT :b || :a || :b", Named{"a": "1", "b": "2"}.Args(), "212"},
		"one is not used":  {"SELECT :a", Named{"a": "1", "b": "2"}.Args(), "1"},
		"none is used":     {"SELECT 'at 12:00'", Named{"a": "1"}.Args(), "at 12:00"},
		"a value is text":  {"SELECT :a", Named{"a": ":b ?", "b": "2"}.Args(), ":b ?"},
		"one is missing":   {"SELECT :a || :b", Named{"a": "1"}.Args(), "no value was given for :b"},
		"given by place":   {"SELECT :a", []any{"1"}, "no value was given for :a"},
		"mixed with a ?":   {"SELECT :a || ?", Named{"a": "1"}.Args(), "both named and numbered"},
		"only by position": {"SELECT ?2 || ?1", []any{"1", "2"}, "21"},
	} {
		t.Run(name, func(t *testing.T) {
			var got string
			if err := c.Each(test.query, test.args, func(scan Scanner) error { return scan(&got) }); err != nil {
				got = err.Error()
			}
			if !strings.Contains(got, test.want) {
				t.Errorf("got %q, want %q", got, test.want)
			}
		})
	}
}
