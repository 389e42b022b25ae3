package intake

import (
	"net/url"
	"regexp"
	"strings"

	"settle.example/settle/marketplace/imports/spreadsheet"
)

// webAddress finds a web address in a text, with or without https://.
var webAddress = regexp.MustCompile(`(?i)https?://\S|[\pL\d]\.\pL{2,}`)

// website returns the row's web address. That is the link behind the cell if the cell shows other words.
func (r *directoryReader) website() string {
	text, link := r.cell("website"), r.markup("website").Link
	if text == "" || webAddress.MatchString(text) && (link == "" || !isShortenedLink(text, link)) {
		return text
	}
	if u, err := url.Parse(link); err == nil && (u.Scheme == "https" || u.Scheme == "http") && u.Host != "" && u.User == nil {
		r.warn("“%s” is a link, so Settle has used its web address: %s", spreadsheet.Short(text), spreadsheet.Clip(link, spreadsheet.MaxHeading))
		return link
	}
	r.warn("The website “%s” is not a web address. Enter an address like www.example.org.", spreadsheet.Short(text))
	return text
}

// isShortenedLink reports whether a text is only the start of its link: "example.org/reg…".
func isShortenedLink(text, link string) bool {
	start := strings.TrimRight(text, ".…")
	return len(text)-len(start) >= len("...") && strings.Contains(link, start)
}

// orLinkedEmail returns a cell's text, or the address behind it if it shows other words, such as "Email Nora".
func (r *reader) orLinkedEmail(text string) string {
	if text == "" || strings.Contains(text, "@") {
		return text
	}
	u, err := url.Parse(r.markup("email").Link)
	if err != nil || u.Scheme != "mailto" {
		return text
	}
	address, err := url.PathUnescape(u.Opaque)
	if err != nil || !strings.Contains(address, "@") {
		return text
	}
	r.warn("“%s” is a link, so Settle has used its email address. Check that this is the right address.", spreadsheet.Short(text))
	return address
}
