package main

import (
	"io"
	"strings"
	"testing"

	"settle.example/settle/app/settlectl/cli"
	"settle.example/settle/internal/test/expect"
)

// BenchmarkDemo runs the whole command: a year's work, then sharing it between 3 computers.
func BenchmarkDemo(b *testing.B) {
	b.Setenv("SETTLE_KEYRING", "off")
	for b.Loop() {
		var messages strings.Builder
		e := &cli.Env{Ctx: b.Context(), Out: io.Discard, Err: &messages}
		code := call(e, []string{"--data", b.TempDir(), "--now", "2026-11-24T09:00:00Z", "demo"})
		expect.Equal(b, code, 0, messages.String())
	}
}
