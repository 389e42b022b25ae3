// Package expect compares values in tests. A check that fails says what it got and what it wants, and ends the test, so
// the lines after a check can rely on it. The optional last arguments name the case.
package expect

import (
	"cmp"
	"fmt"
	"reflect"
	"strings"

	gocmp "github.com/google/go-cmp/cmp"
)

// TB is the part of a test that checks need. *testing.T and *rapid.T have it.
type TB interface {
	Helper()
	Fatal(args ...any)
}

var unexported = gocmp.Exporter(func(reflect.Type) bool { return true })

// Equal checks that got and want are deeply equal, or both an empty slice or map. It shows only where they differ.
func Equal[T any](t TB, got, want T, about ...any) {
	t.Helper()
	if !reflect.DeepEqual(got, want) && (!empty(got) || !empty(want)) {
		fail(t, about, "-want +got:\n%s", gocmp.Diff(want, got, unexported))
	}
}

func empty(x any) bool {
	v := reflect.ValueOf(x)
	return (v.Kind() == reflect.Slice || v.Kind() == reflect.Map) && v.Len() == 0
}

// NotEqual checks that got differs from unwanted.
func NotEqual[T comparable](t TB, got, unwanted T, about ...any) {
	t.Helper()
	if got == unwanted {
		fail(t, about, "got %#v, want any other value", got)
	}
}

// AtLeast checks a lower bound.
func AtLeast[T cmp.Ordered](t TB, got, bound T, about ...any) {
	t.Helper()
	if got < bound {
		fail(t, about, "got %v, want at least %v", got, bound)
	}
}

// AtMost checks an upper bound.
func AtMost[T cmp.Ordered](t TB, got, bound T, about ...any) {
	t.Helper()
	if got > bound {
		fail(t, about, "got %v, want at most %v", got, bound)
	}
}

// NoError checks that err is nil.
func NoError(t TB, err error, about ...any) {
	t.Helper()
	if err != nil {
		fail(t, about, "got %q, want no error", err)
	}
}

// Len checks the length of a slice.
func Len[T any](t TB, got []T, want int, about ...any) {
	t.Helper()
	if len(got) != want {
		fail(t, about, "got %d elements, want %d: %+v", len(got), want, got[:min(len(got), 3)])
	}
}

// Contains checks that want is part of got.
func Contains(t TB, got, want string, about ...any) {
	t.Helper()
	if !strings.Contains(got, want) {
		fail(t, about, "got %q, want %q in it", got, want)
	}
}

// Lacks checks that unwanted is no part of got.
func Lacks(t TB, got, unwanted string, about ...any) {
	t.Helper()
	if strings.Contains(got, unwanted) {
		fail(t, about, "got %q, want no %q in it", got, unwanted)
	}
}

func fail(t TB, about []any, format string, args ...any) {
	t.Helper()
	t.Fatal(append(about, fmt.Sprintf(format, args...))...)
}
