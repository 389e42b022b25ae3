package report

import (
	"io"
	"slices"
	"strings"
	"unicode/utf8"
)

// iCalendar's layouts for a time in UTC, and for a day.
const (
	Instant = "20060102T150405Z"
	Day     = "20060102"
)

// Write writes an iCalendar file (RFC 5545), given its PRODID line and the lines of its events.
func Write(w io.Writer, product string, events []string) error {
	head := []string{"BEGIN:VCALENDAR", "VERSION:2.0", product, "CALSCALE:GREGORIAN"}
	var out strings.Builder
	for _, line := range slices.Concat(head, events, []string{"END:VCALENDAR"}) {
		out.WriteString(fold(line))
	}
	_, err := io.WriteString(w, out.String())
	return err
}

// Escape makes an iCalendar TEXT value of one line.
func Escape(s string) string {
	s = strings.Map(func(c rune) rune { return max(c, ' ') }, s)
	return strings.NewReplacer(`\`, `\\`, ";", `\;`, ",", `\,`).Replace(s)
}

// fold ends a line, and breaks it between characters into parts of at most 75 bytes.
func fold(line string) string {
	n := 75
	if len(line) <= n {
		return line + "\r\n"
	}
	for !utf8.RuneStart(line[n]) {
		n--
	}
	return line[:n] + "\r\n" + fold(" "+line[n:])
}
