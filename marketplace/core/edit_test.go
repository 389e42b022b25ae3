package core_test

import (
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/volunteers"
)

func replacedIn(m *core.Merged) (what []string) {
	for _, r := range m.Value().Replaced {
		what = append(what, r.What...)
	}
	return what
}

func TestTwoComputersOneRoom(t *testing.T) {
	w := markettest.NewWorld(t)
	one := w.Join("Siân Rees", "RA2", core.RoleHost)
	two, id := one.Second(), one.Room()
	a, b := w.Room(id).Facts, w.Room(id).Facts
	a.Features, a.Household.Adults, a.NoticeDays, a.GapDays = a.Features&^core.Desk, 3, 2, 1
	b.Features, b.Household.Children, b.NoticeDays = b.Features&^core.Lock, 1, 5
	fixture.WhileApart(w, one, two,
		rooms.ChangeRoom{Room: id, Facts: a, Words: &rooms.RoomWords{Title: "Garden room", Description: "At the back of the house.", HouseRules: "No smoking."}},
		rooms.ChangeRoom{Room: id, Facts: b, Words: &rooms.RoomWords{Title: "Quiet double room near the hospital", HouseRules: "Shoes off."}})
	check := func() {
		t.Helper()
		r := w.Room(id)
		f := r.Facts
		expect.Equal(t, f.Features, core.Wifi)
		expect.Equal(t, f.Household.Adults, 3)
		expect.Equal(t, f.Household.Children, 1)
		expect.Equal(t, f.NoticeDays, 5)
		words, _ := r.Words(one.View().Text)
		if words[core.FieldTitle] != "Garden room" || words[core.FieldDescription] != "" || words[core.FieldHouseRules] != "Shoes off." {
			t.Errorf("the words are %v", words)
		}
		if got := replacedIn(r.Merged); !slices.Equal(got, []string{"notice"}) {
			t.Errorf("told of %q, want the notice alone", got)
		}
	}
	check()
	// A writer who has seen both replaces nothing unseen.
	b = w.Room(id).Facts
	b.GapDays = 3
	two.Do(rooms.ChangeRoom{Room: id, Facts: b})
	check()
}

func TestAMergeThatIsNotValidLeavesTheLaterChange(t *testing.T) {
	w := markettest.NewWorld(t)
	two, id := w.Founder.Second(), w.Founder.Room()
	a, b := w.Room(id).Facts, w.Room(id).Facts
	a.MinNights, b.MaxNights = 28, 14
	fixture.WhileApart(w, w.Founder, two, rooms.ChangeRoom{Room: id, Facts: a}, rooms.ChangeRoom{Room: id, Facts: b})
	if r := w.Room(id); r.Facts.MinNights != 0 || r.Facts.MaxNights != 14 || !slices.Equal(replacedIn(r.Merged), []string{"least nights"}) {
		t.Errorf("%d to %d nights, told of %q", r.Facts.MinNights, r.Facts.MaxNights, replacedIn(r.Merged))
	}
}

func TestTwoComputersOneHome(t *testing.T) {
	w := markettest.NewWorld(t)
	two, id := w.Founder.Second(), w.Founder.Home()
	fixture.WhileApart(w, w.Founder, two, rooms.ChangeHome{Home: id, LodgerLimit: 2, Address: "2 Oak Road"}, rooms.ChangeHome{Home: id, LodgerLimit: 1})
	h := w.Home(id)
	if opened, _ := two.View().Opened(h.Last); opened[core.FieldAddress] != "2 Oak Road" || h.Facts.LodgerLimit != 1 || replacedIn(h.Merged) != nil {
		t.Errorf("%v for %d, told of %q", opened, h.Facts.LodgerLimit, replacedIn(h.Merged))
	}
}

func TestVolunteerAndLeadOneOffer(t *testing.T) {
	w := markettest.NewWorld(t)
	driver := w.Join("Kofi Mensah", "RA2", core.RoleVolunteer)
	id := driver.Offer()
	a, b := w.Offer(id).Facts, w.Offer(id).Facts
	a.Capacity, b.Airports = 2, []string{"LGW"}
	fixture.WhileApart(w, driver, w.Founder, volunteers.ChangeOffer{Offer: id, Facts: a, Note: new("A large boot")}, volunteers.ChangeOffer{Offer: id, Facts: b, Title: "Gatwick"})
	o := w.Offer(id)
	words, _ := volunteers.OfferWords(o, driver.View().Text)
	expect.Equal(t, o.Means, 2)
	expect.Equal(t, o.Facts.Airports[0], "LGW")
	expect.Equal(t, words[core.FieldTitle], "Gatwick")
	expect.Equal(t, words[core.FieldOffers], "A large boot")
}

func TestARoomFormKeepsWhatCameInMeanwhile(t *testing.T) {
	w := markettest.NewWorld(t)
	id := w.Founder.Room()
	loaded := &rooms.RoomDetail{Room: *w.Room(id), Title: "Quiet double room near the hospital"}
	a, b := loaded.Facts, loaded.Facts
	a.NoticeDays, b.GapDays = 2, 1
	w.Founder.Do(rooms.ChangeRoom{Room: id, Facts: a, Words: &rooms.RoomWords{Title: "Garden room"}})
	w.Founder.Do(rooms.ChangeRoom{Room: id, Facts: b, Words: &rooms.RoomWords{Title: loaded.Title, HouseRules: "Shoes off."}, Was: loaded})
	r := w.Room(id)
	words, _ := r.Words(w.Founder.View().Text)
	expect.Equal(t, r.Facts.NoticeDays, 2)
	expect.Equal(t, r.Facts.GapDays, 1)
	expect.Equal(t, words[core.FieldTitle], "Garden room")
	expect.Equal(t, words[core.FieldHouseRules], "Shoes off.")
}

func TestAVersionWithoutTerminalsKeepsThem(t *testing.T) {
	for _, entries := range []int{1, 2} { // the change alone, and with what it means
		w := markettest.NewWorld(t)
		id := w.Founder.Arrival(func(c *arrivals.RecordArrival) { c.Personal.Terminal = "5" })
		drafts, err := arrivals.ChangeArrival{Arrival: id, Facts: w.Arrival(id).Facts}.Decide(w.Founder.View())
		if err != nil {
			t.Fatal(err)
		}
		delete(drafts[0].Private.Seal[0].Fields, core.FieldTerminal)
		drafts[1].Fact.(*core.RecordEdited).Apart = nil
		w.Founder.Write(drafts[:entries]...)
		if got := fixture.PersonalOf(t, w.Founder, id).Terminal; got != "5" {
			t.Errorf("after %d entries the terminal is %q, want 5", entries, got)
		}
	}
}
