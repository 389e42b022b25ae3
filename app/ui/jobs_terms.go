package ui

import (
	_ "embed" // words.txt
	"slices"
	"strings"
	"sync"

	"settle.example/settle/internal/written"
)

//go:embed words.txt
var wordsFile string

// meanings maps the stems of 1 or 2 words to the terms that replace them. Filler has none.
var meanings = sync.OnceValue(func() map[string][]string {
	all := map[string][]string{}
	for line := range strings.Lines(withoutComments(wordsFile)) {
		meaning, words, _ := strings.Cut(line, ":")
		for word := range strings.SplitSeq(words, ",") {
			all[strings.Join(stems(word), " ")] = stems(meaning)
		}
	}
	return all
})

// searchTerms returns what a text is about, so that "didn't turn up" and "no show" are the same.
func searchTerms(text string) (all []string) {
	words := stems(text)
	for i := 0; i < len(words); i++ {
		word := words[i]
		if i+1 < len(words) && meanings()[word+" "+words[i+1]] != nil {
			i++
			word += " " + words[i]
		}
		meaning, known := meanings()[word]
		if !known {
			meaning = []string{word}
		}
		all = append(all, meaning...)
	}
	slices.Sort(all)
	return slices.Compact(all)
}

func stems(text string) []string {
	words := strings.Fields(written.Fold(text))
	for i, word := range words {
		words[i] = stem(word)
	}
	return words
}

// stem removes the endings of plurals and tenses. Its result need not be a word.
func stem(word string) string {
	if len(word) > 4 && (strings.HasSuffix(word, "ies") || strings.HasSuffix(word, "ied")) {
		return word[:len(word)-3] + "y"
	}
	if len(word) > 3 && !strings.HasSuffix(word, "ss") {
		word = strings.TrimSuffix(word, "s")
	}
	root := strings.TrimSuffix(strings.TrimSuffix(word, "ing"), "ed")
	switch n := len(root); {
	case n < 3:
		return word
	case n == 3 && root != word && strings.Contains("aeiou", root[1:2]) && !strings.Contains("wxy", root[2:]):
		return root + "e" // short words keep it, or "note" would be "not"
	case n > 4 && root[n-1] == 'e', n > 3 && root[n-1] == root[n-2]:
		return root[:n-1]
	}
	return root
}
