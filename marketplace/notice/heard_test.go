package notice_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
)

func TestRecordedTermsKeepTheirForm(t *testing.T) {
	const stored = "pAGiARlRGAIZUR8CGSr4A6EBGSr4BIGjAVDUptKpCVmTCaRij7L9+L8eAhpq6jBcA2NMSFI"
	terms, found := notice.Given{Terms: stored}.Recorded()
	expect.Equal(t, found, true)
	expect.Equal(t, terms.Nights, core.Range{From: core.NewDate(2026, 11, 3), To: core.NewDate(2026, 11, 10)})
	expect.Equal(t, terms.Total, 110_00)
	expect.Equal(t, terms.Shares, notice.Shares{Trust: 110_00})
	expect.Equal(t, terms.Guests[0].At.String()+" "+terms.Guests[0].Airport, "3 November 2026, 19:05 LHR")
	for _, damaged := range []string{"", "not base64", stored[:40], stored + "AAAA"} {
		_, found := notice.Given{Terms: damaged}.Recorded()
		expect.Equal(t, found, false, damaged)
	}
}

func TestEachSharersLandingIsBesideHerName(t *testing.T) {
	n := newNode(t)
	_, a := n.host("Omar")
	a = edited(a, stage(notice.Confirmed))
	day := core.InstantOf(a.Dates.From.Time())
	a.Sharers = []notice.Landing{{Guest: core.ID{1}, At: day + 5*3600, Airport: "LHR"}, {Guest: core.ID{2}, At: day + 19*3600, Airport: "LGW"}}
	a.People, a.Lands, a.Airport = 2, a.Sharers[0].At, "LHR"
	expect.Contains(t, newest(a).Landing(), "06:00 (LHR) for one guest, and 7 July 2027, 20:00 (LGW) for another guest")
	a.Introduction.Guests = []notice.Guest{{ID: core.ID{2}, Name: "Joy Cruz"}, {ID: core.ID{1}, Name: "Ada Obi"}}
	expect.Contains(t, newest(a).Landing(), "06:00 (LHR) for Ada Obi, and 7 July 2027, 20:00 (LGW) for Joy Cruz")
	a.Sharers[0].At = 0 // she sleeps somewhere else first
	expect.Equal(t, newest(a).Landing(), "Flight lands 7 July 2027, 20:00 (LGW)")
}
