package intake

import (
	"slices"
	"strings"

	"settle.example/settle/internal/written"
)

// nameIndex finds names by their distinctive words.
type nameIndex struct {
	all       []indexedName
	stopWords map[string]bool
}

type indexedName struct {
	code     string
	words    []string
	initials []string
}

// distinctive returns the words of a text that tell names apart. A final s is dropped, as people do with St James's.
func (n *nameIndex) distinctive(text string) (words []string) {
	for w := range strings.FieldsSeq(written.Fold(text)) {
		isTerminal := len(w) == 2 && w[0] == 't' && w[1] <= '9'
		if n.stopWords[w] || strings.Trim(w, "0123456789") == "" || isTerminal {
			continue
		}
		switch w {
		case "saint":
			w = "st"
		case "childrens":
			w = "children"
		}
		if len(words) > 0 && words[len(words)-1] == "st" {
			w = strings.TrimRight(w, "s")
		}
		words = append(words, w)
	}
	slices.Sort(words)
	return slices.Compact(words)
}

func (n *nameIndex) add(code string, names ...string) {
	for _, name := range names {
		s := indexedName{code: code, words: n.distinctive(name)}
		long, short := "", ""
		for w := range strings.FieldsSeq(written.Fold(name)) {
			if w == "nhs" {
				continue
			}
			long += w[:1]
			if w != "and" && w != "of" && w != "the" {
				short += w[:1]
			}
			// "RSFT" and "SASH": some initials omit the common suffix.
			for _, initials := range []string{long, short} {
				if len(initials) > 3 {
					s.initials = append(s.initials, initials)
				}
			}
		}
		if len(short) == 3 { // "LGI"
			s.initials = append(s.initials, short)
		}
		n.all = append(n.all, s)
	}
}

// matches returns the codes whose name has exactly the distinctive words of a text, and those whose name or code has at
// least those words. Initials count as the latter.
func (n *nameIndex) matches(text string) (exact, partial []string) {
	said := n.distinctive(text)
	if len(said) == 0 {
		return nil, nil
	}
	for _, s := range n.all {
		lacks := func(w string) bool { return !slices.Contains(s.words, w) && !strings.EqualFold(w, s.code) }
		switch {
		case slices.Equal(said, s.words):
			exact = appendOnce(exact, s.code)
		case !slices.ContainsFunc(said, lacks), len(said) == 1 && slices.Contains(s.initials, said[0]):
			partial = appendOnce(partial, s.code)
		}
	}
	return exact, partial
}

// withInitials returns the codes whose name has a text as its initials.
func (n *nameIndex) withInitials(text string) (codes []string) {
	said := strings.Join(n.distinctive(text), " ")
	for _, s := range n.all {
		if slices.Contains(s.initials, said) {
			codes = appendOnce(codes, s.code)
		}
	}
	return codes
}

func appendOnce[T comparable](all []T, one T) []T {
	if slices.Contains(all, one) {
		return all
	}
	return append(all, one)
}

// codesWhere returns the codes that pass a test.
func codesWhere(codes []string, keep func(code string) bool) []string {
	return slices.DeleteFunc(slices.Clone(codes), func(code string) bool { return !keep(code) })
}

// firstFound returns the first list that is not empty. Several candidates there end the search: a later, weaker match
// would be a guess.
func firstFound[T any](candidates ...[]T) []T {
	for _, codes := range candidates {
		if len(codes) > 0 {
			return codes
		}
	}
	return nil
}

// onlyCandidate returns the one code that a text names, or "". If the text has several parts, such as "Royal Surrey,
// Guildford", no two of them may name different codes.
func onlyCandidate(text string, candidates func(string) []string) (code string) {
	if codes := candidates(text); len(codes) == 1 {
		return codes[0]
	}
	isSeparator := func(r rune) bool { return strings.ContainsRune(",;/()|–\n", r) }
	for part := range strings.FieldsFuncSeq(strings.ReplaceAll(text, " - ", ","), isSeparator) {
		if part == text {
			break
		}
		switch codes := candidates(part); {
		case len(codes) != 1 || codes[0] == code:
		case code != "":
			return ""
		default:
			code = codes[0]
		}
	}
	return code
}
