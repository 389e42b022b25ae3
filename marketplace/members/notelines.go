package members

import (
	"slices"
	"strings"
)

// plain ignores case, spacing and a final full stop.
func plain(text string) string {
	return strings.TrimSuffix(strings.ToLower(strings.Join(strings.Fields(text), " ")), ".")
}

// NotIn returns the lines of text that note lacks. Part of a line does not count, because "no nut allergy" does not
// say "nut allergy".
func NotIn(note, text string) string {
	known := map[string]bool{"": true, plain(note): true} // a spreadsheet may have joined the lines
	for line := range strings.Lines(note) {
		known[plain(line)] = true
	}
	lines := slices.DeleteFunc(strings.Split(text, "\n"), func(line string) bool { return known[plain(line)] })
	return strings.Join(lines, "\n")
}

// Add returns note with the lines of text that it lacks, for a note that several people and lists write to. A line that
// only continues an earlier one takes its place.
func Add(note, text string) string {
	if note == "" {
		return text
	}
	lines := strings.Split(note, "\n")
	for line := range strings.Lines(NotIn(note, text)) {
		line = strings.TrimSpace(line)
		i := slices.IndexFunc(lines, func(earlier string) bool { return continues(line, earlier) && NotIn(text, earlier) != "" })
		if i < 0 {
			lines = append(lines, line)
		} else {
			lines[i] = line
		}
	}
	return strings.Join(lines, "\n")
}

func continues(line, earlier string) bool {
	rest, found := strings.CutPrefix(plain(line), plain(earlier))
	return found && strings.IndexAny(rest, ".,;") == 0
}

// WithoutWorkplace removes the line in which an import kept a workplace that it did not recognise.
func WithoutWorkplace(note string) string {
	isWorkplace := func(line string) bool { return strings.HasPrefix(line, "Postcode of the place of work: ") }
	return strings.Join(slices.DeleteFunc(strings.Split(note, "\n"), isWorkplace), "\n")
}
