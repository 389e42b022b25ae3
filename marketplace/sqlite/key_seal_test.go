package sqlite_test

import (
	"bytes"
	"context"
	"encoding/base64"
	"encoding/hex"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
)

func TestANewMembersDetailsAreOnlyForTheirOwnTrustsLeads(t *testing.T) {
	w := &storetest.World{T: t, Now: markettest.Start}
	coordinator := w.Add(sqlite.Found(t.Context(), t.TempDir(), storetest.Founding(w.Now), w.Options()))
	own := w.Invite(coordinator, members.InvitePerson{Name: "Megan Price", Org: "RXX", Roles: core.RoleLead})
	other := w.Invite(coordinator, members.InvitePerson{Name: "Tom Price", Org: coordinator.Org, Roles: core.RoleLead})
	added := w.Do(coordinator, imports.ImportPerson{Name: "Rita Royal", Org: "RXX", Roles: core.RoleHost, Phone: "07700 900111"})

	for reader, want := range map[*storetest.Computer]string{coordinator: "07700 900111", own: "07700 900111", other: ""} {
		expect.NoError(t, reader.WithView(t.Context(), func(v command.View) error {
			details, err := members.ContactOf(v, core.PersonOf(added.Refs[0]))
			expect.Equal(t, details.Phone, want, reader.Org)
			return err
		}))
	}
}

// secrets is what must be sealed before it reaches the disk: words that occur nowhere else.
var secrets = map[string]string{
	"address (class B)":      "Zzyzx Orchard 77",
	"phone (class B)":        "01632-960-417",
	"door notes (class B)":   "under the heron pot",
	"host's email (class B)": "qwexil@host.example",
	"given name (class B)":   "Quillonara",
	"family name (class B)":  "Vexleighton",
	"arrival's email (B)":    "vexl@abroad.example",
	"flight (class B)":       "ZX 98431",
	"note to the host (B)":   "allergic to xylophones",
	"vouched by (class C)":   "Sister Wrenholme",
	"message (letter)":       "meet you by the obelisk",
}

// lived is a store in which everything that is sealed has been said.
func lived(t testing.TB, dir string, change ...func(*sqlite.Founding)) *sqlite.Store {
	t.Helper()
	c := &storetest.Clock{Time: markettest.Start}
	s := storetest.FoundIn(t, dir, c, change...)
	today := core.DateOf(c.Time)
	home := storetest.Do(t, s, rooms.AddHome{LodgerLimit: 2, Address: secrets["address (class B)"]}).Began[0]
	room := storetest.Do(t, s, rooms.ListRoom{
		Facts: core.RoomFacts{
			Home: home, Outcode: "GU2", Cell: core.Cell{Lat: 5124, Lon: -60}, Area: "Guildford", Bed: core.BedDouble,
			Bathroom: core.BathroomShared, Shared: core.SharedYes, Guests: 1, Guards: core.Furnished,
		},
		Words:   rooms.RoomWords{Title: "Quiet double room", Description: "At the back.", HouseRules: "No smoking."},
		Contact: rooms.RoomContact{Phone: secrets["phone (class B)"], Email: secrets["host's email (class B)"], DoorNotes: secrets["door notes (class B)"]},
		Safety: rooms.RoomSafety{
			VouchedBy: secrets["vouched by (class C)"], Gas: today - 60, SmokeAlarm: today - 5, COAlarm: today - 5, Electrical: today - 400,
		},
		Week: 11000, Live: true,
	}).Began[0]
	arrival := storetest.Do(t, s, arrivals.RecordArrival{
		Facts: core.ArrivalFacts{Org: "RA2", Group: "nurse", At: core.InstantOf(c.Time.AddDate(0, 0, 35)), Airport: "LHR", Nights: 28},
		Personal: core.Personal{
			Given: secrets["given name (class B)"], Family: secrets["family name (class B)"],
			Flight: secrets["flight (class B)"], Email: secrets["arrival's email (B)"],
		},
	}).Began[0]
	booking := storetest.Do(t, s, bookings.RequestBooking{
		Room: room, Arrivals: []core.ID{arrival}, Dates: core.Range{From: today + 36, To: today + 64}, Note: secrets["note to the host (B)"],
	}).Began[0]
	storetest.Do(t, s, bookings.AcceptBooking{Booking: booking})
	storetest.Do(t, s, bookings.ConfirmBooking{Booking: booking})
	storetest.Do(t, s, bookings.WriteLetter{About: booking, Text: secrets["message (letter)"]})
	if b, err := s.BookingDetail(context.Background(), booking); err != nil || !strings.Contains(b.Address, secrets["address (class B)"]) {
		t.Fatalf("the parties do not see the address: %q, %v", b.Address, err)
	}
	return s
}

