package rooms_test

import (
	"testing"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/rooms"
)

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
