package giveaway

import (
	"regexp"
	"strings"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/rooms"
)

// Only the office knows what [guests.RemovedMark] means. To anyone else, it reads as if the room had been withdrawn.

// ReadableTitle returns the general title that imports use, if something has been removed from a room's own.
func ReadableTitle(title string, facts core.RoomFacts) string {
	if strings.Contains(title, guests.RemovedMark) {
		return rooms.GeneratedTitle(&facts, "")
	}
	return title
}

// sentence ends at punctuation that is followed by a space, so that "£9.50" stays whole.
var sentence = regexp.MustCompile(`(.+?)([.!?]+(?: +|$)|$)`)

// Readable leaves out each clause from which something has been removed. The rest of its sentence may matter to a guest.
func Readable(text string) string {
	if !strings.Contains(text, guests.RemovedMark) {
		return text
	}
	var lines []string
	for line := range strings.SplitSeq(text, "\n") {
		var rest strings.Builder
		for _, found := range sentence.FindAllStringSubmatch(line, -1) {
			if kept := wholeClauses(found[1]); kept != "" {
				rest.WriteString(kept + found[2])
			}
		}
		if rest.Len() > 0 {
			lines = append(lines, strings.TrimSpace(rest.String()))
		}
	}
	return strings.Join(lines, "\n")
}

var clause = regexp.MustCompile(`.+?(?:[,;] +| [-–—] |$)`)

func wholeClauses(text string) string {
	var kept strings.Builder
	for _, part := range clause.FindAllString(text, -1) {
		if !strings.Contains(part, guests.RemovedMark) {
			kept.WriteString(part)
		}
	}
	return strings.TrimRight(kept.String(), ",;-–— ")
}