// A writer's own ring is always among those that may read, also where the writer belongs to another of them.
func TestAWriterReadsWhatTheyWrote(t *testing.T) {
	s, c := storetest.Found(t)
	a, err := s.ArrivalDetail(t.Context(), storetest.AddArrival(t, s, c, "RA2"))
	if err != nil || a.Given == "" {
		t.Errorf("a lead reads %q of the arrival they recorded: %v", a.Given, err)
	}
	if got := sqlite.Readers(t, s, (core.ArrivalRecorded{}).Kind()); !slices.Equal(got, []int{3}) { // the leads, the key on paper, the lead who wrote
		t.Errorf("an arrival is sealed to %v rings", got)
	}
	host := storetest.Invite(t, s, c, t.TempDir(), "Ann Lee", "RA2", core.RoleHost)
	storetest.Exchange(t, s, host)
	me, err := host.Me(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	storetest.Do(t, host, rooms.AddHome{LodgerLimit: 1, Address: "2 Mill Lane, Guildford"}) // it makes the ring of their devices
	storetest.Exchange(t, s, host)
	storetest.Do(t, s, rooms.AddHome{Host: me.Person, LodgerLimit: 2, Address: "1 Mill Lane, Guildford"})
	if got := sqlite.Readers(t, s, (core.HomeAdded{}).Kind()); !slices.Equal(got, []int{2, 3}) && !slices.Equal(got, []int{3, 2}) { // the host, the key on paper; the lead who wrote
		t.Errorf("homes are sealed to %v rings", got)
	}
	storetest.Exchange(t, s, host)
	for _, by := range []*sqlite.Store{s, host} {
		if kinds := sqlite.OpenedWith(t, by, s, nil); !slices.Contains(kinds, (core.HomeAdded{}).Kind()) {
			t.Errorf("who recorded the home, or whose it is, opens %v", kinds)
		}
	}
}

// TestPlaintextIsNowhere looks for what was sealed in every file of the data folder and in a backup, as it is and as
// it would look in other forms.
func TestPlaintextIsNowhere(t *testing.T) {
	dir := t.TempDir()
	s := lived(t, dir)
	if err := s.Backup(context.Background(), filepath.Join(dir, "backup.settle"), nil); err != nil {
		t.Fatal(err)
	}
	look := func(when string) {
		t.Helper()
		files := 0
		err := filepath.WalkDir(dir, func(path string, d os.DirEntry, err error) error {
			if err != nil || d.IsDir() {
				return err
			}
			files++
			content, err := os.ReadFile(path)
			for what, secret := range secrets {
				if where := contains(content, secret); where != "" {
					t.Errorf("%s: %s is in %s, %s", when, what, d.Name(), where)
				}
			}
			return err
		})
		if err != nil || files < 4 {
			t.Fatalf("%s: %d files (%v)", when, files, err)
		}
	}
	look("while open")
	if err := s.Rebuild(context.Background()); err != nil {
		t.Fatal(err)
	}
	look("after a rebuild")
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	look("when closed")
}

func contains(content []byte, secret string) string {
	utf16 := make([]byte, 0, 2*len(secret))
	for _, c := range []byte(secret) {
		utf16 = append(utf16, c, 0)
	}
	for form, b := range map[string][]byte{
		"as it is": []byte(secret), "in UTF-16": utf16, "in hexadecimal": []byte(hex.EncodeToString([]byte(secret))),
		"in base64": []byte(base64.StdEncoding.EncodeToString([]byte(secret))[:len(secret)]),
	} {
		if bytes.Contains(bytes.ToLower(content), bytes.ToLower(b)) {
			return form
		}
	}
	return ""
}

// TestTheGrepFinds shows that the search above sees what is not sealed.
func TestTheGrepFinds(t *testing.T) {
	dir := t.TempDir()
	s := lived(t, dir)
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	content, err := os.ReadFile(filepath.Join(dir, "settle.db"))
	if err != nil || contains(content, "Quiet double room") == "" {
		t.Errorf("class A text is not found in the file, so the search proves nothing (%v)", err)
	}
}

// TestPastItsDate lets the day of deletion pass, and looks for the text in every file.
func TestPastItsDate(t *testing.T) {
	dir, c := t.TempDir(), &storetest.Clock{Time: markettest.Start}
	s := storetest.FoundIn(t, dir, c)
	const title = "Gorseberry cottage, first floor"
	storetest.Do(t, s, drafts{{
		Fact:        &core.OfferMade{Facts: core.OfferFacts{Kind: core.OfferTour, Org: "RA2", Volunteer: person(t, s), Capacity: 1}},
		Private:     core.Private{Text: map[core.Field]string{core.FieldTitle: title}},
		DeleteAfter: core.DateOf(c.Time) + 30,
	}})
	shown := func() string {
		offers, err := s.Offers(context.Background(), volunteers.OfferFilter{})
		if err != nil || len(offers) != 1 {
			t.Fatalf("%d offers, %v", len(offers), err)
		}
		return offers[0].Title
	}
	before := storetest.Digest(t, s)
	if shown() != title {
		t.Fatalf("the title is %q", shown())
	}
	c.RunOn(t, 30, s)
	if shown() != title {
		t.Errorf("on its last day the title is %q", shown())
	}
	c.Time = c.Time.AddDate(0, 0, 1)
	if err := s.Ripen(context.Background()); err != nil {
		t.Fatal(err)
	}
	if got := shown(); got == title {
		t.Errorf("after its last day the title is %q", got)
	}
	if storetest.Digest(t, s) != before {
		t.Error("an erasure changes the digest")
	}
	for _, name := range []string{"settle.db", "settle.db-wal"} {
		content, err := os.ReadFile(filepath.Join(dir, name))
		if err != nil {
			t.Fatal(err)
		}
		if where := contains(content, title); where != "" {
			t.Errorf("the erased title is in %s, %s", name, where)
		}
	}
	report, err := s.Verify(context.Background(), nil)
	if err != nil || len(report.Problems) > 0 {
		t.Errorf("verify: %v %q", err, report.Problems)
	}
}

func person(t testing.TB, s *sqlite.Store) core.ID {
	t.Helper()
	me, err := s.Me(context.Background())
	if err != nil {
		t.Fatal(err)
	}
	return me.Person
}

// allEven brings every store up to date through the first.
func allEven(t *testing.T, hub *sqlite.Store, others ...*sqlite.Store) {
	t.Helper()
	for range 3 { // duties answer each other
		for _, s := range others {
			storetest.Exchange(t, hub, s)
		}
	}
}

func TestConfidencesReachLeadsAndNoCoordinator(t *testing.T) {
	const worry, step = "owes the agency money", "wellbeing"
	coordinator, c := storetest.Found(t)
	lead := storetest.Invite(t, coordinator, c, t.TempDir(), "Bob Lead", "RTP", core.RoleLead)
	allEven(t, coordinator, lead)
	ada := storetest.AddArrival(t, lead, c, "RTP")
	storetest.Do(t, lead, arrivals.RecordAnswers{Arrival: ada, Texts: map[core.Field]string{
		core.FieldWorries: worry, core.FieldContactBy: "WhatsApp",
	}})
	storetest.Do(t, lead, arrivals.TickStep{Arrival: ada, Step: step, State: core.StepDone})
	check := func(who string, s *sqlite.Store, reads bool) {
		t.Helper()
		j, err := s.Journey(t.Context(), ada)
		expect.NoError(t, err)
		expect.Equal(t, j.Answers.Texts[core.FieldContactBy], "WhatsApp", who)
		expect.Equal(t, j.Answers.Texts[core.FieldWorries] == worry, reads, who)
		expect.Equal(t, j.Step(step) != nil, reads, who) // it must not show as open either
		expect.Equal(t, reads && j.Step(step).Answered(), reads, who)
	}
	allEven(t, coordinator, lead)
	check("her lead", lead, true)
	check("a coordinator", coordinator, false)

	later := storetest.Invite(t, coordinator, c, t.TempDir(), "Lena Later", "RTP", core.RoleLead)
	allEven(t, coordinator, later, lead)
	check("a lead who joined later", later, true)
	check("a coordinator, after that", coordinator, false)

	other := storetest.AddArrival(t, coordinator, c, "RTP")
	storetest.Do(t, coordinator, arrivals.Arrange{Arrival: other, Gap: core.GapPickup})
	storetest.Do(t, coordinator, bookings.RequestBooking{
		Room: storetest.AddRoom(t, coordinator, c, 0), Arrivals: []core.ID{other},
		Dates: core.Range{From: core.DateOf(c.Time) + 35, To: core.DateOf(c.Time) + 63},
	})
	_, err := coordinator.Do(t.Context(), amend.SamePerson{Arrival: ada, Other: other})
	expect.Equal(t, core.CodeOf(err), core.Refused, "a join that would lose the worry")

	storetest.Do(t, lead, arrivals.NameTeam{Arrival: ada, Role: core.TeamPastoral, Person: person(t, coordinator)})
	allEven(t, coordinator, lead)
	check("a coordinator who gives her pastoral support", coordinator, true)
}
