package command

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/core"
)

// Tidy trims a field's input and checks that it is valid text within the length limit. Only prose may contain line
// breaks.
func Tidy(field, s string, maxLen int) (string, error) {
	s = strings.TrimSpace(s)
	if !utf8.ValidString(s) {
		return "", core.Errorf(core.Invalid, "Some characters in the %s cannot be read. Enter the text again.", core.FieldWords(field)).On(field)
	}
	if n := utf8.RuneCountInString(s); n > maxLen {
		return "", core.Errorf(core.Invalid, "The %s must be %d characters or fewer. You entered %d.", core.FieldWords(field), maxLen, n).On(field)
	}
	for _, r := range s {
		if unicode.IsControl(r) && (maxLen < core.MaxProse || r != '\n' && r != '\r' && r != '\t') {
			return "", core.Errorf(core.Invalid, "Remove any line breaks or hidden characters from the %s.", core.FieldWords(field)).On(field)
		}
	}
	return s, nil
}

// TidyRequired is [Tidy] for a field that must not be empty.
func TidyRequired(field, s string, maxLen int) (string, error) {
	s, err := Tidy(field, s, maxLen)
	if err == nil && s == "" {
		return "", core.Errorf(core.Invalid, "Enter the %s.", core.FieldWords(field)).On(field)
	}
	return s, err
}

// CheckNumbers refuses a text with a mistyped UK phone number. One that is already in saved cannot hold up another change.
func CheckNumbers(field, text, saved string) error {
	for _, number := range written.MistypedNumbers(text) {
		if !slices.Contains(written.MistypedNumbers(saved), number) {
			return core.Errorf(core.Invalid, "Check the phone number “%s”. Enter 11 digits, like 07700 900123. "+
				"For another country, start with its code, like +234.", core.Excerpt(number)).On(field)
		}
	}
	return nil
}

// FieldText is one field of a command and where its text goes.
type FieldText struct {
	Name   string
	Value  string
	MaxLen int
	Field  core.Field
}

// TidyAll checks several optional fields and returns those that are not empty.
func TidyAll(fields ...FieldText) (map[core.Field]string, error) {
	all := map[core.Field]string{}
	for _, f := range fields {
		s, err := Tidy(f.Name, f.Value, f.MaxLen)
		if err != nil {
			return nil, err
		}
		if s != "" {
			all[f.Field] = s
		}
	}
	return all, nil
}
