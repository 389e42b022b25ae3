package intake_test

import (
	"context"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/markettest"
)

// bring imports rows of arrivals: ref, given name, family name, e-mail, telephone, landing.
func bring(t *testing.T, l store, rows string) *intake.Plan {
	t.Helper()
	var b strings.Builder
	b.WriteString("ref,given_name,family_name,email,phone,arrival_local,profession,trust_ods\n")
	for row := range strings.SplitSeq(rows, "; ") {
		b.WriteString(row + ",nurse,RA2\n")
	}
	p, err := intake.PlanArrivals(context.Background(), l, read(t, b.String()), arrivalOptions())
	if err != nil {
		t.Fatal(err)
	}
	expect.Len(t, p.Rejected, 0)
	if r, err := p.Apply(context.Background(), l, nil); err != nil || r != p.Result() {
		t.Fatalf("planned %v, done %v: %v", p.Result(), r, err)
	}
	return p
}

// TestWhoIsWho checks which people of two lists match. It expects them in the order of import, each with their current
// landing.
func TestWhoIsWho(t *testing.T) {
	cases := []struct {
		name, first, second string
		want                string
		changes, alike      int
	}{
		{
			"two lists that number alike", "A1,Ada,First,,,2027-04-10; A2,Ben,First,,,2027-04-12", "A1,Zoe,Second,,,2027-06-20; A2,Yan,Second,,,2027-06-22",
			"Ada First 10 Apr, Ben First 12 Apr, Zoe Second 20 Jun, Yan Second 22 Jun", 0, 0,
		},
		{
			"numbers given again next month", "A1,Maria,Santos,,,2027-04-20", "A1,Jose,Santos,,,2027-05-01",
			"Maria Santos 20 Apr, Jose Santos 1 May", 0, 1,
		},
		{"a landing that moved", "A1,Anju,Kurian,,,2027-01-14", "A1,Anju,Kurian,,,2027-01-16", "Anju Kurian 16 Jan", 1, 0},
		{"a landing that moved by months", "A1,Anju,Kurian,,,2027-01-14", "A1,Anju,Kurian,,,2027-05-16", "Anju Kurian 16 May", 1, 0},
		{"a corrected name", "A1,Anjoo,Kurian,,,2027-01-14", "A1,Anju,Kurian,,,2027-01-14", "Anju Kurian 14 Jan", 1, 0},
		{"a married name", "A1,Anju,Kurian,anju@example.org,,2027-01-14", "B7,Anju,Thomas,anju@example.org,,2027-01-14", "Anju Thomas 14 Jan", 1, 0},
		{"one person in two lists", "A1,Anju,Kurian,,,2027-01-14", "7,KURIAN,Anju,,,2027-01-14", "Anju Kurian 14 Jan", 0, 0},
		{"a middle name", "A1,Anju Maria,Kurian,,,2027-01-14", "B1,Anju,Kurian,,,2027-01-14", "Anju Maria Kurian 14 Jan", 0, 0},
		{"one telephone, written twice", "A1,Anju,Kurian,,+91 98000 00001,2027-01-14", "B1,Anju,K.,,0091-9800000001,2027-03-14", "Anju K. 14 Mar", 1, 0},
		{"one name, landings far apart", "A1,Maria,Santos,,,2027-01-14", "B1,Maria,Santos,,,2027-03-14", "Maria Santos 14 Jan, Maria Santos 14 Mar", 0, 1},
		{
			"one name, other addresses", "A1,Maria,Santos,m1@example.org,,2027-01-14", "B1,Maria,Santos,m2@example.org,,2027-01-17",
			"Maria Santos 14 Jan, Maria Santos 17 Jan", 0, 1,
		},
		{
			"two of one name in one list", "A1,Maria,Santos,,,2027-01-14; A2,Maria,Santos,,,2027-01-16", "B1,Maria,Santos,,,2027-01-16; B2,Maria,Santos,,,2027-01-14; B3,Maria,Santos,,,2027-01-15",
			"Maria Santos 14 Jan, Maria Santos 16 Jan, Maria Santos 15 Jan", 0, 0,
		},
		{
			"twins whose rows changed places", "A1,Ada,Okafor,,,2027-01-14; A2,Ebere,Okafor,,,2027-01-14", "A1,Ebere,Okafor,,,2027-01-14; A2,Ada,Okafor,,,2027-01-14",
			"Ada Okafor 14 Jan, Ebere Okafor 14 Jan", 0, 0,
		},
		{
			"a couple with one address", "A1,Ada,Okafor,home@example.org,,2027-01-14", "B1,Ben,Okafor,home@example.org,,2027-01-14",
			"Ada Okafor 14 Jan, Ben Okafor 14 Jan", 0, 0,
		},
		{
			"an agency's address for all", "A1,Ada,First,jobs@example.org,,2027-01-14; A2,Ben,First,jobs@example.org,,2027-01-14",
			"B1,Zoe,Second,jobs@example.org,,2027-01-14; B2,Yan,Second,jobs@example.org,,2027-01-14",
			"Ada First 14 Jan, Ben First 14 Jan, Zoe Second 14 Jan, Yan Second 14 Jan", 0, 0,
		},
		{"an agency's address for one", "A1,Ada,First,jobs@example.org,,2027-01-14", "A1,Zoe,Second,jobs@example.org,,2027-01-14", "Ada First 14 Jan, Zoe Second 14 Jan", 0, 0},
		{"nobody's name", "A1,,,,,2027-01-14", "A1,,,,,2027-01-16", "(no name) 16 Jan", 1, 0},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			w := markettest.NewWorld(t)
			l := storeOf(w)
			bring(t, l, c.first)
			w.Later()
			p := bring(t, l, c.second)
			if got := strings.Join(who(l), ", "); got != c.want {
				t.Errorf("there are %s", got)
			}
			if len(p.Changes) != c.changes || len(p.Alike) != c.alike {
				t.Errorf("it says %v and %v", p.Changes, p.Alike)
			}
			w.Later()
			if r := bring(t, l, c.second).Result(); r.Accepted != 0 {
				t.Errorf("the second list again comes to %v", r)
			}
		})
	}
}

