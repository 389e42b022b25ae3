package core_test

import (
	"testing"
	"time"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
)

func TestWhoLandsInTheNightWantsThatNight(t *testing.T) {
	day := core.NewDate(2026, time.July, 21)
	for at, want := range map[string]core.Date{"00:50": day - 1, "03:59": day - 1, "04:00": day, "10:00": day, "23:30": day} {
		clock, err := time.ParseInLocation("2006-01-02 15:04", "2026-07-21 "+at, core.London)
		if err != nil {
			t.Fatal(err)
		}
		f := core.ArrivalFacts{At: core.InstantOf(clock), Nights: 5}
		if got := f.Wanted(); got != (core.Range{From: want, To: want + 5}) {
			t.Errorf("who lands at %s wants a bed from %s", at, got)
		}
	}
}

func TestArrivalFoldChecksAuthority(t *testing.T) {
	w := markettest.NewWorld(t)
	lead, other := w.Join("Tom Price", "RXX", core.RoleLead), w.Join("Ann Lee", "RTP", core.RoleLead)
	id := lead.Arrival()
	facts := w.Arrival(id).Facts
	away := facts
	away.Org = "RTP"
	wild := facts
	wild.Nights = 1 << 30
	cases := []struct {
		name string
		by   *markettest.Device
		fact core.Fact
		want string
	}{
		{"closed by another trust", other, &core.ArrivalClosed{}, "not_allowed"},
		{"given to another trust", lead, &core.ArrivalChanged{Facts: away}, "not_allowed"},
		{"given by a coordinator", w.Founder, &core.ArrivalChanged{Facts: away}, ""},
		{"then out of reach", lead, &core.ArrivalChanged{Facts: facts}, "not_allowed"},
		{"out of bounds", other, &core.ArrivalChanged{Facts: wild}, "invalid"},
		{"opened while open", other, &core.ArrivalReopened{}, "open"},
		{"a fact of a room", other, &core.RoomReconfirmed{}, "misplaced"},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			w.Later()
			ref := c.by.Write(core.Draft{Subject: id, Fact: c.fact})[0]
			if got := fixture.WhyNotInEffect(w, id, ref); got != c.want {
				t.Errorf("the verdict is %q", got)
			}
		})
	}
	w.CheckRefold(1, 5)
}
