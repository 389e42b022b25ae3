package imports_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/rooms"
)

func TestANewWorkplaceReplacesTheUnrecognisedOne(t *testing.T) {
	w := markettest.NewWorld(t)
	id := w.Founder.Arrival(func(r *arrivals.RecordArrival) {
		r.Facts.Site, r.Personal.Note = "", "Postcode of the place of work: The County\nVegetarian"
	})
	row := imports.ImportArrival{Arrival: id, Facts: w.Arrival(id).Facts}
	row.Facts.Site = "RA201"
	w.Founder.Do(row)
	opened, err := w.Arrival(id).Opened(w.Founder.View().Opened)
	expect.NoError(t, err)
	expect.Equal(t, opened[core.FieldNote], "Vegetarian")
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

// TestWrappedViewsLoseNothing, in internal/repository, checks the private wrappers.
func TestEveryPairOfWrappersKeepsWhatTheViewCanDo(t *testing.T) {
	wrappers := map[string]func(command.View) command.View{
		"batch":   func(v command.View) command.View { return command.NewBatchView(v) },
		"dry run": func(v command.View) command.View { return command.DryRun{View: v} },
		"lost":    func(v command.View) command.View { return &rooms.LostCache{View: v} },
	}
	for outerName, outer := range wrappers {
		for innerName, inner := range wrappers {
			_, ofCommand := command.ViewAs[command.PastView](outer(inner(struct{ command.PastView }{})))
			_, ofQuery := command.ViewAs[command.PastView](outer(inner(struct{ command.View }{})))
			expect.Equal(t, []bool{ofCommand, ofQuery}, []bool{true, false}, outerName, innerName)
		}
	}
}
