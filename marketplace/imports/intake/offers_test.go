package intake_test

import (
	"bytes"
	"context"
	"strings"
	"testing"

	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/imports/intake"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/query"
)

// withVolunteers is a world with people of RA2 who may be named in a file, two of them alike.
func withVolunteers(t testing.TB) (*markettest.World, store, []query.MemberRow) {
	t.Helper()
	w := markettest.NewWorld(t)
	var rows []query.MemberRow
	for _, name := range []string{"Zoë Müller", "Ben Cole", "Ann Lee", "Ann Lee"} {
		r := w.Founder.Do(members.InvitePerson{Name: name, Org: "RA2", Roles: core.RoleVolunteer})
		rows = append(rows, query.MemberRow{Name: name, Person: core.Person{ID: core.PersonOf(r.Refs[0]), Org: "RA2"}})
	}
	return w, storeOf(w), rows
}

func planOffers(t testing.TB, s store, members []query.MemberRow, text string) *intake.Plan {
	t.Helper()
	ref, err := assets.Builtin()
	if err != nil {
		t.Fatal(err)
	}
	p, err := intake.PlanOffers(context.Background(), s, read(t, text), intake.OffersBy(ref, members))
	if err != nil {
		t.Fatal(err)
	}
	return p
}

const offers = `# invented volunteers
ref,kind,volunteer,trust_ods,languages,outcodes,airports,days,capacity,until,title,note
V1,Airport pickup,zoe muller,ra2,"Malayalam, de",,"lhr, LGW",Sat and Sun,2,,A lift from Heathrow,Two suitcases
V2,Buddying,Ben Cole,RA2,,"GU2 7XX; GU1",,Mon to Wed,,2027-06-30,,
V3,buddy,Nobody Known,RA2,,,,,,,,
V4,buddy,Ann Lee,RA2,,,,,,,,
V5,juggling,Ben Cole,RA2,,,,,,,,
V6,mentor,Ben Cole,RA2,Klingon,,,,,,,
V7,mentor,Ben Cole,RA2,,Surrey,,,,,,
V8,pickup,Ben Cole,RA2,,,XXX,,,,,
V9,tour,Ben Cole,RA2,,,,someday,,,,
V10,tour,Ben Cole,RA2,,,,,,2020-01-01,,
V2,tour,Ben Cole,RA2,,,,,,,,
,tour,,RA2,,,,,,,,
`

func TestImportOffers(t *testing.T) {
	w, s, members := withVolunteers(t)
	p := planOffers(t, s, members, offers)
	expect.Equal(t, p.Result(), intake.Result{Accepted: 2, Rejected: 10})
	expect.Len(t, w.OfferIDs(), 0)
	reasons := map[int]string{}
	for _, r := range p.Rejected {
		reasons[r.Line] = r.Reason
	}
	for line, words := range map[int]string{
		5: `no member called "Nobody Known"`, 6: "2 people at RA2", 7: "not a type of help", 8: "does not recognise the language", 9: "not a postcode",
		10: "does not recognise the airport", 11: "not a day of the week", 12: "is in the past", 13: "already used on line 4", 14: "“Volunteer” column is empty",
	} {
		if !strings.Contains(reasons[line], words) {
			t.Errorf("line %d: %q, want %q", line, reasons[line], words)
		}
	}
	apply(t, s, p)
	ids := w.OfferIDs()
	f := w.Offer(ids[0]).Facts
	expect.Equal(t, f.Kind, core.OfferPickup)
	expect.Equal(t, f.Volunteer, members[0].Person.ID)
	expect.Equal(t, f.Capacity, 2)
	expect.Equal(t, f.Days, 0x60)
	expect.Equal(t, f.Languages, []string{"ml", "de"})
	expect.Equal(t, f.Airports, []string{"LHR", "LGW"})
	f = w.Offer(ids[1]).Facts
	expect.Equal(t, f.Kind, core.OfferBuddy)
	expect.Equal(t, f.Capacity, 1)
	expect.Equal(t, f.Days, 0x07)
	expect.Equal(t, f.Until.String(), "2027-06-30")
	expect.Equal(t, f.Outcodes, []string{"GU2", "GU1"})
	w.CheckRefold(1, 5)
}

func TestASecondImportOfOffersChangesWhatChanged(t *testing.T) {
	w, s, members := withVolunteers(t)
	apply(t, s, planOffers(t, s, members, offers))
	if r := planOffers(t, s, members, offers).Result(); r.Unchanged != 2 || r.Accepted != 0 {
		t.Fatalf("the same again comes to %v", r)
	}
	header := "ref,kind,volunteer,trust_ods,capacity,note\n"
	p := planOffers(t, s, members, header+"V1,pickup,Zoë Müller,RA2,3,\nV2,mentor,Ben Cole,RA2,,\nV2b,buddy,Ben Cole,RA2,,\n")
	expect.Equal(t, p.Updated, 1)
	expect.Equal(t, p.New, 1)
	expect.Len(t, p.Rejected, 1)
	expect.Contains(t, p.Rejected[0].Reason, "for another type of help (Buddy)")
	apply(t, s, p)
	first := w.Offer(w.OfferIDs()[0])
	text, err := w.Founder.View().Text(first.Text)
	expect.NoError(t, err) // empty cells keep their values
	expect.Equal(t, first.Facts.Capacity, 3)
	expect.Equal(t, first.Facts.Days, 0x60)
	expect.Equal(t, text[core.FieldOffers], "Two suitcases")
	w.CheckRefold(1, 5)
}

func TestRefusedOffersComeBackOnceCorrected(t *testing.T) {
	_, s, members := withVolunteers(t)
	p := planOffers(t, s, members, offers)
	apply(t, s, p)
	var out bytes.Buffer
	if err := p.WriteRejects(&out); err != nil {
		t.Fatal(err)
	}
	corrected := strings.NewReplacer("Nobody Known", "Ben Cole", "juggling", "dialect").Replace(out.String())
	if r := planOffers(t, s, members, corrected).Result(); r.Accepted != 2 || r.Rejected != 8 {
		t.Fatalf("corrected they come to %v", r)
	}
}

func TestDaysOfTheWeek(t *testing.T) {
	_, s, members := withVolunteers(t)
	for said, want := range map[string]core.Weekdays{
		"": 0, "any day": 0, "weekdays": 0x1f, "Weekend": 0x60, "Mon-Fri": 0x1f, "Tuesday": 0x02, "Thurs; Sat": 0x28, "Fri to Mon": 0x71, "every day": 0,
		"Weekday evenings": 0x1f, "Saturday mornings and Sundays": 0x60, "Weekday evenings and weekends": 0,
	} {
		p := planOffers(t, s, members, "ref,kind,volunteer,trust_ods,days\nV1,gp,Ben Cole,RA2,"+said+"\n")
		if len(p.Commands) != 1 {
			t.Errorf("%q: %+v", said, p.Rejected)
		} else if got := p.Commands[0].(imports.ImportOffer).Facts.Days; got != want {
			t.Errorf("%q is %07b, want %07b", said, got, want)
		}
	}
}

func TestAVolunteersAvailabilityIsNoStatus(t *testing.T) {
	said := newTrust(t).bring("form", "list.csv", "Name,Email,How can you help?,Availability\nIvy Stone,ivy@example.org,Buddy,Weekday evenings")
	expect.Contains(t, said, "only used the days")
	expect.Lacks(t, said, "unknown status")
}
