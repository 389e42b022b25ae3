package marketplace_test

import (
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
)

// edit changes an arrival as somebody does who sees it on the device.
func edit(t *testing.T, d *markettest.Device, id marketplace.ID, change func(*marketplace.ArrivalFacts, *marketplace.Personal)) {
	t.Helper()
	facts, personal := factsOf(t, d, id), personalOf(t, d, id)
	change(&facts, &personal)
	d.Do(marketplace.ChangeArrival{Arrival: id, Facts: facts, Personal: &personal})
}

func personalOf(t *testing.T, d *markettest.Device, id marketplace.ID) marketplace.Personal {
	t.Helper()
	a, err := d.View().Arrival(id)
	if err != nil {
		t.Fatal(err)
	}
	opened, err := a.Opened(d.View().Opened)
	if err != nil {
		t.Fatal(err)
	}
	return marketplace.PersonalOf(opened)
}

// TestTwoLeadsOneArrival has two offline leads change one arrival, the second one later.
func TestTwoLeadsOneArrival(t *testing.T) {
	type (
		facts    = marketplace.ArrivalFacts
		personal = marketplace.Personal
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
			one, two := w.Join("Tom Price", "RXX", marketplace.RoleLead), w.Join("Ann Lee", "RXX", marketplace.RoleLead)
			id := one.Arrival()
			wantFacts, want := w.Arrival(id).Facts, stands
			c.want(&wantFacts, &want)
			two.Offline()
			w.Later()
			edit(t, one, id, c.first)
			w.Later()
			edit(t, two, id, c.second)
			two.Online()

			a := w.Arrival(id)
			expect.Equal(t, personalOf(t, one, id), want)
			expect.Equal(t, a.Facts.Nights, wantFacts.Nights)
			expect.Equal(t, a.Facts.Budget, wantFacts.Budget)
			expect.Equal(t, a.Facts.Airport, wantFacts.Airport)
			expect.Equal(t, factsOf(t, one, id).Languages, wantFacts.Languages)
			if text, _ := one.View().Text(a.AliasIn()); text[marketplace.FieldAlias] != c.alias {
				t.Errorf("the alias is %q", text[marketplace.FieldAlias])
			}
			w.CheckRefold(1, 8)

			w.Later()
			edit(t, one, id, func(f *facts, _ *personal) { f.Nights++ })
			if a := w.Arrival(id); len(a.Apart) > 0 || personalOf(t, two, id) != want {
				t.Errorf("whoever changes it having seen all leaves %+v apart", a.Apart)
			}
			w.CheckRefold(2, 8)
		})
	}
}

// TestChangeByAnOlderVersion: a change without RecordEdited replaces the whole record.
func TestChangeByAnOlderVersion(t *testing.T) {
	w := markettest.NewWorld(t)
	one, two := w.Join("Tom Price", "RXX", marketplace.RoleLead), w.Join("Ann Lee", "RXX", marketplace.RoleLead)
	id := one.Arrival()
	facts := w.Arrival(id).Facts
	two.Offline()
	edit(t, one, id, func(f *marketplace.ArrivalFacts, p *marketplace.Personal) { f.Nights, p.Phone = 56, "+44 7700 900101" })
	w.Later()
	old, err := marketplace.ChangeArrival{Arrival: id, Facts: facts, Personal: &marketplace.Personal{Given: "Ada"}}.Decide(two.View())
	if err != nil {
		t.Fatal(err)
	}
	two.Write(old[0])
	two.Online()
	expect.Equal(t, personalOf(t, one, id), marketplace.Personal{Given: "Ada"})
	expect.Equal(t, w.Arrival(id).Facts.Nights, facts.Nights)
	w.CheckRefold(1, 8)
}

// TestEditBelongsToItsChange: one that follows no change that counts is void.
func TestEditBelongsToItsChange(t *testing.T) {
	w := markettest.NewWorld(t)
	lead, other := w.Join("Tom Price", "RXX", marketplace.RoleLead), w.Join("Ann Lee", "RTP", marketplace.RoleLead)
	id := lead.Arrival()
	w.Later()
	for name, by := range map[string]*markettest.Device{"misplaced": lead, "not_allowed": other} {
		ref := by.Write(marketplace.Draft{Fact: &marketplace.RecordEdited{Of: id, Fields: []marketplace.Field{marketplace.FieldPhone}}})[0]
		if got := systemVerdict(w, id, ref); got != name {
			t.Errorf("the verdict is %q, not %q", got, name)
		}
	}
	w.CheckRefold(1, 5)
}

