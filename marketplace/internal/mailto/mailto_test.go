package mailto_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/internal/mailto"
)

func TestTypedTextCannotAddAHeader(t *testing.T) {
	expect.Equal(t, mailto.Link("a+b@example.org?cc=c", "Bed &bcc=d", "One\nTwo"),
		"mailto:a%2Bb@example.org%3Fcc%3Dc?subject=Bed%20%26bcc%3Dd&body=One%0D%0ATwo")
	expect.Equal(t, mailto.Link("a@example.org", "", ""), "mailto:a@example.org")
}

func TestEveryLinkSuitsOutlook(t *testing.T) {
	expect.Equal(t, mailto.NeedsPasting(mailto.Link("a@example.org", "Pack", strings.Repeat("a ", 400))), false)
	expect.Equal(t, mailto.NeedsPasting(mailto.Link("a@example.org", "Pack", strings.Repeat("a ", 500))), true)
	expect.Equal(t, mailto.Plain(`Reply “yes” or "no"`), "Reply 'yes' or 'no'")
}

func TestAnAddressIsAWholeWord(t *testing.T) {
	expect.Equal(t, mailto.Address("Write to Sam (sam.o’neill@example.org)."), "sam.o'neill@example.org")
	expect.Equal(t, mailto.Address("Phone us"), "")
}
