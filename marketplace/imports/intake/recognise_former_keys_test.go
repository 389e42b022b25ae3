package intake_test

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/imports/intake"
)

// Earlier versions read a stored number like the same text typed.
func TestWhatEarlierVersionsImportedIsNotDoubled(t *testing.T) {
	lists := map[string]struct{ kind, heading, rest, values string }{
		"rooms":          {"rooms", "Ref", "Postcode,Weekly rent", "GU2,90"},
		"rooms by title": {"rooms", "Title", "Postcode,Weekly rent", "GU2,90"},
		"arrivals":       {"arrivals", "Ref", "Job title,Arrival date", "Nurse,18/02/2027"},
		"offers":         {"offers", "Ref", "Name,Kind", "Ben Cole,Buddy"},
	}
	for name, list := range lists {
		for _, c := range []struct{ earlier, now, format string }{
			{"7.0", general("7.0"), ""},
			{"7.0", general("7"), ""},
			{"7.0", "7", ""},
			{"R007.0", number("7.0"), `"R"000`},
			{"7.00", number("7.0"), "0.00"},
			{"1.2345678E7", general("1.2345678E7"), ""},
			{"2.0E7", general("20000000"), ""},
			{"1.23457E+11", general("1.23457E+11"), ""},
		} {
			t.Run(name+"/"+c.earlier, func(t *testing.T) {
				o := newOffice(t)
				bring := func(cell string) *intake.Plan {
					sheet := rawRow(strings.Split(list.heading+","+list.rest, ",")...) + rawRow(append([]string{cell}, strings.Split(list.values, ",")...)...)
					p, err := o.plan(t, list.kind, rawBook(t, sheet, c.format))
					expect.NoError(t, err)
					expect.Len(t, p.Rejected, 0)
					_, err = p.Apply(t.Context(), o.store, nil)
					expect.NoError(t, err)
					return p
				}
				expect.Equal(t, bring(c.earlier).New, 1)
				expect.Equal(t, bring(c.now).New, 0)
				expect.Equal(t, bring(c.now).Unchanged, 1)
			})
		}
	}
}

func TestAFormerReferenceNeverTakesAnotherRoom(t *testing.T) {
	o := newOffice(t)
	for _, step := range []struct {
		rows string
		want intake.Result
	}{
		{"1.0,GU2,90\n", intake.Result{Accepted: 1}},
		{"1,GU2,95\n1.0,GU2,90\n", intake.Result{Accepted: 1, Unchanged: 1}},
		{"1,GU2,95\n", intake.Result{Unchanged: 1}},
	} {
		p, err := o.plan(t, "rooms", []byte("Ref,Postcode,Weekly rent\n"+step.rows))
		expect.NoError(t, err)
		expect.Equal(t, p.Result(), step.want, step.rows)
		expect.Equal(t, p.Updated, 0)
		_, err = p.Apply(t.Context(), o.store, nil)
		expect.NoError(t, err)
	}
}

func TestAHostsNumberedRoomsStayApart(t *testing.T) {
	const host = ",Nora Field,nora@example.org,GU2,"
	for earlier, want := range map[string]intake.Result{
		"":                                     {Accepted: 2},
		"2" + host + "95":                      {Accepted: 1, Unchanged: 1},
		"2.0" + host + "95\n1.0" + host + "90": {Unchanged: 2},
	} {
		o := newOffice(t)
		bring := func(rows string) *intake.Plan {
			p, err := o.plan(t, "rooms", []byte("Room number,Host name,Host email,Postcode,Weekly rent\n"+rows))
			expect.NoError(t, err)
			_, err = p.Apply(t.Context(), o.store, nil)
			expect.NoError(t, err)
			return p
		}
		bring(earlier)
		now := "1" + host + "90\n2" + host + "95"
		p := bring(now)
		expect.Equal(t, p.Result(), want, earlier)
		expect.Equal(t, p.Updated, 0, earlier)
		expect.Equal(t, bring(now).Result(), intake.Result{Unchanged: 2}, earlier)
	}
}
