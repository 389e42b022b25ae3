package written

import (
	"slices"
	"strings"
)

// plainLine ignores case, spacing and a final full stop.
func plainLine(text string) string {
	return strings.TrimSuffix(strings.ToLower(strings.Join(strings.Fields(text), " ")), ".")
}

// LinesNotIn returns the lines of text that note lacks. Part of a line does not count, because "no nut allergy" does not
// say "nut allergy".
func LinesNotIn(note, text string) string {
	known := map[string]bool{"": true, plainLine(note): true} // a spreadsheet may have joined the lines
	for line := range strings.Lines(note) {
		known[plainLine(line)] = true
	}
	lines := slices.DeleteFunc(strings.Split(text, "\n"), func(line string) bool { return known[plainLine(line)] })
	return strings.Join(lines, "\n")
}

// AddLines returns note with the lines of text that it lacks, for a note that several people and lists write to. A line that
// only continues an earlier one takes its place.
func AddLines(note, text string) string {
	if note == "" {
		return text
	}
	lines := strings.Split(note, "\n")
	for line := range strings.Lines(LinesNotIn(note, text)) {
		line = strings.TrimSpace(line)
		i := slices.IndexFunc(lines, func(earlier string) bool { return continuesLine(line, earlier) && LinesNotIn(text, earlier) != "" })
		if i < 0 {
			lines = append(lines, line)
		} else {
			lines[i] = line
		}
	}
	return strings.Join(lines, "\n")
}

func continuesLine(line, earlier string) bool {
	rest, found := strings.CutPrefix(plainLine(line), plainLine(earlier))
	return found && strings.IndexAny(rest, ".,;") == 0
}
