package intake_test

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/markettest"
)

func arrivalOptions() intake.ArrivalOptions {
	return intake.ArrivalOptions{
		StaffGroup: func(profession string) (code, label string) {
			switch p := strings.ToLower(profession); {
			case strings.Contains(p, "nurse"):
				return "nurse", "Nurse"
			case strings.Contains(p, "support worker"):
				return "msw", "Medical support worker"
			}
			return "other", "Other role"
		},
		Site:     func(postcode string) (string, bool) { return "RA201", postcode == "GU2 7XX" },
		Airport:  func(code string) bool { return code == "LHR" || code == "LGW" },
		Language: func(name string) (string, bool) { return "yo", name == "Yoruba" },
	}
}

func planArrivals(t testing.TB, s store, table *intake.Table) *intake.Plan {
	t.Helper()
	p, err := intake.PlanArrivals(context.Background(), s, table, arrivalOptions())
	if err != nil {
		t.Fatal(err)
	}
	return p
}

const people = `# invented people
ref,given_name,family_name,profession,trust_ods,work_site_postcode,arrival_airport,arrival_local,nights_wanted,need,languages
P1,Adaeze,Nwosu,Registered nurse (OSCE pending),RA2,GU2 7XX,lhr,2027-03-22T17:55,30,"halal kitchen, arrives with partner and 1 child",Yoruba
P2,Jesús,Peralta,Medical support worker,RXX,KT1 1AA,LGW,2026-12-31T08:35,,a cot; step-free,Klingon
P3,Siân,Rees,Porter,ZZZ,,LHR,2026-12-31T08:35,,,
P4,Ola,Berg,Porter,RXX,,LHR,soon,,,
P5,,,Porter,RXX,,XXX,7/12/2026,14,none,
`

func TestImportArrivals(t *testing.T) {
	w := markettest.NewWorld(t)
	s := storeOf(w)
	p := planArrivals(t, s, read(t, people))
	expect.Equal(t, p.Result(), intake.Result{Accepted: 3, Rejected: 2})
	apply(t, s, p)
	ids := w.ArrivalIDs()

	first := w.Arrival(ids[0])
	sealed, _ := w.Founder.View().Opened(first.Last)
	f := first.Facts.Unsealed(sealed)
	expect.Equal(t, f.Org, "RA2")
	expect.Equal(t, f.Site, "RA201")
	expect.Equal(t, f.Group, "nurse")
	expect.Equal(t, f.Airport, "LHR")
	expect.Equal(t, f.At.String(), "22 March 2027, 17:55")
	expect.Equal(t, f.Nights, 30)
	expect.Equal(t, f.Needs, core.NeedHalalKitchen|core.NeedCouple|core.NeedChildren)
	expect.Equal(t, f.Languages, []string{"yo"})
	if text, _ := w.Founder.View().Text(first.Last); text[core.FieldAlias] != "Nurse, 22 March, LHR" {
		t.Errorf("the alias is %v", text)
	}
	second := w.Arrival(ids[1])
	opened, _ := w.Founder.View().Opened(second.Last)
	got := guests.PersonalOf(opened)
	expect.Equal(t, got.Given, "Jesús")
	expect.Equal(t, got.Reference, "P2")
	expect.Equal(t, got.Note, "Postcode of the place of work: KT1 1AA\nLanguages: Klingon\nNeeds: a cot")
	f = second.Facts.Unsealed(opened)
	expect.Equal(t, f.Route, core.RouteMSW)
	expect.Equal(t, f.Needs, core.NeedStepFree)
	expect.Equal(t, f.Site, "")
	f = w.Arrival(ids[2]).Facts
	expect.Equal(t, f.At.String(), "7 December 2026, 12:00")
	expect.Equal(t, f.Airport, "")
	expect.Equal(t, f.Needs, 0)
	for line, want := range map[int]string{
		5: `There is no organisation with the code "ZZZ" in this system. Check the code, or ask your coordinator to add the organisation.`,
		6: `“soon” is not a date. Import this row again when you know the date.`,
	} {
		if !slices.ContainsFunc(p.Rejected, func(r intake.Reject) bool { return r.Line == line && r.Reason == want }) {
			t.Errorf("nothing says %q; there is %+v", want, p.Rejected)
		}
	}
	if !slices.ContainsFunc(p.Remarks, func(r intake.Remark) bool {
		return r.Line == 4 && r.Text == `Settle does not recognise "a cot" in the “Needs” column and has added it to the notes.`
	}) {
		t.Errorf("the remarks are %+v", p.Remarks)
	}
	if r := planArrivals(t, s, read(t, people)).Result(); r != (intake.Result{Unchanged: 3, Rejected: 2}) {
		t.Errorf("a second time it comes to %v", r)
	}
	w.CheckRefold(1, 3)
}

