package signup

import (
	"cmp"
	"net/url"
	"strings"

	"settle.example/settle/marketplace/members"
)

// Scheme is where offers go, as far as an IT team has said. Any part may be empty.
type Scheme struct {
	Name, Email string
	Form        string // the web address of the trust's own form, which replaces the email
}

// NewScheme leaves out an email address or web address that is not one.
func NewScheme(name, email, form string) (s Scheme) {
	s.Name = strings.Join(strings.Fields(name), " ")
	s.Email, _ = members.CheckEmail(email) // empty with an error
	if u, err := url.Parse(strings.TrimSpace(form)); err == nil && (u.Scheme == "https" || u.Scheme == "http") && u.Host != "" {
		s.Form = u.String()
	}
	return s
}

// Recipient says who to send the email to.
func (s Scheme) Recipient() string {
	switch {
	case s.Email != "" && s.Name != "":
		return "Send this email to " + s.Name + " at " + s.Email + "."
	case s.Email != "":
		return "Send this email to " + s.Email + "."
	}
	return "Send this email to " + cmp.Or(s.Name, "your trust’s international recruitment team") +
		". Settle does not have their email address. Look on your intranet, or ask your manager or HR team."
}

// Privacy says who will be able to see the details in an offer.
const Privacy = "Anyone who can read the mailbox that you send it to can see your email. When your offer is added to " +
	"Settle, the people who run the scheme can see your name, trust, offer and the first part of your postcode. " +
	"Those details, and the dates and rents of bookings, are stored on their computers without encryption.\n\n" +
	"Your address, phone number and email address are encrypted. Your trust’s recruitment leads and the coordinators " +
	"can read them. When you accept a guest, the guest and their leads get your address and phone number. " +
	"When you accept an airport pickup, they get your phone number."

// NextSteps says what happens once an offer has been sent.
const NextSteps = "Your trust adds your offer to Settle. It then contacts you about any checks, such as a " +
	"reference or a home visit. You can accept or decline each request.\n\n" +
	"You may be sent an invitation to use Settle, but you can also answer by phone. " +
	"If you do not hear anything, contact the team that you wrote to."
