package profile

import (
	"context"
	"strings"
	"unicode"

	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/payment"
)

const (
	fewestDigits = 5 // fewer would match most numbers
	localDigits  = 9 // the end of a foreign number, which is the same with or without its country code
)

// ContactSearch is all or part of a phone number or an email address, however it is typed. The zero value
// matches nothing.
type ContactSearch struct{ digits, email string }

// ParseSearch returns the zero value for a text that is no phone number or email address, such as a name.
func ParseSearch(text string) ContactSearch {
	text = strings.ToLower(strings.TrimSpace(text))
	if !strings.ContainsFunc(strings.TrimPrefix(text, "tel:"), unicode.IsLetter) {
		return ContactSearch{digits: significantDigits(text)}
	}
	words := strings.FieldsFunc(text, func(r rune) bool { return unicode.IsSpace(r) || strings.ContainsRune("<>:;,", r) })
	for _, word := range words { // it may be pasted with its owner's name
		word = strings.Trim(word, ".")
		if len(word) > 1 && strings.Contains(word, "@") || len(words) == 1 && strings.Contains(word, ".") {
			return ContactSearch{email: word}
		}
	}
	return ContactSearch{}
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
func (c ContactSearch) IsZero() bool { return c == ContactSearch{} }

// Matches reports whether someone has these contact details.
func (c ContactSearch) Matches(phone, email string) bool {
	return c.digits != "" && strings.Contains(digitsOf(phone), c.digits) ||
		c.email != "" && strings.Contains(strings.ToLower(email), c.email)
}

// SearchSource is the store.
type SearchSource interface {
	WithView(ctx context.Context, read func(command.View) error) error
}

// FindMembers returns the members whose payee reference, or present phone number or email address, matches a search.
func FindMembers(ctx context.Context, src SearchSource, text string) (map[core.ID]bool, error) {
	contact, found := ParseSearch(text), map[core.ID]bool{}
	payee := payment.ParsePayeeReference(text)
	if contact.IsZero() && payee == "" {
		return found, nil
	}
	return found, src.WithView(ctx, func(v command.View) error {
		merges, err := v.Index().Merges()
		if err != nil {
			return err
		}
		if payee != "" {
			for person := range v.System().Persons { // finance may still have a merged duplicate's
				if payment.PayeeReference(person) == payee {
					found[merges.Kept(person)] = true
				}
			}
			return nil
		}
		people, err := v.Index().EverReachedBy(contact.Matches)
		for _, person := range people {
			now, err := members.ContactOf(v, person)
			if err != nil {
				return err
			}
			if contact.Matches(now.Phone, now.Email) {
				found[merges.Kept(person)] = true
			}
		}
		return err
	})
}