func TestImportArrivalsFromAWorkbook(t *testing.T) {
	day := time.Date(2026, time.December, 7, 6, 5, 0, 0, time.UTC)
	days := day.Sub(time.Date(1899, time.December, 30, 0, 0, 0, 0, time.UTC)).Hours() / 24
	data := workbook(t, "Cohort",
		[]any{"Candidate ID", "Full name", "Job title", "Trust", "Arrival date and time", "Nights"},
		[]any{17, "Adaeze Grace Nwosu", "Staff nurse", "RA2", days, 28},
		[]any{18, "Jesús", "Staff nurse", "RA2", day, 28},
		[]any{19, "Siân", "Staff nurse", "RA2", 46363, 28},
		[]any{20, "Ola", "Staff nurse", "nowhere", days, 28},
	)
	table, err := intake.ReadList("cohort.xlsx", data, "Cohort", nil)
	if err != nil {
		t.Fatal(err)
	}
	w := markettest.NewWorld(t)
	s := storeOf(w)
	p := planArrivals(t, s, table)
	apply(t, s, p)
	for i, want := range []string{"7 December 2026, 06:05", "7 December 2026, 06:05", "7 December 2026, 12:00"} {
		if ids := w.ArrivalIDs(); i >= len(ids) || w.Arrival(ids[i]).Facts.At.String() != want {
			t.Fatalf("of %d arrivals number %d is not at %s: %+v", len(ids), i+1, want, p.Rejected)
		}
	}
	opened, _ := w.Founder.View().Opened(w.Arrival(w.ArrivalIDs()[0]).Last)
	got := guests.PersonalOf(opened)
	expect.Equal(t, got.Given, "Adaeze Grace")
	expect.Equal(t, got.Family, "Nwosu")
	expect.Equal(t, got.Reference, "17")
	var b strings.Builder
	if err := p.WriteRejects(&b); err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(b.String(), "20,Ola,Staff nurse,nowhere,2026-12-07T06:05,28,") {
		t.Errorf("the rejects are\n%s", b.String())
	}
}

func TestMoments(t *testing.T) {
	cases := map[string]string{
		"2026-12-07T06:05":          "7 December 2026, 06:05",
		"2026-12-07 06:05:30":       "7 December 2026, 06:05",
		"2026-07-07T06:05":          "7 July 2026, 06:05",
		"2026-07-07T05:05:00Z":      "7 July 2026, 06:05",
		"2026-12-07T11:35:00+05:30": "7 December 2026, 06:05",
		"07/12/2026 06:05":          "7 December 2026, 06:05",
		"7.12.2026, 06:05":          "7 December 2026, 06:05",
		"7 Dec 2026 6:05 PM":        "7 December 2026, 18:05",
		"7 December 2026":           "7 December 2026, 12:00",
		"07-Dec-26":                 "7 December 2026, 12:00",
		"31/02/2026":                "",
		"2026-13-01":                "",
		"1926-12-07":                "",
		"tomorrow":                  "",
		"46363":                     "7 December 2026, 12:00", // as a workbook counts days
		"20363":                     "",
	}
	for text, want := range cases {
		t.Run(text, func(t *testing.T) {
			w := markettest.NewWorld(t)
			p := planArrivals(t, storeOf(w), read(t, "ref,profession,trust_ods,arrival_local\nP1,nurse,RA2,\""+text+"\"\n"))
			apply(t, storeOf(w), p)
			got := ""
			if ids := w.ArrivalIDs(); len(ids) == 1 {
				got = w.Arrival(ids[0]).Facts.At.String()
			}
			expect.Equal(t, got, want)
		})
	}
}

// FuzzRows: whatever stands in the cells, every row is accepted, unchanged or rejected with a sentence, and what is
// accepted can be done.
func FuzzRows(f *testing.F) {
	f.Add("Q1", "RA2", "GU2", "51.2", "Guildford", "£100", "1 bath", "yes")
	f.Add("P1", "RXX", "KT22 7AD", "NaN", "Walton", "1e9", "", "2026-12-07T06:05")
	f.Fuzz(func(t *testing.T, a, b, c, d, e, g, h, i string) {
		w := markettest.NewWorld(t)
		s := storeOf(w)
		row := []string{a, b, c, d, e, g, h, i}
		for _, header := range []string{"ref,host_org,outcode,lat,rental_area,rent_week,bathroom,wifi", "ref,trust_ods,profession,nights_wanted,need,budget_week,name,arrival_local"} {
			table := read(t, header+"\n1,2,3,4,5,6,7,8\n")
			table.Rows[0].Cells = row
			var p *intake.Plan
			var err error
			if strings.Contains(header, "outcode") {
				p, err = intake.PlanRooms(context.Background(), s, table, intake.RoomOptions{Position: func(string) (lat, lon float64, ok bool) { return 51, 0, true }})
			} else {
				p, err = intake.PlanArrivals(context.Background(), s, table, arrivalOptions())
			}
			if err != nil {
				t.Fatal(err)
			}
			if p.Rows() != 1 {
				t.Fatalf("one row comes to %v", p.Result())
			}
			for _, r := range p.Rejected {
				if r.Reason == "" || r.Code == "internal" {
					t.Fatalf("the reason is %q, %s", r.Reason, r.Code)
				}
			}
			expect.Equal(t, apply(t, s, p).Accepted, p.Accepted())
			for _, id := range append(w.RoomIDs(), w.ArrivalIDs()...) {
				expect.Len(t, w.Verdicts(id), 0)
			}
		}
	})
}