// who is everybody who is here, with their landing.
func who(l store) []string {
	var all []string
	for _, id := range l.w.ArrivalIDs() {
		a := l.w.Arrival(id)
		opened, _ := l.d.View().Opened(a.Last)
		p := guests.PersonalOf(opened)
		name := strings.TrimSpace(p.Given + " " + p.Family)
		if name == "" {
			name = "(no name)"
		}
		all = append(all, name+" "+a.Facts.At.Date().Time().Format("2 Jan"))
	}
	return all
}

// TestJoinedStayJoined: whichever of the two lists comes again, two records that were found to be one person stay one.
func TestJoinedStayJoined(t *testing.T) {
	for _, refs := range [][2]string{{"A1", "B1"}, {"", ""}} {
		w := markettest.NewWorld(t)
		l := storeOf(w)
		first, second := refs[0]+",Maria,Santos,,,2027-01-14", refs[1]+",Maria,Santos,,,2027-03-14"
		bring(t, l, first)
		w.Later()
		p := bring(t, l, second)
		expect.Len(t, p.Alike, 1)
		w.Later()
		w.Founder.Do(amend.SamePerson{Arrival: p.Alike[0].Arrival, Other: p.Alike[0].Known.Arrival})
		for _, list := range []string{first, second, first} {
			w.Later()
			if p := bring(t, l, list); p.New != 0 || len(w.ArrivalIDs()) != 2 {
				t.Errorf("%q comes to %+v", list, p.Result())
			}
		}
	}
}

func TestThePlanNamesWhatChanges(t *testing.T) {
	w := markettest.NewWorld(t)
	l := storeOf(w)
	bring(t, l, "A1,Anju,Kurian,anju@example.org,+91 98000 00001,2027-01-14T20:35; A2,Ada,Okafor,,,2027-01-14T20:35")
	p := bring(t, l, "A1,Anju,Kurian,,,2027-01-16T20:35; A2,Ada,Okafor,ada@example.org,,2027-01-14T21:05")
	var said []string
	for _, c := range p.Changes {
		said = append(said, c.String())
	}
	if want := []string{
		"Anju Kurian – The arrival date has changed from 14 January to 16 January.",
		"Ada Okafor – The arrival time has changed from 20:35 to 21:05. The email address is now ada@example.org.",
	}; !slices.Equal(said, want) {
		t.Errorf("it says %q", said)
	}
	opened, _ := w.Founder.View().Opened(w.Arrival(w.ArrivalIDs()[0]).Last)
	kept := guests.PersonalOf(opened) // missing columns keep their values
	expect.Equal(t, kept.Email, "anju@example.org")
	expect.Equal(t, kept.Phone, "+91 98000 00001")
}
