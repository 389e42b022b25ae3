package guests_test

import (
	"fmt"
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
)

func sensitive(f core.ArrivalFacts) string {
	return fmt.Sprint(f.Needs.Names(), f.Languages, f.Route, " ", f.Group)
}

func refugee(c *arrivals.RecordArrival) {
	f := &c.Facts
	f.Needs, f.Languages, f.Route, f.Group = core.NeedHalalKitchen, []string{"ar", "en"}, core.RouteRefugee, "refugee"
}

func TestSensitiveFactsStaySealedAndWhole(t *testing.T) {
	type (
		id    = core.ID
		facts = core.ArrivalFacts
		lead  = *markettest.Device
	)
	const stands = "[halal-kitchen] [ar en] refugee refugee"
	listed := func(f facts, a id) command.Command {
		return imports.ImportArrival{Arrival: a, Facts: facts{Group: "refugee", At: f.At + 3600, Needs: core.NeedParking}}
	}
	for name, c := range map[string]struct {
		do   func(t *testing.T, d lead, a id, plain facts) id
		want string
	}{
		"recorded": {func(_ *testing.T, _ lead, a id, _ facts) id { return a }, stands},
		"changed from the plain facts": {func(_ *testing.T, d lead, a id, f facts) id {
			f.Nights++
			return d.Do(arrivals.ChangeArrival{Arrival: a, Facts: f}).Subjects[0]
		}, stands},
		"changed by an older version": {func(_ *testing.T, d lead, a id, f facts) id {
			d.Write(core.Draft{Subject: a, Fact: &core.ArrivalChanged{Facts: f}})
			return a
		}, stands},
		"changed by a list": {func(t *testing.T, d lead, a id, f facts) id {
			d.Do(listed(f, a))
			if again, err := listed(f, a).Decide(d.View()); len(again) > 0 || err != nil {
				t.Errorf("the same list again writes %d entries (%v)", len(again), err)
			}
			return a
		}, "[parking] [ar en] refugee refugee"},
		"joined with a twin": {func(_ *testing.T, d lead, a id, _ facts) id {
			twin := d.Arrival(func(c *arrivals.RecordArrival) { c.Facts.Group, c.Facts.Route = "refugee", 0 })
			return d.Do(amend.SamePerson{Arrival: a, Other: twin}).Subjects[0]
		}, stands},
		"taken away": {func(t *testing.T, d lead, a id, _ facts) id {
			fixture.EditArrival(t, d, a, func(f *facts, _ *core.Personal) { f.Needs, f.Languages, f.Route, f.Group = 0, nil, 0, "other" })
			return a
		}, "[] [] unknown other"},
	} {
		t.Run(name, func(t *testing.T) {
			w := markettest.NewWorld(t)
			a := w.Founder.Arrival(refugee)
			w.Later()
			a = c.do(t, w.Founder, a, w.Arrival(a).Facts)
			if got := sensitive(fixture.FactsOf(t, w.Founder, a)); got != c.want {
				t.Errorf("the lead reads %s, want %s", got, c.want)
			}
			if got := sensitive(w.Arrival(a).Facts); got != "[] [] unknown other" {
				t.Errorf("everybody reads %s", got)
			}
		})
	}
}

func TestTwoLeadsChangeSensitiveFacts(t *testing.T) {
	for _, older := range []bool{false, true} { // an older version wrote them in the plain
		w := markettest.NewWorld(t)
		one, two := w.Join("Tom Price", "RXX", core.RoleLead), w.Join("Ann Lee", "RXX", core.RoleLead)
		id := one.Arrival(refugee)
		a, p := fixture.FactsOf(t, one, id), fixture.PersonalOf(t, one, id)
		if older {
			drafts, err := arrivals.RecordArrival{Facts: w.Arrival(id).Facts, Personal: p}.Decide(one.View())
			if err != nil {
				t.Fatal(err)
			}
			drafts[0].Fact = &core.ArrivalRecorded{Facts: a}
			id = core.SubjectOf(one.Write(drafts...)[0])
		}
		b := a
		a.Needs, a.Route = core.NeedStepFree, core.RouteDomestic
		b.Languages, b.Route = []string{"fa"}, core.RouteStudent
		fixture.WhileApart(w, one, two, arrivals.ChangeArrival{Arrival: id, Facts: a, Personal: &p}, arrivals.ChangeArrival{Arrival: id, Facts: b, Personal: &p})
		if got := sensitive(fixture.FactsOf(t, one, id)); got != "[step-free] [fa] student refugee" {
			t.Errorf("older %v: the leads read %s", older, got)
		}
		got := w.Arrival(id).Replaced
		expect.Len(t, got, 1, older)
		expect.Equal(t, got[0].What, []string{"route"}, older)
	}
}

func FuzzUnsealed(f *testing.F) {
	f.Add("5", "ar,en", "3 refugee")
	f.Add("99999", ",", "-1 doctor")
	f.Fuzz(func(t *testing.T, needs, languages, route string) {
		got := core.ArrivalFacts{Group: "other"}.Unsealed(map[core.Field]string{
			core.FieldNeeds: needs, core.FieldLanguages: languages, core.FieldRoute: route,
		})
		if core.PlainGroup(got.Group) != "other" || len(got.Languages) > 24 || slices.Contains(got.Languages, "") || got.Route.Label() == "" {
			t.Errorf("it reads %s", sensitive(got))
		}
	})
}
