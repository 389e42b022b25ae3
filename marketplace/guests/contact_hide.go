package guests

import (
	"regexp"
	"strings"
)

// What contact details look like in a text.
const (
	EmailPattern = `[\pL\w.+'’-]+@[\pL\w.-]+\.\w+`
	PhonePattern = `((\+|00)[1-9]([\p{Zs}\p{Pd}().]{0,2}\d){9,13}|\(?(44 ?|0)[1-37]\d([\p{Zs}\p{Pd}().]{0,3}\d){8})\b`
)

// RemovedMark replaces a private detail in a text that is not encrypted.
const RemovedMark = "[removed]"

var (
	emailInText = regexp.MustCompile(EmailPattern)
	phoneInText = regexp.MustCompile(`(^|\D)` + PhonePattern)
)

// HideContacts replaces each phone number and email address in a text.
func HideContacts(text string) string {
	if !strings.ContainsAny(text, "@+04") { // each pattern needs one of these, and most texts have none
		return text
	}
	return phoneInText.ReplaceAllString(emailInText.ReplaceAllString(text, RemovedMark), "${1}"+RemovedMark)
}
