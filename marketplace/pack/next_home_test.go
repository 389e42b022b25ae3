package pack_test

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
)

func TestSomeoneWithTheirOwnHomeHasNoHost(t *testing.T) {
	w := newWorld(t, landing(time.January, 12, 9))
	w.do(arrivals.RecordOwnHome{Arrival: w.arrival})
	p := w.pack()
	bed := p.Journey.Readiness(nil, core.InstantOf(now))[arrivals.WantBed]
	expect.Equal(t, bed, arrivals.Provided{State: arrivals.ProvisionNotNeeded, Label: "Not needed", Note: "Own home"})
	var guide strings.Builder
	expect.NoError(t, p.WriteHTML(&guide))
	hosted := regexp.MustCompile(`(?i).{0,40}(\bhosts?\b|your room|where you stay|no room)`)
	expect.Equal(t, hosted.FindString(guide.String()), "")
	expect.Contains(t, text(p), "Go somewhere with other people")
}

func TestAnArrangedBedIsNotAnOwnHome(t *testing.T) {
	w := newWorld(t, landing(time.January, 12, 9))
	w.do(arrivals.Arrange{Arrival: w.arrival, Gap: core.GapBed, Place: guests.OtherPlace{Address: "2 Invented Road"}})
	w.do(arrivals.PlanNextHome{Arrival: w.arrival, Home: core.NextHome{State: core.HomeNotNeeded}})
	p := w.pack()
	expect.Equal(t, p.Journey.Readiness(nil, core.InstantOf(now))[arrivals.WantBed].Label, "Arranged")
	expect.Contains(t, text(p), "without telling your host")
}
