package notice

import (
	"crypto/sha256"
	"fmt"
	"regexp"
	"strings"

	"settle.example/settle/marketplace/core"
)

// People reply by selecting a mailto link. Its subject, such as "Accept (3fa85f6457) [9c1e]", has an action, a reference
// and a check. The check shows which terms the person saw. It is not a secret, and does not prove who wrote.

// The actions of hosts and volunteers. Emails that have been sent contain them, so they never change.
const (
	ActionAccept  = "Accept"
	ActionDecline = "Decline"
	ActionStillGo = "I can still go"
)

// Tag names what an email is about. Check is empty where there are no terms.
type Tag struct{ Reference, Check string }

// TagOf returns the tag for a record and its terms, if it has any.
func TagOf(id core.ID, terms ...any) Tag {
	tag := Tag{Reference: id.String()[:10]}
	if len(terms) > 0 {
		tag.Check = fmt.Sprintf("%.2x", sha256.Sum256(fmt.Appendln([]byte(id.String()), terms...)))
	}
	return tag
}

// TagOfChange returns the tag for a proposed change, whose terms are fixed once it is proposed.
func TagOfChange(booking, change core.ID) Tag { return TagOf(booking, change.String()) }

// TagOfOuting returns the tag for the requests from first to last, so that an answer never covers someone who was added later.
func TagOfOuting(first, last core.ID, at core.Instant) Tag {
	tag := TagOf(first, int64(at), last.String())
	for salt := 0; tag == TagOf(first, int64(at)); salt++ { // that is the tag of the first request alone
		tag = TagOf(first, int64(at), last.String(), salt)
	}
	return tag
}

// Subject returns the words followed by the tag.
func (t Tag) Subject(words string) string {
	if words += " (" + t.Reference + ")"; t.Check != "" {
		words += " [" + t.Check + "]"
	}
	return words
}

var tagPattern = regexp.MustCompile(`(?i)\(\s*([0-9a-f]{10})\s*\)(?:\s*\[([0-9a-f]{4})\])?`)

// CutTag splits a text around its first tag.
func CutTag(text string) (before string, tag Tag, after string, found bool) {
	at := tagPattern.FindStringSubmatchIndex(text)
	if at == nil {
		return text, tag, "", false
	}
	if tag.Reference = strings.ToLower(text[at[2]:at[3]]); at[4] >= 0 {
		tag.Check = strings.ToLower(text[at[4]:at[5]])
	}
	return text[:at[0]], tag, text[at[1]:], true
}