// TestFormThatWasOpen: changes that arrived while a form was open stay, unless the user edited the same value.
func TestFormThatWasOpen(t *testing.T) {
	w := markettest.NewWorld(t)
	one, two := w.Join("Tom Price", "RXX", marketplace.RoleLead), w.Join("Ann Lee", "RXX", marketplace.RoleLead)
	id := one.Arrival()
	seen := marketplace.ArrivalSeen{Facts: w.Arrival(id).Facts, Personal: personalOf(t, one, id)}
	w.Later()
	edit(t, two, id, func(f *marketplace.ArrivalFacts, p *marketplace.Personal) {
		f.Nights, f.Airport, p.Flight = 56, "LGW", "BA 078"
	})
	w.Later()
	facts, personal := seen.Facts, seen.Personal
	facts.Airport, personal.Phone = "MAN", "+44 7700 900101"
	one.Do(marketplace.ChangeArrival{Arrival: id, Facts: facts, Personal: &personal, Was: &seen})
	want := marketplace.Personal{Given: "Adaeze", Family: "Nwosu", Email: "adaeze@example.org", Flight: "BA 078", Phone: "+44 7700 900101"}
	a, got := w.Arrival(id), personalOf(t, two, id)
	expect.Equal(t, a.Facts.Nights, 56)
	expect.Equal(t, a.Facts.Airport, "MAN")
	expect.Equal(t, got, want)
}

// TestWhoIsTold: whoever wrote what another replaced without having seen it, and nobody else.
func TestWhoIsTold(t *testing.T) {
	w := markettest.NewWorld(t)
	one, two := w.Join("Tom Price", "RXX", marketplace.RoleLead), w.Join("Ann Lee", "RXX", marketplace.RoleLead)
	id := one.Arrival()
	phone := func(number string) func(*marketplace.ArrivalFacts, *marketplace.Personal) {
		return func(f *marketplace.ArrivalFacts, p *marketplace.Personal) { f.Nights++; p.Phone = number }
	}
	email := func(_ *marketplace.ArrivalFacts, p *marketplace.Personal) { p.Email += ".uk" }
	for _, d := range []*markettest.Device{one, two, one} {
		w.Later()
		edit(t, d, id, phone("+44 7700 90010"+d.Person.String()[:1]))
		edit(t, d, id, email)
	}
	expect.Len(t, w.Arrival(id).Replaced, 0)
	two.Offline()
	w.Later()
	edit(t, one, id, phone("+44 7700 900111"))
	edit(t, one, id, email)
	w.Later()
	edit(t, two, id, func(f *marketplace.ArrivalFacts, p *marketplace.Personal) {
		f.Nights, p.Phone, p.Flight = 70, "+44 7700 900112", "BA 078"
	})
	two.Online()
	w.Later()
	edit(t, one, id, phone("+44 7700 900113"))
	got := w.Arrival(id).Replaced
	expect.Len(t, got, 1)
	expect.Equal(t, got[0].Whose, one.Person)
	expect.Equal(t, got[0].By, two.Person)
	expect.Equal(t, got[0].What, []string{"telephone number", "nights"})
	w.CheckRefold(1, 8)
}

func TestAFormMergesTheLandingDateAndTimeSeparately(t *testing.T) {
	at := func(month time.Month, day, hour int) marketplace.Instant {
		return marketplace.LandingAt(time.Date(2027, month, day, hour, 0, 0, 0, marketplace.London))
	}
	sometime := marketplace.LandingOn(marketplace.NewDate(2027, 2, 6))
	for name, c := range map[string]struct{ theirs, entered, want marketplace.Instant }{
		"their date":         {at(2, 6, 7), at(2, 3, 9), at(2, 6, 9)},
		"their time":         {at(2, 3, 9), at(2, 6, 7), at(2, 6, 9)},
		"in summer time":     {at(4, 6, 7), at(2, 3, 0), at(4, 6, 0)},
		"a real midday":      {at(2, 6, 7), at(2, 3, 12), at(2, 6, 12)},
		"no time":            {at(2, 6, 7), sometime - 3*86400, sometime},
		"both were replaced": {at(2, 6, 8), at(2, 9, 9), at(2, 9, 9)},
	} {
		w := markettest.NewWorld(t)
		id := w.Founder.Arrival(func(c *marketplace.RecordArrival) { c.Facts.At = at(2, 3, 7) })
		seen := marketplace.ArrivalSeen{Facts: w.Arrival(id).Facts}
		edit(t, w.Founder, id, func(f *marketplace.ArrivalFacts, _ *marketplace.Personal) { f.At = c.theirs })
		facts := seen.Facts
		facts.At = c.entered
		w.Founder.Do(marketplace.ChangeArrival{Arrival: id, Facts: facts, Was: &seen})
		expect.Equal(t, w.Arrival(id).Facts.At, c.want, name)
	}
}
