package pack_test

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
)

func TestSomeoneWithTheirOwnHomeHasNoHost(t *testing.T) {
	w := newWorld(t, landing(time.January, 12, 9))
	w.do(m.RecordOwnHome{Arrival: w.arrival})
	p := w.pack()
	bed := p.Journey.Readiness(nil, m.InstantOf(now))[m.WantBed]
	expect.Equal(t, bed, m.Provided{State: m.ProvisionNotNeeded, Label: "Not needed", Note: "Own home"})
	var guide strings.Builder
	expect.NoError(t, p.WriteHTML(&guide))
	hosted := regexp.MustCompile(`(?i).{0,40}(\bhosts?\b|your room|where you stay|no room)`)
	expect.Equal(t, hosted.FindString(guide.String()), "")
	expect.Contains(t, text(p), "Go somewhere with other people")
}

func TestAnArrangedBedIsNotAnOwnHome(t *testing.T) {
	w := newWorld(t, landing(time.January, 12, 9))
	w.do(m.Arrange{Arrival: w.arrival, Gap: m.GapBed, Address: "2 Invented Road"})
	w.do(m.PlanNextHome{Arrival: w.arrival, Home: m.NextHome{State: m.HomeNotNeeded}})
	p := w.pack()
	expect.Equal(t, p.Journey.Readiness(nil, m.InstantOf(now))[m.WantBed].Label, "Arranged")
	expect.Contains(t, text(p), "without telling your host")
}
