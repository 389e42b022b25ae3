package members

import (
	"regexp"
	"strings"

	"settle.example/settle/marketplace/core"
)

// emailAddress matches the plain form of RFC 5322, without quotes, comments or a display name.
var emailAddress = regexp.MustCompile(`^[\w#$&'*+/=?^{}~-]+(\.[\w#$&'*+/=?^{}~-]+)*@[A-Za-z0-9-]+(\.[A-Za-z0-9-]+)+$`)

var namedAddress = regexp.MustCompile(`^([^<>\r\n]*)<([^<>\s]+@[^<>\s]+)>[; ]*$`)

// BareEmail returns the address in "Nora Field <nora@example.org>", as Outlook copies it. Any other text, such as a
// list of addresses, is only trimmed.
func BareEmail(text string) string {
	text = strings.TrimSpace(text)
	parts := namedAddress.FindStringSubmatch(text)
	if parts == nil {
		return text
	}
	name, address := strings.ToLower(parts[1]), parts[2]
	if strings.Contains(strings.ReplaceAll(name, strings.ToLower(address), ""), "@") {
		return text
	}
	return address
}

// CheckEmail takes spaces and any display name off an email address, and checks that it is exactly one. Empty is allowed.
func CheckEmail(text string) (string, error) {
	text = BareEmail(text)
	if text != "" && (len(text) > core.MaxName || !emailAddress.MatchString(text)) {
		return "", core.Errorf(core.Invalid, "Enter one email address in the correct format, like name@example.org.").On("email")
	}
	return text, nil
}
