package main

import (
	"fmt"
	"io"
	"os"

	"golang.org/x/term"
)

// meter shows the progress of a long search on one line, which it rewrites.
type meter struct {
	to    io.Writer
	doing string
	width int
}

// startMeter only writes to a terminal, so scripts and logs get no extra lines.
func (e *env) startMeter(doing string) *meter {
	m := &meter{to: io.Discard, doing: doing}
	if f, ok := e.err.(*os.File); ok && term.IsTerminal(int(f.Fd())) {
		m.to = f
	}
	m.write(doing)
	return m
}

func (m *meter) show(done float64) { m.write(fmt.Sprintf("%s: %.0f%%", m.doing, 100*done)) }

func (m *meter) write(text string) {
	m.width, _ = fmt.Fprintf(m.to, "\r%s. To stop, press Ctrl+C.", text)
}

// erase uses spaces, because older Windows consoles print escape codes.
func (m *meter) erase() { _, _ = fmt.Fprintf(m.to, "\r%*s\r", m.width+len("^C"), "") }
