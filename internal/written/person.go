package written

import (
	"slices"
	"strings"
	"unicode"
)

var (
	titles   = map[string]bool{"mr": true, "mrs": true, "ms": true, "miss": true, "mx": true, "dr": true, "prof": true, "professor": true}
	letters  = map[string]bool{"rn": true, "rgn": true, "rmn": true, "bsc": true, "msc": true, "phd": true, "md": true, "mbbs": true, "bn": true, "bsn": true, "frcs": true, "mrcp": true}
	suffixes = map[string]bool{"jr": true, "jnr": true, "sr": true, "snr": true, "ii": true, "iii": true, "iv": true}
	nobody   = map[string]bool{"lnu": true, "fnu": true, "xxx": true, "xx": true, "unknown": true, "n a": true, "not known": true, "not applicable": true, "no name": true, "no surname": true, "no last name": true, "no first name": true, "tbc": true, "tba": true, "none": true, "blank": true}
)

// NoName reports whether a cell says that there is no name: LNU, FNU, Unknown, N/A, dots, dashes. Null and Na are names.
func NoName(text string) bool {
	if len(text) > maxValue {
		return false
	}
	folded := Fold(text)
	return folded == "" || nobody[folded]
}

// Person splits a name into given and family name, keeping its spelling. It understands "Okafor, Adaeze",
// "OKAFOR Adaeze" and "OKAFOR/Adaeze MS"; otherwise the last word is the family name.
// A single name is the given name. Titles and placeholders, such as LNU, are dropped.
func Person(text string) (given, family string) {
	parts := strings.Split(fromTicket(text), ",")
	for i, p := range parts {
		parts[i] = strings.Join(nameWords(p), " ")
	}
	parts = slices.DeleteFunc(parts, func(p string) bool { return p == "" || letters[Fold(p)] })
	if len(parts) > 1 && suffixes[Fold(parts[1])] && (len(parts) > 2 || strings.Contains(parts[0], " ")) {
		parts = slices.Replace(parts, 0, 2, parts[0]+" "+parts[1]) // the comma of "Cruz, Jr." does not start a given name
	}
	switch len(parts) {
	case 0:
		return "", ""
	case 1:
	default:
		return strings.Join(parts[1:], " "), parts[0]
	}
	words := strings.Fields(parts[0])
	from, to := familyOf(words)
	if len(words) < 2 {
		return parts[0], ""
	}
	return strings.Join(slices.Concat(words[:from], words[to:]), " "), strings.Join(words[from:to], " ")
}

// fromTicket rewrites an airline's FAMILY/Given TITLE with a comma. The slash of "s/o" or "A/P" is part of a name.
func fromTicket(text string) string {
	before, after, _ := strings.Cut(text, "/")
	family, given := strings.Fields(strings.TrimLeft(before, "0123456789. ")), strings.Fields(strings.ReplaceAll(after, "/", " "))
	if len(family) == 0 || len(given) == 0 || len(family[len(family)-1]) == 1 || strings.ContainsAny(before, ",(") {
		return text
	}
	for len(given) > 1 && slices.Contains([]string{"adt", "chd", "mstr"}, Fold(given[len(given)-1])) {
		given = given[:len(given)-1]
	}
	if titles[Fold(given[len(given)-1])] {
		given = given[:len(given)-1]
	}
	return strings.Join(family, " ") + "," + strings.Join(given, " ")
}

// nameWords returns the words of a name without titles and words for no name.
func nameWords(text string) []string {
	words := strings.Fields(text)
	if NoName(text) {
		return nil
	}
	for len(words) > 1 && titles[Fold(words[0])] {
		words = words[1:]
	}
	if n := len(words); n > 1 && titles[Fold(words[n-1])] && !capitals(words[n-1], 2) { // "Anju MR" has initials
		words = words[:n-1]
	}
	return slices.DeleteFunc(words, func(w string) bool {
		folded := Fold(w)
		return folded == "" || folded == "lnu" || folded == "fnu" || strings.HasPrefix(w, "(") && titles[folded]
	})
}

// familyOf returns which words are the family name: those in capitals at one end, or else the last word.
func familyOf(words []string) (from, to int) {
	n := len(words)
	if n > 2 && suffixes[Fold(words[n-1])] {
		if from, to = familyOf(words[:n-1]); to == n-1 {
			to = n
		}
		return from, to
	}
	first, last := 0, n
	for first < n && capitals(words[first], 3) {
		first++
	}
	for last > 0 && capitals(words[last-1], 2) {
		last--
	}
	switch {
	case first > 0 && first < n && last == n:
		return 0, first
	case last < n && last > 0 && first == 0:
		return last, n
	}
	return max(0, n-1), n
}

// capitals reports whether a word has so many letters at least, all of them capitals but for the small ones of
// McDONALD. Two in front may be initials.
func capitals(word string, least int) bool {
	for _, prefix := range []string{"Mc", "Mac"} {
		word = strings.TrimPrefix(word, prefix)
	}
	n := 0
	for _, r := range word {
		if unicode.IsLower(r) {
			return false
		}
		if unicode.IsUpper(r) {
			n++
		}
	}
	return n >= least
}
