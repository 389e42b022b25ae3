package payment_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func TestATrustSaysWhenItPaysItsOwnGuestsHosts(t *testing.T) {
	p := storetest.NewMailing(t)
	p.Do(p.Lead, p.TrustPays())
	note := func() string {
		return storetest.Must(p.Host.WhoPays(t.Context(), p.Booking)).Rows(payment.ToHost).Trust.Note
	}
	p.Do(p.Founder, pack.SetWords{Org: "RA2", Topic: command.TopicWhenPaid, Text: "The host’s trust pays weekly."})
	expect.Equal(t, note(), "We send this to finance after each month ends.")
	p.Do(p.Lead, pack.SetWords{Org: "RXX", Topic: command.TopicWhenPaid, Text: "We pay on the 26th,\nsee pay.example/now"})
	expect.Equal(t, note(), "We pay on the 26th, see [link removed].")
	_, err := p.Lead.Do(t.Context(), pack.SetWords{Org: "RXX", Topic: command.TopicWhenPaid, Text: strings.Repeat("Soon. ", 30)})
	expect.Contains(t, core.Sentence(err), "one sentence")
}
