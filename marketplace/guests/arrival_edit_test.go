package guests_test

import (
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
)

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

// TestFormThatWasOpen: changes that arrived while a form was open stay, unless the user edited the same value.
func TestFormThatWasOpen(t *testing.T) {
	w := markettest.NewWorld(t)
	one, two := w.Join("Tom Price", "RXX", core.RoleLead), w.Join("Ann Lee", "RXX", core.RoleLead)
	id := one.Arrival()
	seen := arrivals.ArrivalSeen{Facts: w.Arrival(id).Facts, Personal: fixture.PersonalOf(t, one, id)}
	w.Later()
	fixture.EditArrival(t, two, id, func(f *core.ArrivalFacts, p *core.Personal) {
		f.Nights, f.Airport, p.Flight = 56, "LGW", "BA 078"
	})
	w.Later()
	facts, personal := seen.Facts, seen.Personal
	facts.Airport, personal.Phone = "MAN", "+44 7700 900101"
	one.Do(arrivals.ChangeArrival{Arrival: id, Facts: facts, Personal: &personal, Was: &seen})
	want := core.Personal{Given: "Adaeze", Family: "Nwosu", Email: "adaeze@example.org", Flight: "BA 078", Phone: "+44 7700 900101"}
	a, got := w.Arrival(id), fixture.PersonalOf(t, two, id)
	expect.Equal(t, a.Facts.Nights, 56)
	expect.Equal(t, a.Facts.Airport, "MAN")
	expect.Equal(t, got, want)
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

func TestAFormMergesTheLandingDateAndTimeSeparately(t *testing.T) {
	at := func(month time.Month, day, hour int) core.Instant {
		return core.LandingAt(time.Date(2027, month, day, hour, 0, 0, 0, core.London))
	}
	sometime := core.LandingOn(core.NewDate(2027, 2, 6))
	for name, c := range map[string]struct{ theirs, entered, want core.Instant }{
		"their date":         {at(2, 6, 7), at(2, 3, 9), at(2, 6, 9)},
		"their time":         {at(2, 3, 9), at(2, 6, 7), at(2, 6, 9)},
		"in summer time":     {at(4, 6, 7), at(2, 3, 0), at(4, 6, 0)},
		"a real midday":      {at(2, 6, 7), at(2, 3, 12), at(2, 6, 12)},
		"no time":            {at(2, 6, 7), sometime - 3*86400, sometime},
		"both were replaced": {at(2, 6, 8), at(2, 9, 9), at(2, 9, 9)},
	} {
		w := markettest.NewWorld(t)
		id := w.Founder.Arrival(func(c *arrivals.RecordArrival) { c.Facts.At = at(2, 3, 7) })
		seen := arrivals.ArrivalSeen{Facts: w.Arrival(id).Facts}
		fixture.EditArrival(t, w.Founder, id, func(f *core.ArrivalFacts, _ *core.Personal) { f.At = c.theirs })
		facts := seen.Facts
		facts.At = c.entered
		w.Founder.Do(arrivals.ChangeArrival{Arrival: id, Facts: facts, Was: &seen})
		expect.Equal(t, w.Arrival(id).Facts.At, c.want, name)
	}
}
