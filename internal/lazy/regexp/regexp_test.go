package regexp

import (
	"testing"

	"settle.example/settle/internal/test/expect"
)

func TestOnlyTestsCompileAPatternBeforeItIsUsed(t *testing.T) {
	panics := func(f func()) (did bool) {
		defer func() { did = recover() != nil }()
		f()
		return false
	}
	defer func(was bool) { eager = was }(eager)
	for _, eager = range []bool{true, false} {
		expect.Equal(t, panics(func() { MustCompile("(") }), eager)
		expect.Equal(t, panics(func() { MustCompile("(").MatchString("") }), true)
		expect.Equal(t, MustCompile(`\d+`).FindString("Room 12"), "12")
	}
}
