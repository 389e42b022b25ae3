package written

import (
	"strings"
	"unicode"
)

// Limits for a value. Longer input is prose and is not parsed.
const (
	maxValue  = 120 // bytes
	maxTokens = 24
)

// A token is a number, a word or a mark of a value.
type token struct {
	text   string // folded
	number bool
	mark   bool
	spaced bool // it follows a space
}

func (t token) is(text string) bool { return t.text == text }

// tokens splits a value at spaces and punctuation, and between digits and letters: "7th" is two. Prose gives nil.
func tokens(text string) []token {
	if len(text) > maxValue {
		return nil
	}
	all := make([]token, 0, 12)
	spaced, from := false, -1
	kind := func(r rune) int {
		switch {
		case r >= '0' && r <= '9':
			return 1
		case unicode.IsLetter(r) || isAccent(r):
			return 2
		}
		return 0
	}
	now := 0
	flush := func(to int) {
		if from >= 0 {
			word := text[from:to]
			if now != 1 {
				word = Fold(word)
			}
			all = append(all, token{text: word, number: now == 1, spaced: spaced})
			from, spaced = -1, false
		}
	}
	for i, r := range text {
		k := kind(r)
		if isApostrophe(r) {
			if from < 0 || now == 1 {
				flush(i)
			}
			continue // o’clock, Jan ’27
		}
		if k != now {
			flush(i)
		}
		now = k
		switch {
		case k != 0:
			if from < 0 {
				from = i
			}
		case unicode.IsSpace(r):
			spaced = true
		default:
			if r == '–' || r == '—' || r == '−' || r == '‐' || r == '‑' {
				r = '-'
			}
			all = append(all, token{text: string(r), mark: true, spaced: spaced})
			spaced = false
		}
	}
	flush(len(text))
	if len(all) > maxTokens {
		return nil
	}
	return joined(all)
}

// joined makes one word of letters with dots between: a.m., p.c.m.
func joined(all []token) []token {
	kept := all[:0]
	for i := 0; i < len(all); i++ {
		t := all[i]
		for len(t.text) > 0 && !t.mark && !t.number && i+2 < len(all) && all[i+1].is(".") && !all[i+1].spaced &&
			len(all[i].text) == 1 && len(all[i+2].text) == 1 && !all[i+2].number && !all[i+2].mark && !all[i+2].spaced {
			t.text += all[i+2].text
			i += 2
		}
		if len(t.text) > 1 && !t.number && !t.mark && len(all[i].text) == 1 && i+1 < len(all) && all[i+1].is(".") {
			i++ // the last dot of a.m.
		}
		kept = append(kept, t)
	}
	return kept
}

// known consumes a text phrase by phrase and returns the phrases' meanings. ok is false if some words match no phrase.
func known[T comparable](rest string, phrases map[string]T) (found []T, ok bool) {
	var none T
	words := strings.Fields(rest)
next:
	for len(words) > 0 {
		for n := min(4, len(words)); n > 0; n-- {
			if meaning, is := phrases[strings.Join(words[:n], " ")]; is {
				if meaning != none {
					found = append(found, meaning)
				}
				words = words[n:]
				continue next
			}
		}
		return nil, false
	}
	return found, true
}
