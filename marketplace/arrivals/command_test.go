package arrivals_test

import (
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
)

func TestArrival(t *testing.T) {
	w := markettest.NewWorld(t)
	lead := w.Join("Tom Price", "RXX", core.RoleLead)
	host := w.Join("Siân Rees", "RXX", core.RoleHost)
	id := lead.Arrival()
	a := w.Arrival(id)
	expect.Equal(t, a.Facts.Org, "RXX")
	expect.Equal(t, a.Facts.Airport, "LHR")
	expect.Equal(t, a.By, lead.Person)
	if text, _ := host.View().Text(a.Last); text[core.FieldAlias] != "Nurse, 7 December, LHR" {
		t.Errorf("the alias is %q", text[core.FieldAlias])
	}
	if fields, _ := host.View().Opened(a.Last); len(fields) != 0 {
		t.Errorf("a host reads %v", fields)
	}

	w.Later()
	facts := a.Facts
	facts.Airport, facts.Nights = "lgw", 56
	lead.Do(arrivals.ChangeArrival{Arrival: id, Facts: facts})
	a = w.Arrival(id)
	fields, _ := lead.View().Opened(a.Last)
	p := guests.PersonalOf(fields) // a change of airport keeps the rest
	expect.Equal(t, p.Given, "Adaeze")
	expect.Equal(t, p.Flight, "BA 076")
	if text, _ := host.View().Text(a.Last); text[core.FieldAlias] != "Nurse, 7 December, LGW" {
		t.Errorf("the alias is %q", text[core.FieldAlias])
	}
	lead.Do(arrivals.CloseArrival{Arrival: id, Reason: core.ReasonPlansChanged})
	a = w.Arrival(id)
	expect.Equal(t, a.Closed, true)
	expect.Equal(t, a.Reason, core.ReasonPlansChanged)
	if _, err := lead.Try(arrivals.CloseArrival{Arrival: id}); core.CodeOf(err) != core.Refused {
		t.Errorf("it closes twice: %v", err)
	}
	lead.Do(guests.ReopenArrival{Arrival: id})
	if a := w.Arrival(id); a.Closed {
		t.Error("the arrival is still closed")
	}
	w.CheckRefold(1, 5)
}

func TestArrivalIsRefused(t *testing.T) {
	w := markettest.NewWorld(t)
	lead := w.Join("Tom Price", "RXX", core.RoleLead)
	host := w.Join("Siân Rees", "RXX", core.RoleHost)
	at := w.Instant() + 86400
	cases := []struct {
		name string
		by   *markettest.Device
		f    core.ArrivalFacts
		p    core.Personal
		want string
	}{
		{"by a host", host, core.ArrivalFacts{Group: "nurse", At: at}, core.Personal{}, "Only a lead at Surrey and Borders Partnership NHS Foundation Trust or a coordinator can add arrivals for that organisation. Ask one of them."},
		{"for another trust", lead, core.ArrivalFacts{Org: "RTP", Group: "nurse", At: at}, core.Personal{}, "Only a lead at Surrey and Sussex Healthcare NHS Trust or a coordinator can add arrivals for that organisation. Ask one of them."},
		{"of no group", lead, core.ArrivalFacts{At: at}, core.Personal{}, "Select the arrival’s staff group."},
		{"at no time", lead, core.ArrivalFacts{Group: "nurse"}, core.Personal{}, "Enter the landing date and time. The year must be from 2000 to 2199."},
		{"for ever", lead, core.ArrivalFacts{Group: "nurse", At: at, Nights: 4000}, core.Personal{}, "The number of nights must be 1200 or fewer. You entered 4000."},
		{"with a name that cannot be read", lead, core.ArrivalFacts{Group: "nurse", At: at}, core.Personal{Given: "\xff"}, "Some characters in the given name cannot be read. Enter the text again."},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			if _, err := c.by.Try(arrivals.RecordArrival{Facts: c.f, Personal: c.p}); err == nil || err.Error() != c.want {
				t.Errorf("it says %v", err)
			}
		})
	}
	if _, err := w.Founder.Try(arrivals.RecordArrival{Facts: core.ArrivalFacts{Org: "RTP", Group: "nurse", At: at}}); err != nil {
		t.Errorf("a coordinator may not record for another trust: %v", err)
	}
}

// TestSealedNamesAreNotLost: a coordinator of another trust cannot read the name and must not wipe it out.
func TestSealedNamesAreNotLost(t *testing.T) {
	w := markettest.NewWorld(t)
	lead := w.Join("Tom Price", "RXX", core.RoleLead)
	id := lead.Arrival()
	_, err := w.Founder.Try(arrivals.ChangeArrival{Arrival: id, Facts: w.Arrival(id).Facts})
	if want := "You cannot change this arrival’s record, because only the leads at Surrey and Borders Partnership NHS Foundation Trust can see the person’s name. Ask one of those leads to make the change."; err == nil || err.Error() != want {
		t.Errorf("it says %v", err)
	}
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
