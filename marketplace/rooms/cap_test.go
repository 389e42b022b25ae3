package rooms_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/rooms"
)

func TestCapLimit(t *testing.T) {
	policy, ok := markettest.NewWorld(t).System().CapOn(markettest.NewWorld(t).Today())
	if !ok {
		t.Fatal("no policy is in force")
	}
	cases := []struct {
		area string
		want core.Pence
		ok   bool
	}{
		{"Guildford", 11771, true}, // 90 % of 130.79 is 117.711
		{"Walton", 14587, true},
		{"Crawley and Reigate", 10982, true},
		{"Elsewhere", 0, false},
	}
	for _, c := range cases {
		if got, _, ok := policy.Limit(c.area); got != c.want || ok != c.ok {
			t.Errorf("the cap of %s is %d, %t; want %d, %t", c.area, got, ok, c.want, c.ok)
		}
	}
}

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

func TestSetCapIsRefused(t *testing.T) {
	w := markettest.NewWorld(t)
	lead := w.Join("Tom Price", "RXX", core.RoleLead)
	good := rooms.SetCap{Percent: 90, From: w.Today(), Areas: markettest.Areas(), Source: "Test"}
	cases := []struct {
		name string
		by   *markettest.Device
		edit func(*rooms.SetCap)
		want string
	}{
		{"a lead", lead, func(*rooms.SetCap) {}, "Only a coordinator can set the rent cap. Ask your coordinator."},
		{"120 %", w.Founder, func(c *rooms.SetCap) { c.Percent = 120 }, "The cap must be between 1% and 100% of the area’s average rent. You entered 120%."},
		{"in the past", w.Founder, func(c *rooms.SetCap) { c.From-- }, "The start date (1 November 2026) is in the past. Choose 2 November 2026 or later."},
		{"no source", w.Founder, func(c *rooms.SetCap) { c.Source = " " }, "Enter the source of the figures."},
		{"an area twice", w.Founder, func(c *rooms.SetCap) { c.Areas = append(c.Areas, c.Areas[0]) }, "The rental area Guildford is listed twice. Remove the duplicate."},
		{"no average", w.Founder, func(c *rooms.SetCap) { c.Areas = []core.CapArea{{Area: "Guildford"}} }, "The average for Guildford (£0.00) is not a valid weekly rent. Enter an amount from £0.01 to £10,000.00."},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			command := good
			c.edit(&command)
			_, err := c.by.Try(command)
			if err == nil || err.Error() != c.want {
				t.Errorf("it says %v", err)
			}
		})
	}
}
