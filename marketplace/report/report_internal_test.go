package report

import (
	"testing"

	"settle.example/settle/internal/test/expect"
)

func TestTidyTextIsNotCopied(t *testing.T) {
	expect.Equal(t, testing.AllocsPerRun(10, func() { line("Your host’s rent is £90 a week.") }), 0.0)
	for typed, want := range map[string]string{" a": "a", "a ": "a", "a  b": "a b", "a\x7fb": "a b", "e\u0301": "é", "\xff": "?"} {
		expect.Equal(t, line(typed), want)
	}
}
