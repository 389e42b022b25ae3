package email

import (
	"net/url"
	"strings"
	"unicode"
)

// maxLink is the longest link that Outlook opens.
const maxLink = 2000

const pasteHere = "[This message is too long for a link. Paste the text from Settle here.]"

// MailtoLink returns a link that starts an email (RFC 6068). Any part may be empty. If the body does not fit, the link
// has none of it, and asks for it to be pasted.
func MailtoLink(address, subject, body string) string {
	if link := wholeLink(address, subject, body); len(link) < maxLink {
		return link
	}
	return wholeLink(address, subject, pasteHere)
}

// NeedsPasting reports whether a link is without its body.
func NeedsPasting(link string) bool {
	_, body, _ := strings.Cut(wholeLink("", "", pasteHere), "&")
	return strings.HasSuffix(link, body)
}

func wholeLink(address, subject, body string) string {
	escape := func(s string) string { return strings.ReplaceAll(url.QueryEscape(s), "+", "%20") }
	link := "mailto:" + strings.Replace(escape(address), "%40", "@", 1)
	if subject+body != "" {
		link += "?subject=" + escape(subject)
	}
	if body != "" {
		link += "&body=" + escape(strings.ReplaceAll(body, "\n", "\r\n"))
	}
	return link
}

var plainSigns = strings.NewReplacer(`"`, "'", "“", "'", "”", "'", "„", "'", "‘", "'", "’", "'", "–", "-", "—", "-", "−", "-",
	"·", "-", "…", "...", "\u00a0", " ", "\u202f", " ", "£", "GBP ", "€", "EUR ")

// PlainSymbols replaces symbols with ASCII. Outlook may decode a link in the system code page and garble them.
// Its older versions also refuse double quotation marks.
func PlainSymbols(text string) string { return plainSigns.Replace(text) }

// FirstAddress returns the first whole word of a text that has an @ sign. It may not be a valid address.
func FirstAddress(text string) string {
	separates := func(r rune) bool { return unicode.IsSpace(r) || strings.ContainsRune(`<>()[],;:`, r) }
	for word := range strings.FieldsFuncSeq(PlainSymbols(text), separates) {
		if strings.Contains(word, "@") {
			return strings.Trim(word, ".'!?")
		}
	}
	return ""
}
