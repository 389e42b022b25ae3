package marketplace

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"settle.example/settle/marketplace/written"
)

// tidy trims a field's input and checks that it is valid text within the length limit. Only prose may contain line
// breaks.
func tidy(field, s string, maxLen int) (string, error) {
	s = strings.TrimSpace(s)
	if !utf8.ValidString(s) {
		return "", Errorf(Invalid, "Some characters in the %s cannot be read. Enter the text again.", fieldWords(field)).On(field)
	}
	if n := utf8.RuneCountInString(s); n > maxLen {
		return "", Errorf(Invalid, "The %s must be %d characters or fewer. You entered %d.", fieldWords(field), maxLen, n).On(field)
	}
	for _, r := range s {
		if unicode.IsControl(r) && (maxLen < MaxProse || r != '\n' && r != '\r' && r != '\t') {
			return "", Errorf(Invalid, "Remove any line breaks or hidden characters from the %s.", fieldWords(field)).On(field)
		}
	}
	return s, nil
}

// needed is tidy for a field that must not be empty.
func needed(field, s string, maxLen int) (string, error) {
	s, err := tidy(field, s, maxLen)
	if err == nil && s == "" {
		return "", Errorf(Invalid, "Enter the %s.", fieldWords(field)).On(field)
	}
	return s, err
}

// CheckNumbers refuses a text with a mistyped UK phone number. One that is already in saved cannot hold up another change.
func CheckNumbers(field, text, saved string) error {
	for _, number := range written.MistypedNumbers(text) {
		if !slices.Contains(written.MistypedNumbers(saved), number) {
			return Errorf(Invalid, "Check the phone number “%s”. Enter 11 digits, like 07700 900123. "+
				"For another country, start with its code, like +234.", clip(number)).On(field)
		}
	}
	return nil
}

// fieldText is one field of a command and where its text goes.
type fieldText struct {
	name   string
	value  string
	maxLen int
	field  Field
}

// tidyAll checks several optional fields and returns those that are not empty.
func tidyAll(fields ...fieldText) (map[Field]string, error) {
	all := map[Field]string{}
	for _, f := range fields {
		s, err := tidy(f.name, f.value, f.maxLen)
		if err != nil {
			return nil, err
		}
		if s != "" {
			all[f.field] = s
		}
	}
	return all, nil
}
