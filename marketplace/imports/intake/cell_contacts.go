package intake

import (
	"regexp"
	"strings"
	"unicode"

	"settle.example/settle/internal/written"
	"settle.example/settle/marketplace/imports/spreadsheet"
	"settle.example/settle/marketplace/members"
)

// labelledEmail matches "joy@example.net (personal)" and "Work: joy@example.org".
var labelledEmail = regexp.MustCompile(`^(?:\pL+: *)?([^\s@;,()<>]+@[^\s@;,()<>]*\w)[.;, ]*(?i:\(?(?:personal|work|home|nhs|new|main|preferred)(?: e-?mail)?\)?)?$`)

func (r *reader) email() string {
	said := r.answer("email")
	if said == "anonymous" { // which Microsoft Forms writes if nobody is signed in
		return ""
	}
	email := strings.TrimPrefix(members.BareEmail(r.orLinkedEmail(said)), "mailto:")
	if !strings.ContainsAny(email, " :;,(") && !strings.HasSuffix(email, ".") { // which spares most rows the pattern
		return email
	}
	return labelledEmail.ReplaceAllString(email, "$1")
}

// usableEmail leaves out what Settle could not write to. It does not choose between 2 addresses, because one may be an
// agency's, and a pack gives a host's address.
func (r *reader) usableEmail(email string) string {
	if _, err := members.CheckEmail(email); err == nil {
		return email
	}
	if !saysNothing(email) && !isPlaceholder(email) {
		r.warn("Settle has left out “%s”, because it is not one email address. Enter one address, then import the list again.", spreadsheet.Short(email))
	}
	return ""
}

// phoneCell returns a telephone number, or nothing where a spreadsheet has rounded it.
func (r *reader) phoneCell() string {
	s := r.text("phone")
	if r.phoneWasRounded(s) {
		r.warn("The phone number “%s” was not imported because the spreadsheet has rounded it. %s", spreadsheet.Short(s), howToSave)
		return ""
	}
	return numberToRing(s)
}

// numberToRing takes a cell with no digits, such as "TBC", to be empty. Otherwise someone would be told to ring it.
func numberToRing(cell string) string {
	if !strings.ContainsFunc(cell, unicode.IsDigit) {
		return ""
	}
	return written.Telephone(cell)
}

// lostZero matches a UK phone number that a spreadsheet has taken for a quantity.
var lostZero = regexp.MustCompile(`^[12378]\d{3} ?\d{5,6}$`)

// localNumber reads the number of someone who lives in the UK.
func (r *reader) localNumber(number string) string {
	if number == "" {
		return ""
	}
	if digits := strings.TrimSuffix(number, ".0"); lostZero.MatchString(digits) {
		number = "0" + digits
		r.warn("The phone number “%s” had lost its first 0, so Settle has added it.", digits)
	}
	return r.checkedNumber(number, written.WithoutMistyped)
}

func (r *reader) checkedNumber(number string, withoutMistyped func(string) string) string {
	if withoutMistyped(number) == number {
		return number
	}
	r.warn("Settle has left out “%s”, because a UK phone number has 11 digits. Correct it, then import the list again.", spreadsheet.Short(number))
	r.cautions = appendOnce(r.cautions, "Some phone numbers are mistyped (%s).")
	return ""
}

func (r *reader) phone() string { return r.localNumber(r.phoneCell()) }

// guestPhone adds no 0, because India's numbers have 10 digits without one.
func (r *reader) guestPhone() string {
	return r.checkedNumber(r.phoneCell(), written.WithoutMistypedAbroad)
}

// memberPhone keeps the saved spelling of a number that has lost its first 0. known may be nil.
func (r *reader) memberPhone(known *members.KnownMember) string {
	phone := r.phone()
	hasLostZero := phone != "" && phone != r.phoneCell()
	if hasLostZero && known != nil && lastDigits(known.Contact.Phone) == lastDigits(phone) && !lostZero.MatchString(known.Contact.Phone) {
		return known.Contact.Phone
	}
	return phone
}
