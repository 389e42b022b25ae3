package spreadsheet

import "settle.example/settle/marketplace/core"

// Bounds on a file. A cell that is too long refuses its row; everything else refuses the file.
const (
	MaxBytes   = 32 << 20
	MaxRows    = 100_000
	MaxColumns = 200
	MaxCell    = 4000 // characters
	MaxHeading = 200  // longer headings are truncated
)

func invalid(format string, args ...any) *core.Error {
	return core.Errorf(core.Invalid, format, args...)
}

// Clip returns the first n characters.
func Clip(s string, n int) string {
	for i := range s {
		if n--; n < 0 {
			return s[:i]
		}
	}
	return s
}

// Short returns the start of a text, to quote in a message.
func Short(s string) string {
	if start := Clip(s, 30); start != s {
		return start + "…"
	}
	return s
}
