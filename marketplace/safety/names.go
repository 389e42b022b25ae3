package safety

import (
	"slices"
	"strings"

	"settle.example/settle/internal/written"
)

var (
	titles         = strings.Fields("dr doctor prof professor mr mrs ms miss mx sister sr matron nurse rev")
	qualifications = strings.Fields("rn rgn rmn rm bsc msc phd mbbs frcs mrcp")
)

// IsTitle reports whether a folded word is one that comes before a name, such as "mrs" or "sister".
func IsTitle(word string) bool { return slices.Contains(titles, word) }

// NameWords returns the words by which names are compared. They have no case, accents, titles or qualifications.
func NameWords(name string) []string {
	return slices.DeleteFunc(strings.Fields(written.Fold(name)), func(word string) bool {
		return IsTitle(word) || slices.Contains(qualifications, word)
	})
}

// firstAndLast also ignores middle names, and which name comes first.
func firstAndLast(name string) string {
	words := NameWords(name)
	if len(words) == 0 {
		return ""
	}
	first, last := words[0], words[len(words)-1]
	return min(first, last) + " " + max(first, last)
}
