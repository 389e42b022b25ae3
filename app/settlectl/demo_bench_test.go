package main

import (
	"io"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
)

// BenchmarkDemo runs the whole command: a year's work, then sharing it between 3 computers.
func BenchmarkDemo(b *testing.B) {
	b.Setenv("SETTLE_KEYRING", "off")
	for b.Loop() {
		var messages strings.Builder
		e := &env{ctx: b.Context(), out: io.Discard, err: &messages}
		code := e.call([]string{"--data", b.TempDir(), "--now", "2026-11-24T09:00:00Z", "demo"})
		expect.Equal(b, code, 0, messages.String())
	}
}
