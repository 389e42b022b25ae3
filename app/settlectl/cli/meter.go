package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"

	"golang.org/x/term"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/core"
)

// Meter shows the progress of a long job on one line, which it rewrites.
type Meter struct {
	to    io.Writer
	doing string
	shown string
	width int
}

// StartMeter only writes to a terminal, so scripts and logs get no extra lines.
func (e *Env) StartMeter(doing string) *Meter {
	m := &Meter{to: io.Discard, doing: doing}
	if f, ok := e.Err.(*os.File); ok && term.IsTerminal(int(f.Fd())) {
		m.to = f
	}
	e.meter = m
	m.write(doing)
	return m
}

// Show takes the fraction done, from 0 to 1, and prints it as a percentage.
func (m *Meter) Show(done float64) { m.write(fmt.Sprintf("%s: %.0f%%", m.doing, 100*done)) }

// Checked follows requests, which are checked one by one and then saved together.
func (m *Meter) Checked(done, all int) {
	if done < all {
		m.Show(float64(done) / float64(all))
		return
	}
	m.Erase()
	m.write("Sending " + plural.Of(all, "request"))
}

func (m *Meter) write(text string) {
	if text != m.shown {
		m.shown = text
		m.width, _ = fmt.Fprintf(m.to, "\r%s. To stop, press Ctrl+C.", text)
	}
}

// Erase uses spaces, because older Windows consoles print escape codes.
func (m *Meter) Erase() {
	if m != nil && m.width > 0 {
		_, _ = fmt.Fprintf(m.to, "\r%*s\r", m.width+len("^C"), "")
		m.width = 0
	}
}

// UnsentIfStopped explains an interrupt, for a command that saves all its requests in one transaction.
func UnsentIfStopped(err error) error {
	if errors.Is(err, context.Canceled) {
		return core.Errorf(core.Unavailable, "The command was stopped. No requests were sent.")
	}
	return err
}
