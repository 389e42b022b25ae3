package guests_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/imports"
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

func TestImportArrival(t *testing.T) {
	w := markettest.NewWorld(t)
	lead := w.Join("Tom Price", "RXX", core.RoleLead)
	c := imports.ImportArrival{
		Facts: core.ArrivalFacts{Org: "RXX", Group: "msw", At: w.Instant() + 86400, Airport: "LGW", Import: [16]byte{1}}, Personal: core.Personal{Given: "Jesús"},
	}
	if n := len(lead.Do(c).Refs); n != 1 {
		t.Fatalf("the first import wrote %d entries", n)
	}
	if n := len(lead.Do(c).Refs); n != 0 {
		t.Fatalf("the same again wrote %d entries", n)
	}
	id := w.ArrivalIDs()[0]
	edited := w.Arrival(id).Facts
	edited.Budget = 10000
	lead.Do(arrivals.ChangeArrival{Arrival: id, Facts: edited, Personal: &core.Personal{Given: "Jesús", Phone: "07700 900123"}})
	if n := len(lead.Do(c).Refs); n != 0 {
		t.Errorf("what was added by hand is taken back: %d entries", n)
	}
	c.Facts.At += 86400
	lead.Do(c)
	a := w.Arrival(id)
	fields, _ := lead.View().Opened(a.Last)
	expect.Equal(t, a.Facts.At, c.Facts.At)
	expect.Equal(t, a.Facts.Budget, 10000)
	expect.Equal(t, fields[core.FieldPhone], "07700 900123")
	if text, _ := lead.View().Text(a.Last); text[core.FieldAlias] != "MSW, 4 November, LGW" {
		t.Errorf("the alias is %q", text[core.FieldAlias])
	}
	if len(w.ArrivalIDs()) != 1 {
		t.Error("there are several arrivals")
	}
}

func TestArrivalFoldChecksAuthority(t *testing.T) {
	w := markettest.NewWorld(t)
	lead, other := w.Join("Tom Price", "RXX", core.RoleLead), w.Join("Ann Lee", "RTP", core.RoleLead)
	id := lead.Arrival()
	facts := w.Arrival(id).Facts
	away := facts
	away.Org = "RTP"
	wild := facts
	wild.Nights = 1 << 30
	cases := []struct {
		name string
		by   *markettest.Device
		fact core.Fact
		want string
	}{
		{"closed by another trust", other, &core.ArrivalClosed{}, "not_allowed"},
		{"given to another trust", lead, &core.ArrivalChanged{Facts: away}, "not_allowed"},
		{"given by a coordinator", w.Founder, &core.ArrivalChanged{Facts: away}, ""},
		{"then out of reach", lead, &core.ArrivalChanged{Facts: facts}, "not_allowed"},
		{"out of bounds", other, &core.ArrivalChanged{Facts: wild}, "invalid"},
		{"opened while open", other, &core.ArrivalReopened{}, "open"},
		{"a fact of a room", other, &core.RoomReconfirmed{}, "misplaced"},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			w.Later()
			ref := c.by.Write(core.Draft{Subject: id, Fact: c.fact})[0]
			if got := fixture.WhyNotInEffect(w, id, ref); got != c.want {
				t.Errorf("the verdict is %q", got)
			}
		})
	}
	w.CheckRefold(1, 5)
}

func TestAnImportedChangeOfAirportClearsTheOldTerminal(t *testing.T) {
	w := markettest.NewWorld(t)
	lead := w.Join("Tom Price", "RXX", core.RoleLead)
	for _, row := range []struct{ airport, terminal, want string }{{"LHR", "4", "4"}, {"LHR", "", "4"}, {"", "", "4"}, {"LGW", "", ""}, {"LHR", "3", "3"}} {
		lead.Do(imports.ImportArrival{
			Facts:    core.ArrivalFacts{Org: "RXX", Group: "msw", At: w.Instant() + 86400, Airport: row.airport, Import: [16]byte{1}},
			Personal: core.Personal{Given: "Jesús", Terminal: row.terminal},
		})
		opened, err := w.Arrival(w.ArrivalIDs()[0]).Opened(lead.View().Opened)
		expect.NoError(t, err)
		expect.Equal(t, guests.PersonalOf(opened).Terminal, row.want, row)
	}
}
