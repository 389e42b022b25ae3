package booking

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/payment"
)

func TestAPayingTrustIsNamedUnlessItIsTheHosts(t *testing.T) {
	rows := payment.Rows{Trust: payment.Row{Detail: "for 28 nights", Note: "Sent monthly."}}
	for hostOrg, want := range map[string]string{
		"RA2": "for 28 nights. Sent monthly.",
		"RTP": "for 28 nights, paid by Royal Surrey. Sent monthly.",
	} {
		var s screen
		s.b.GuestOrg, s.b.HostOrg, s.b.pay.Trust = "RA2", hostOrg, "Royal Surrey"
		expect.Equal(t, s.payerFact(rows, rows.Trust).Detail, want)
	}
}
