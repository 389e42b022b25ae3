package marketplace_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
)

func TestATrustSetsHowLongItKeepsArrivals(t *testing.T) {
	m := newMarket(t)
	set := marketplace.SetRetention{Org: "RTP", Days: 90}
	_, err := m.host.Try(set)
	sentence(t, err, marketplace.NotAllowed, "Only a lead at Surrey and Sussex Healthcare NHS Trust")
	m.lead.Do(set)
	facts := marketplace.ArrivalFacts{Org: "RTP", Group: "nurse", At: m.Instant(), Nights: 28}
	drafts, err := marketplace.RecordArrival{Facts: facts, Personal: marketplace.Personal{Given: "Ada", Family: "Example"}}.Decide(m.lead.View())
	expect.NoError(t, err)
	expect.Equal(t, drafts[0].DeleteAfter, m.Today()+28+90)
	if got := m.System().Retention("RXX"); got != marketplace.ArrivalKept {
		t.Errorf("another trust keeps them for %d days", got)
	}
}
