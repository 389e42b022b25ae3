package members_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

func TestOnlyWholeWorkDomainsCanBeListed(t *testing.T) {
	for _, text := range []string{"nhs", "@", "*.nhs.uk", "ada@nhs.net", "nhs.net GMail.com", strings.Repeat("a.example ", 21)} {
		_, err := members.ParseMailDomains(text)
		expect.Equal(t, core.CodeOf(err), core.Invalid, text)
	}
}

func FuzzMailDomains(f *testing.F) {
	f.Add("NHS.net; @trust.example,nhs.net")
	f.Fuzz(func(t *testing.T, text string) {
		domains, _ := members.ParseMailDomains(text)
		for _, domain := range domains {
			only := members.MailDomains{Domains: strings.Fields(domain)}
			expect.Equal(t, only.Allows("ada@"+domain), true)
			expect.Equal(t, only.Allows("ada@not"+domain) || only.Allows("ada@"+domain+".example"), false)
		}
	})
}
