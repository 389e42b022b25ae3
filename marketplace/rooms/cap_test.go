package rooms_test

import (
	"testing"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/rooms"
)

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

func withServices(m *fixture.Market) {
	sums := core.Services{Bills: 25_20, Breakfast: 4_30, Meals: 23_60}
	m.Founder.Do(rooms.SetCap{Percent: 90, From: m.Today(), Areas: markettest.Areas(), Source: "Test", Services: sums})
}

func TestTheCapComparesLikeWithLike(t *testing.T) {
	m := fixture.NewMarket(t)
	_, err := m.Host.Try(rooms.PriceRoom{Room: m.RoomID, Week: 130_00})
	fixture.ExpectError(t, err, core.OverCap, "nothing added for bills until a coordinator saves the cap again")
	withServices(m)
	facts := m.Room(m.RoomID).Facts
	for _, c := range []struct {
		includes string
		limit    core.Pence
	}{{"bills", 140_39}, {"Wi-Fi", 117_71}, {"breakfast", 121_58}, {"bills, breakfast and meals", 161_63}} {
		if facts.Included, err = rooms.ParseIncluded(c.includes); err != nil {
			t.Fatal(err)
		}
		_, err := m.Host.Try(rooms.ChangeRoom{Room: m.RoomID, Facts: facts, Week: c.limit + 1})
		fixture.ExpectError(t, err, core.OverCap, "Enter a rent of "+c.limit.String())
		m.Host.Do(rooms.ChangeRoom{Room: m.RoomID, Facts: facts, Week: c.limit})
		if r := m.Room(m.RoomID); r.Week != c.limit || r.Reprice(m.System(), m.Today()) {
			t.Errorf("with %s the room stands at %s", c.includes, r.Week)
		}
	}
	facts.Included = 0
	_, err = m.Host.Try(rooms.ChangeRoom{Room: m.RoomID, Facts: facts})
	fixture.ExpectError(t, err, core.OverCap, "Enter a rent of £117.71")
}

func TestARentWithBillsMovesToACheaperArea(t *testing.T) {
	m := fixture.NewMarket(t)
	withServices(m)
	m.Host.Do(rooms.PriceRoom{Room: m.RoomID, Week: 117_00})
	facts := m.Room(m.RoomID).Facts
	facts.Area = "Crawley and Reigate" // £109.82 without bills
	m.Host.Do(rooms.ChangeRoom{Room: m.RoomID, Facts: facts})
	if r := m.Room(m.RoomID); r.Facts.Area != facts.Area || r.Week != 117_00 {
		t.Errorf("in %s at %s", r.Facts.Area, r.Week)
	}
}

func TestSavingsCountWhatTheRentIncludedWhenItWasAskedFor(t *testing.T) {
	m := fixture.NewMarket(t)
	m.Booked()
	withServices(m)
	facts := m.Room(m.RoomID).Facts
	facts.Included = 0
	m.Host.Do(rooms.ChangeRoom{Room: m.RoomID, Facts: facts})
	if got := markettest.StaysOf(m.System(), m.Room(m.RoomID), m.Today())[0].AvgWeek; got != 130_79+25_20 {
		t.Errorf("compared with %s", got)
	}
}
