package expect_test

import (
	"fmt"
	"io"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
)

type recorder struct {
	testing.TB
	failure string
}

func (r *recorder) Fatal(args ...any) { r.failure = fmt.Sprintln(args...) }

func TestEachCheckCanFail(t *testing.T) {
	type room struct{ beds, rent int }
	r := &recorder{TB: t}
	for want, check := range map[string]func(){
		"rent: 110":                  func() { expect.Equal(r, room{1, 110}, room{1, 120}) },
		"got 1, want any other":      func() { expect.NotEqual(r, 1, 1) },
		"got 1, want at least 2":     func() { expect.AtLeast(r, 1, 2) },
		"got 2, want at most 1":      func() { expect.AtMost(r, 2, 1) },
		`row 7 got "EOF", want no`:   func() { expect.NoError(r, io.EOF, "row", 7) },
		"got 1 elements, want 0":     func() { expect.Len(r, []int{1}, 0) },
		`got "bed", want "bath" in`:  func() { expect.Contains(r, "bed", "bath") },
		`got "bed", want no "be" in`: func() { expect.Lacks(r, "bed", "be") },
	} {
		if check(); !strings.Contains(r.failure, want) {
			t.Errorf("got %q, want %q in it", r.failure, want)
		}
	}
}
