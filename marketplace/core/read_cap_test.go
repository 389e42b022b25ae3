package core_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/rooms"
)

func TestCapOn(t *testing.T) {
	w := markettest.NewWorld(t)
	today := w.Today()
	set := func(percent int, from core.Date) core.Ref {
		return w.Founder.Do(rooms.SetCap{Percent: percent, From: from, Areas: markettest.Areas(), Source: "Test"}).Refs[0]
	}
	set(80, today+30)
	last := set(85, today+30)
	set(95, today+60)
	cases := []struct {
		name string
		on   core.Date
		want int
	}{
		{"before any", today - 1, 0},
		{"the first", today, 90},
		{"of two from one day the later", today + 30, 85},
		{"still", today + 59, 85},
		{"the last", today + 1000, 95},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			policy, ok := w.System().CapOn(c.on)
			if ok != (c.want != 0) || ok && policy.Percent != c.want {
				t.Errorf("the policy on %s is %+v", c.on, policy)
			}
		})
	}
	c, ok := w.System().CapByRef(last)
	expect.Equal(t, ok, true)
	expect.Equal(t, c.Percent, 85)
}
