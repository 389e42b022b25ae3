package profile

import (
	"strings"
	"unicode"
)

const (
	fewestDigits = 5 // fewer would match most numbers
	localDigits  = 9 // the end of a foreign number, which is the same with or without its country code
)

// Contact is all or part of a phone number or an email address, however it is typed. The zero value
// matches nothing.
type Contact struct{ digits, email string }

// Parse returns the zero value for a text that is no phone number or email address, such as a name.
func Parse(text string) Contact {
	text = strings.ToLower(strings.TrimSpace(text))
	if !strings.ContainsFunc(strings.TrimPrefix(text, "tel:"), unicode.IsLetter) {
		return Contact{digits: significantDigits(text)}
	}
	words := strings.FieldsFunc(text, func(r rune) bool { return unicode.IsSpace(r) || strings.ContainsRune("<>:;,", r) })
	for _, word := range words { // it may be pasted with its owner's name
		word = strings.Trim(word, ".")
		if len(word) > 1 && strings.Contains(word, "@") || len(words) == 1 && strings.Contains(word, ".") {
			return Contact{email: word}
		}
	}
	return Contact{}
}

// significantDigits leaves out the prefixes that depend on where a number is dialled from.
func significantDigits(text string) string {
	digits, international := strings.CutPrefix(digitsOf(text), "00")
	international = international || strings.Contains(text, "+") || len(digits) > 11
	switch {
	case international && strings.HasPrefix(digits, "44"):
		digits = digits[2:]
	case international:
		digits = digits[max(0, len(digits)-localDigits):]
	}
	if len(digits) < fewestDigits {
		return ""
	}
	return strings.TrimPrefix(digits, "0")
}

func digitsOf(text string) string {
	return strings.Map(func(r rune) rune {
		if r < '0' || r > '9' {
			return -1
		}
		return r
	}, text)
}

// IsZero reports whether the search was for something else.
func (c Contact) IsZero() bool { return c == Contact{} }

// Matches reports whether someone has these contact details.
func (c Contact) Matches(phone, email string) bool {
	return c.digits != "" && strings.Contains(digitsOf(phone), c.digits) ||
		c.email != "" && strings.Contains(strings.ToLower(email), c.email)
}
