package marketplace_test

import (
	"testing"

	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
)

func withServices(m *market) {
	sums := marketplace.Services{Bills: 25_20, Breakfast: 4_30, Meals: 23_60}
	m.Founder.Do(marketplace.SetCap{Percent: 90, From: m.Today(), Areas: markettest.Areas(), Source: "Test", Services: sums})
}

func TestTheCapComparesLikeWithLike(t *testing.T) {
	m := newMarket(t)
	_, err := m.host.Try(marketplace.PriceRoom{Room: m.room, Week: 130_00})
	sentence(t, err, marketplace.OverCap, "nothing added for bills until a coordinator saves the cap again")
	withServices(m)
	facts := m.Room(m.room).Facts
	for _, c := range []struct {
		includes string
		limit    marketplace.Pence
	}{{"bills", 140_39}, {"Wi-Fi", 117_71}, {"breakfast", 121_58}, {"bills, breakfast and meals", 161_63}} {
		if facts.Included, err = marketplace.ParseIncluded(c.includes); err != nil {
			t.Fatal(err)
		}
		_, err := m.host.Try(marketplace.ChangeRoom{Room: m.room, Facts: facts, Week: c.limit + 1})
		sentence(t, err, marketplace.OverCap, "Enter a rent of "+c.limit.String())
		m.host.Do(marketplace.ChangeRoom{Room: m.room, Facts: facts, Week: c.limit})
		if r := m.Room(m.room); r.Week != c.limit || r.Reprice(m.System(), m.Today()) {
			t.Errorf("with %s the room stands at %s", c.includes, r.Week)
		}
	}
	facts.Included = 0
	_, err = m.host.Try(marketplace.ChangeRoom{Room: m.room, Facts: facts})
	sentence(t, err, marketplace.OverCap, "Enter a rent of £117.71")
}

func TestARentWithBillsMovesToACheaperArea(t *testing.T) {
	m := newMarket(t)
	withServices(m)
	m.host.Do(marketplace.PriceRoom{Room: m.room, Week: 117_00})
	facts := m.Room(m.room).Facts
	facts.Area = "Crawley and Reigate" // £109.82 without bills
	m.host.Do(marketplace.ChangeRoom{Room: m.room, Facts: facts})
	if r := m.Room(m.room); r.Facts.Area != facts.Area || r.Week != 117_00 {
		t.Errorf("in %s at %s", r.Facts.Area, r.Week)
	}
}

func TestSavingsCountWhatTheRentIncludedWhenItWasAskedFor(t *testing.T) {
	m := newMarket(t)
	m.booked()
	withServices(m)
	facts := m.Room(m.room).Facts
	facts.Included = 0
	m.host.Do(marketplace.ChangeRoom{Room: m.room, Facts: facts})
	if got := markettest.StaysOf(m.System(), m.Room(m.room), m.Today())[0].AvgWeek; got != 130_79+25_20 {
		t.Errorf("compared with %s", got)
	}
}
