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

// TestTwoLeadsOneArrival has two offline leads change one arrival, the second one later.
func TestTwoLeadsOneArrival(t *testing.T) {
	type (
		facts    = core.ArrivalFacts
		personal = core.Personal
		change   = func(*facts, *personal)
	)
	stands := personal{Given: "Adaeze", Family: "Nwosu", Flight: "BA 076", Email: "adaeze@example.org"}
	cases := []struct {
		name          string
		first, second change
		want          change // of what stood before
		alias         string
	}{
		{
			"each adds something",
			func(f *facts, p *personal) { f.Nights, p.Phone = 56, "+44 7700 900101" },
			func(f *facts, p *personal) { f.Budget, p.Flight = 12000, "BA 078" },
			func(f *facts, p *personal) {
				f.Nights, f.Budget, p.Phone, p.Flight = 56, 12000, "+44 7700 900101", "BA 078"
			},
			"Nurse, 7 December, LHR",
		},
		{
			"both change the same",
			func(f *facts, p *personal) { f.Nights, p.Phone, p.Note = 56, "+44 7700 900101", "Comes with a cello" },
			func(f *facts, p *personal) { f.Nights, p.Phone = 14, "+44 7700 900102" },
			func(f *facts, p *personal) {
				f.Nights, p.Phone, p.Note = 14, "+44 7700 900102", "Comes with a cello"
			},
			"Nurse, 7 December, LHR",
		},
		{
			"one takes away",
			func(f *facts, p *personal) { f.Airport, p.Email, p.Flight = "LGW", "", "" },
			func(f *facts, p *personal) { f.Languages, p.Family = []string{"ig"}, "Nwosu-Hill" },
			func(f *facts, p *personal) {
				f.Airport, f.Languages, p.Email, p.Flight, p.Family = "LGW", []string{"ig"}, "", "", "Nwosu-Hill"
			},
			"Nurse, 7 December, LGW",
		},
		{
			"the second changes nothing",
			func(_ *facts, p *personal) { p.Phone = "+44 7700 900101" },
			func(*facts, *personal) {},
			func(_ *facts, p *personal) { p.Phone = "+44 7700 900101" },
			"Nurse, 7 December, LHR",
		},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			w := markettest.NewWorld(t)
			one, two := w.Join("Tom Price", "RXX", core.RoleLead), w.Join("Ann Lee", "RXX", core.RoleLead)
			id := one.Arrival()
			wantFacts, want := w.Arrival(id).Facts, stands
			c.want(&wantFacts, &want)
			two.Offline()
			w.Later()
			fixture.EditArrival(t, one, id, c.first)
			w.Later()
			fixture.EditArrival(t, two, id, c.second)
			two.Online()

			a := w.Arrival(id)
			expect.Equal(t, fixture.PersonalOf(t, one, id), want)
			expect.Equal(t, a.Facts.Nights, wantFacts.Nights)
			expect.Equal(t, a.Facts.Budget, wantFacts.Budget)
			expect.Equal(t, a.Facts.Airport, wantFacts.Airport)
			expect.Equal(t, fixture.FactsOf(t, one, id).Languages, wantFacts.Languages)
			if text, _ := one.View().Text(a.AliasIn()); text[core.FieldAlias] != c.alias {
				t.Errorf("the alias is %q", text[core.FieldAlias])
			}
			w.CheckRefold(1, 8)

			w.Later()
			fixture.EditArrival(t, one, id, func(f *facts, _ *personal) { f.Nights++ })
			if a := w.Arrival(id); len(a.Apart) > 0 || fixture.PersonalOf(t, two, id) != want {
				t.Errorf("whoever changes it having seen all leaves %+v apart", a.Apart)
			}
			w.CheckRefold(2, 8)
		})
	}
}

// TestChangeByAnOlderVersion: a change without RecordEdited replaces the whole record.
func TestChangeByAnOlderVersion(t *testing.T) {
	w := markettest.NewWorld(t)
	one, two := w.Join("Tom Price", "RXX", core.RoleLead), w.Join("Ann Lee", "RXX", core.RoleLead)
	id := one.Arrival()
	facts := w.Arrival(id).Facts
	two.Offline()
	fixture.EditArrival(t, one, id, func(f *core.ArrivalFacts, p *core.Personal) { f.Nights, p.Phone = 56, "+44 7700 900101" })
	w.Later()
	old, err := arrivals.ChangeArrival{Arrival: id, Facts: facts, Personal: &core.Personal{Given: "Ada"}}.Decide(two.View())
	if err != nil {
		t.Fatal(err)
	}
	two.Write(old[0])
	two.Online()
	expect.Equal(t, fixture.PersonalOf(t, one, id), core.Personal{Given: "Ada"})
	expect.Equal(t, w.Arrival(id).Facts.Nights, facts.Nights)
	w.CheckRefold(1, 8)
}

// TestEditBelongsToItsChange: one that follows no change that counts is void.
func TestEditBelongsToItsChange(t *testing.T) {
	w := markettest.NewWorld(t)
	lead, other := w.Join("Tom Price", "RXX", core.RoleLead), w.Join("Ann Lee", "RTP", core.RoleLead)
	id := lead.Arrival()
	w.Later()
	for name, by := range map[string]*markettest.Device{"misplaced": lead, "not_allowed": other} {
		ref := by.Write(core.Draft{Fact: &core.RecordEdited{Of: id, Fields: []core.Field{core.FieldPhone}}})[0]
		if got := fixture.WhyNotInEffect(w, id, ref); got != name {
			t.Errorf("the verdict is %q, not %q", got, name)
		}
	}
	w.CheckRefold(1, 5)
}

// TestWhoIsTold: whoever wrote what another replaced without having seen it, and nobody else.
func TestWhoIsTold(t *testing.T) {
	w := markettest.NewWorld(t)
	one, two := w.Join("Tom Price", "RXX", core.RoleLead), w.Join("Ann Lee", "RXX", core.RoleLead)
	id := one.Arrival()
	phone := func(number string) func(*core.ArrivalFacts, *core.Personal) {
		return func(f *core.ArrivalFacts, p *core.Personal) { f.Nights++; p.Phone = number }
	}
	email := func(_ *core.ArrivalFacts, p *core.Personal) { p.Email += ".uk" }
	for _, d := range []*markettest.Device{one, two, one} {
		w.Later()
		fixture.EditArrival(t, d, id, phone("+44 7700 90010"+d.Person.String()[:1]))
		fixture.EditArrival(t, d, id, email)
	}
	expect.Len(t, w.Arrival(id).Replaced, 0)
	two.Offline()
	w.Later()
	fixture.EditArrival(t, one, id, phone("+44 7700 900111"))
	fixture.EditArrival(t, one, id, email)
	w.Later()
	fixture.EditArrival(t, two, id, func(f *core.ArrivalFacts, p *core.Personal) {
		f.Nights, p.Phone, p.Flight = 70, "+44 7700 900112", "BA 078"
	})
	two.Online()
	w.Later()
	fixture.EditArrival(t, one, id, phone("+44 7700 900113"))
	got := w.Arrival(id).Replaced
	expect.Len(t, got, 1)
	expect.Equal(t, got[0].Whose, one.Person)
	expect.Equal(t, got[0].By, two.Person)
	expect.Equal(t, got[0].What, []string{"telephone number", "nights"})
	w.CheckRefold(1, 8)
}
