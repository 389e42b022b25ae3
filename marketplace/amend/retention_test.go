package amend_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest/fixture"
)

func TestATrustSetsHowLongItKeepsArrivals(t *testing.T) {
	m := fixture.NewMarket(t)
	set := amend.SetRetention{Org: "RTP", Days: 90}
	_, err := m.Host.Try(set)
	fixture.ExpectError(t, err, core.NotAllowed, "Only a lead at Surrey and Sussex Healthcare NHS Trust")
	m.Lead.Do(set)
	facts := core.ArrivalFacts{Org: "RTP", Group: "nurse", At: m.Instant(), Nights: 28}
	drafts, err := arrivals.RecordArrival{Facts: facts, Personal: core.Personal{Given: "Ada", Family: "Example"}}.Decide(m.Lead.View())
	expect.NoError(t, err)
	expect.Equal(t, drafts[0].DeleteAfter, m.Today()+28+90)
	if got := m.System().Retention("RXX"); got != core.ArrivalKept {
		t.Errorf("another trust keeps them for %d days", got)
	}
}
