package report

import (
	"io"
	"slices"
	"strings"
	"unicode/utf8"
)

// iCalendar's layouts for a time in UTC, and for a day.
const (
	ICalInstant = "20060102T150405Z"
	ICalDay     = "20060102"
)

// WriteICal writes an iCalendar file (RFC 5545), given its PRODID line and the lines of its events.
func WriteICal(w io.Writer, product string, events []string) error {
	head := []string{"BEGIN:VCALENDAR", "VERSION:2.0", product, "CALSCALE:GREGORIAN"}
	var out strings.Builder
	for _, line := range slices.Concat(head, events, []string{"END:VCALENDAR"}) {
		out.WriteString(foldICalLine(line))
	}
	_, err := io.WriteString(w, out.String())
	return err
}

// EscapeICal makes an iCalendar TEXT value of one line.
func EscapeICal(s string) string {
	s = strings.Map(func(c rune) rune { return max(c, ' ') }, s)
	return strings.NewReplacer(`\`, `\\`, ";", `\;`, ",", `\,`).Replace(s)
}

// foldICalLine ends a line, and breaks it between characters into parts of at most 75 bytes.
func foldICalLine(line string) string {
	n := 75
	if len(line) <= n {
		return line + "\r\n"
	}
	for !utf8.RuneStart(line[n]) {
		n--
	}
	return line[:n] + "\r\n" + foldICalLine(" "+line[n:])
}
