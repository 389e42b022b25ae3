package email_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/email"
	"settle.example/settle/internal/test/expect"
)

func TestTypedTextCannotAddAHeader(t *testing.T) {
	expect.Equal(t, email.MailtoLink("a+b@example.org?cc=c", "Bed &bcc=d", "One\nTwo"),
		"mailto:a%2Bb@example.org%3Fcc%3Dc?subject=Bed%20%26bcc%3Dd&body=One%0D%0ATwo")
	expect.Equal(t, email.MailtoLink("a@example.org", "", ""), "mailto:a@example.org")
}

func TestEveryLinkSuitsOutlook(t *testing.T) {
	expect.Equal(t, email.NeedsPasting(email.MailtoLink("a@example.org", "Pack", strings.Repeat("a ", 400))), false)
	expect.Equal(t, email.NeedsPasting(email.MailtoLink("a@example.org", "Pack", strings.Repeat("a ", 500))), true)
	expect.Equal(t, email.PlainSymbols(`Reply “yes” or "no"`), "Reply 'yes' or 'no'")
}

func TestAnAddressIsAWholeWord(t *testing.T) {
	expect.Equal(t, email.FirstAddress("Write to Sam (sam.o’neill@example.org)."), "sam.o'neill@example.org")
	expect.Equal(t, email.FirstAddress("Phone us"), "")
}
