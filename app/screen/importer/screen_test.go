package importer_test

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"settle.example/settle/app/invite"
	"settle.example/settle/app/screen/importer"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

// inviting is a real store that saves invitations as the window does, but without this computer's addresses.
type inviting struct{ *sqlite.Store }

func (s inviting) InviteMany(ctx context.Context, people []members.KnownMember, path string, now core.Instant, progress func(int, int)) (string, error) {
	job := invite.MailMerge{People: people, Path: path, Until: core.InstantOf(now.Time().AddDate(0, 0, invite.MailMergeDays)), Progress: progress}
	n, err := job.Run(ctx, s.Store)
	return job.Summary(n), err
}

func importOf(what string) ui.Route { return ui.To(ui.PageImport).Set("what", what) }

// put opens an import on the founder's computer of a new scheme.
func put(t *testing.T, what string) (*uitest.Desk, *smallscheme.Scheme, ui.Screen) {
	t.Helper()
	scheme := smallscheme.New(t)
	desk, screen := putOn(t, scheme, scheme.Founder, what)
	return desk, scheme, screen
}

func putOn(t *testing.T, scheme *smallscheme.Scheme, on *storetest.Computer, what string) (*uitest.Desk, ui.Screen) {
	t.Helper()
	desk := scheme.Desk(on)
	t.Cleanup(func() { expect.Len(t, desk.Failed, 0) })
	screen := importer.New(desk, inviting{on.Store}, importOf(what))
	desk.Put(screen)
	return desk, screen
}

// expected returns the arrivals whose records are open.
func expected(t *testing.T, scheme *smallscheme.Scheme) []guests.ArrivalRow {
	t.Helper()
	arrivals, err := scheme.Founder.Arrivals(t.Context(), guests.ArrivalFilter{})
	expect.NoError(t, err)
	return arrivals
}

func listedRooms(t *testing.T, scheme *smallscheme.Scheme) []rooms.RoomRow {
	t.Helper()
	all, err := scheme.Founder.Rooms(t.Context(), rooms.RoomFilter{})
	expect.NoError(t, err)
	return all
}

const cohort = `ref,first name,surname,profession,trust,arrival date and time,airport,nights,need
A1,Amara,Osei,Registered nurse,RA2,2027-02-08T06:30,LHR,28,halal kitchen
A2,Dhruv,Nayar,Doctor (IMG),RA2,2027-02-09T08:35,LHR,84,
A3,Jim,Mahlangu,Radiographer,RA2,some day,LHR,30,
`

func TestPastedRowsAreShownBeforeTheyAreImported(t *testing.T) {
	desk, scheme, s := put(t, "arrivals")
	s.(ui.Paster).Pasted(strings.ReplaceAll(cohort, ",", "\t"))
	uitest.Wants(t, desk.Page(), "3 people: 2 new, 1 rejected", "“some day”")
	expect.Len(t, expected(t, scheme), 0)
	if s.(ui.Leaver).Leave() == "" {
		t.Error("leaving now would lose the work without a question")
	}
	uitest.Picture(t, desk, "import")
	uitest.Press(t, desk, "Import 2 people")
	expect.Len(t, expected(t, scheme), 2)
	if got, want := desk.Toasts[len(desk.Toasts)-1], "2 people added, 1 rejected."; got != want {
		t.Errorf("it says %q, want %q", got, want)
	}
	uitest.Press(t, desk, "Arrange beds and help")
	expect.Equal(t, desk.Routes[0].WithPeople(nil).String(), "arrivals?month=2027-02-01&show=gaps")
	for _, a := range expected(t, scheme) {
		expect.Contains(t, desk.Routes[0].Get("people"), a.Arrival.String())
	}
	desk.SayYes = true
	uitest.Press(t, desk, "Undo import")
	expect.Len(t, expected(t, scheme), 0)
}

// slow is a desk on which long work ends when the test says so.
type slow struct {
	*uitest.Desk
	end func()
}

func (s *slow) Long(_ string, run func(context.Context, func(done, total int)) error, ended func(error)) {
	s.end = func() { ended(run(context.Background(), func(int, int) {})) }
}

func TestAnImportUnderWayIsNotBegunAgain(t *testing.T) {
	scheme := smallscheme.New(t)
	lead := scheme.Join("Siân Rees", "RA2", core.RoleLead)
	desk := &slow{Desk: scheme.Desk(lead)}
	s := importer.New(desk, inviting{lead.Store}, importOf("arrivals"))
	desk.Put(s)
	s.(ui.Paster).Pasted(cohort)
	uitest.Press(t, desk.Desk, "Import 2 people")
	if uitest.Find(desk.Window().Content(), func(b *xwidget.Button) bool { return b.Kind == xwidget.Primary }) != nil {
		t.Error("the import can be begun a second time")
	}
	s.(ui.Paster).Pasted(strings.ReplaceAll(cohort, "A1", "B1"))
	if len(desk.Toasts) != 1 {
		t.Errorf("rows pasted meanwhile: it said %q", desk.Toasts)
	}
	if s.(ui.Leaver).Leave() != "" {
		t.Error("it asks before leaving, though the import goes on")
	}
	desk.end()
	scheme.Share()
	expect.Len(t, expected(t, scheme), 2)
	uitest.Press(t, desk.Desk, "View arrivals")
}

func TestRefusedRowsCanBeSavedCorrectedAndImported(t *testing.T) {
	desk, scheme, _ := put(t, "arrivals")
	path := filepath.Join(t.TempDir(), "cohort.csv")
	if err := os.WriteFile(path, []byte(cohort), 0o600); err != nil {
		t.Fatal(err)
	}
	desk.Pick = path
	uitest.Press(t, desk, "Choose a file")
	uitest.Press(t, desk, "Import 2 people")
	rejects := filepath.Join(t.TempDir(), "rejects.csv")
	desk.Pick = rejects
	uitest.Press(t, desk, "Save the rejected rows")
	written, err := os.ReadFile(rejects)
	if err != nil {
		t.Fatal(err)
	}
	corrected := strings.ReplaceAll(string(written), "some day", "2027-02-10T09:00")
	if err := os.WriteFile(rejects, []byte(corrected), 0o600); err != nil {
		t.Fatal(err)
	}
	uitest.Press(t, desk, "Choose a file")
	uitest.Press(t, desk, "Import 1 person")
	expect.Len(t, expected(t, scheme), 3)
}

func TestAMissingColumnIsOneSentenceAndCanBeChosen(t *testing.T) {
	desk, _, s := put(t, "arrivals")
	s.(ui.Paster).Pasted("ref,job,trust,batch\nA1,Nurse,RA2,2027-02-08T06:30\n")
	banner := uitest.Find(desk.Window().Content(), func(*xwidget.Banner) bool { return true })
	expect.NotEqual(t, banner, nil)
	expect.Contains(t, banner.Message, "column for the landing date")
	const asked = "ref,job,trust,batch\nA1,Nurse,RA2,2027-02-08T06:30\n"
	field := uitest.Find(desk.Window().Content(), func(f *xwidget.Field) bool { return f.Label == "batch" })
	field.Control.(*xwidget.Select).OnChanged(xwidget.Option{Value: "arrival_local"})
	uitest.Wants(t, desk.Page(), "1 person: 1 new")
	grid := uitest.Find(desk.Window().Content(), func(*xwidget.Grid) bool { return true })
	cells := grid.Cells(0)
	expect.Equal(t, cells[1].Text, "8 February 2027, 06:30")
	expect.Equal(t, cells[1].Secondary, "2027-02-08T06:30")
	uitest.Press(t, desk, "Import 1 person")
	s.(ui.Paster).Pasted(strings.ReplaceAll(asked, "A1", "A2"))
	uitest.Wants(t, desk.Page(), "Settle has used your choices from last time.", "Import 1 person")
	uitest.Press(t, desk, "Reset choices")
	uitest.Wants(t, desk.Page(), "column for the landing date")
}

func TestWhatHoldsForAllIsAskedOnce(t *testing.T) {
	desk, scheme, s := put(t, "arrivals")
	s.(ui.Paster).Pasted("Name,Lands on\nAmara Osei,8 February 2027 06:30\nDhruv Nayar,9 February 2027 08:35\n")
	field := uitest.Find(desk.Window().Content(), func(f *xwidget.Field) bool { return f.Label == "Profession for all rows" })
	if field == nil {
		t.Fatalf("it does not ask for the profession:\n%s", uitest.Said(desk.Page()))
	}
	field.Control.(*xwidget.Select).OnChanged(xwidget.Option{Value: "Nurse"})
	field = uitest.Find(desk.Window().Content(), func(f *xwidget.Field) bool { return f.Label == "Organisation for all rows" })
	field.Control.(*xwidget.Select).OnChanged(xwidget.Option{Value: "RTP"})
	uitest.Press(t, desk, "Import 2 people")
	arrivals := expected(t, scheme)
	expect.Len(t, arrivals, 2)
	for _, a := range arrivals {
		expect.Equal(t, []string{a.Org, a.Group}, []string{"RTP", "nurse"})
	}
}

func TestAFileThatIsNoTableIsOneSentence(t *testing.T) {
	desk, _, _ := put(t, "rooms")
	path := filepath.Join(t.TempDir(), "photo.xlsx")
	if err := os.WriteFile(path, []byte("PK\x03\x04 not a workbook"), 0o600); err != nil {
		t.Fatal(err)
	}
	desk.Pick = path
	uitest.Press(t, desk, "Choose a file")
	if banner := uitest.Find(desk.Window().Content(), func(*xwidget.Banner) bool { return true }); banner == nil || banner.Message == "" {
		t.Fatal("it says nothing of a file that cannot be read")
	}
}

func fieldLabelled(t *testing.T, desk *uitest.Desk, label string) *xwidget.Field {
	t.Helper()
	field := uitest.Find(desk.Window().Content(), func(f *xwidget.Field) bool { return f.Label == label })
	expect.NotEqual(t, field, nil, label)
	return field
}

func chooseType(t *testing.T, desk *uitest.Desk, supply string) {
	t.Helper()
	fieldLabelled(t, desk, "What type of rooms are these?").Control.(*xwidget.RadioGroup).OnChanged(xwidget.Option{Value: supply})
}

func TestAHallGetsOnePostcodeAndItsRentPeriod(t *testing.T) {
	desk, scheme, s := put(t, "rooms")
	s.(ui.Paster).Pasted("Room,Rent\nB1,390\n")
	fieldLabelled(t, desk, "Postcode for all rows").Control.(*xwidget.TextField).SetText("GU2 7JG")
	uitest.Picture(t, desk, "import-missing")
	uitest.Press(t, desk, "Use for all rows")
	chooseType(t, desk, "trust")
	expect.Lacks(t, uitest.Said(desk.Page()), "Set the rent cap")
	fieldLabelled(t, desk, "Rent period").Control.(*xwidget.Select).OnChanged(xwidget.Option{Value: "month"})
	uitest.Press(t, desk, "Import 1 room")
	room := listedRooms(t, scheme)[0]
	expect.Equal(t, room.Outcode, "GU2")
	expect.Equal(t, room.Week, 90_00)
	s.(ui.Paster).Pasted("Room,Rent\nC1,390\n") // perhaps another hall
	uitest.Wants(t, desk.Page(), "column for the postcode")
}

func TestWhatIsLeftOutOrUncertainIsShown(t *testing.T) {
	desk, _, s := put(t, "arrivals")
	s.(ui.Paster).Pasted("Name,When do you land?,Status,Tunic\nAmara Osei,18/02/2027,Booked,M\nDhruv Nayar,19/02/2027,Withdrawn,L\n")
	uitest.Wants(t, desk.Page(), "1 other line left out", "“Dhruv Nayar”", "not sure what the “When do you land?” column contains")
	uitest.Picture(t, desk, "import-notes")
	fieldLabelled(t, desk, "Withdrawn or hidden rows").Control.(*xwidget.Select).OnChanged(xwidget.Option{Value: "import"})
	uitest.Press(t, desk, "Import 2 people")
	uitest.Wants(t, desk.Page(), "“Tunic”", "may be out of date")
}

func TestANamedListKeepsASecondHallSeparate(t *testing.T) {
	desk, scheme, s := put(t, "rooms")
	s.(ui.Paster).Pasted("Room,Postcode,Rent pw\nB1,GU2 7JG,90\nB2,GU2 7JG,90\n")
	chooseType(t, desk, "trust")
	uitest.Press(t, desk, "Import 2 rooms")
	s.(ui.Paster).Pasted("Room,Postcode,Rent pw\nB1,GU2 7XH,80\nB2,GU2 7XH,80\n")
	uitest.Wants(t, desk.Page(), "2 changed", "Is this the same building?")
	uitest.Picture(t, desk, "import-hall")
	fieldLabelled(t, desk, "List name (optional)").Control.(*xwidget.TextField).OnChanged("Elm Court")
	uitest.Press(t, desk, "Import 2 rooms") // without "Use this name"
	chooseType(t, desk, "trust")
	uitest.Wants(t, desk.Page(), "2 new")
	uitest.Press(t, desk, "Import 2 rooms")
	expect.Len(t, listedRooms(t, scheme), 4)
}

func TestOnlyThoseWhoCanAddPeopleAreOfferedThatImport(t *testing.T) {
	scheme := smallscheme.New(t)
	desk, _ := putOn(t, scheme, scheme.Join("Siân Rees", "RA2", core.RoleLead), "arrivals")
	uitest.Lacks(t, desk.Page(), "hosts and volunteers")
	desk, _ = putOn(t, scheme, scheme.Join("Tom Price", "RA2", core.RoleLead|core.RoleRegistrar), "arrivals")
	uitest.Wants(t, desk.Page(), "hosts and volunteers")
}

func TestStaysLeadToTheNightsAndCanBeUndone(t *testing.T) {
	desk, _, s := put(t, "stays")
	s.(ui.Paster).Pasted("Guest\tHost\tFrom\tTo\tTotal rent\nAda Osei\tKim Gone\t18/07/2022\t08/08/2022\t210")
	uitest.Wants(t, desk.Page(), "1 stay: 1 new", "without keeping the guest’s name")
	uitest.Press(t, desk, "Import 1 stay")
	uitest.Wants(t, desk.Page(), "1 stay added.", "View nights", "Undo import")
}

func TestAColumnChosenForAnEarlierFileChangesNothing(t *testing.T) {
	desk, _, s := put(t, "arrivals")
	s.(ui.Paster).Pasted("ref,job,trust,batch\nA1,Nurse,RA2,2027-02-08T06:30\n")
	field := uitest.Find(desk.Window().Content(), func(f *xwidget.Field) bool { return f.Label == "batch" })
	s.(ui.Paster).Pasted("Name,Lands on\nAmara Osei,8 February 2027 06:30\n")
	before := uitest.Said(desk.Page())
	field.Control.(*xwidget.Select).OnChanged(xwidget.Option{Value: "arrival_local"})
	expect.Equal(t, uitest.Said(desk.Page()), before)
}

// queued is a desk whose background work reaches the page when the test says so.
type queued struct {
	*uitest.Desk
	work *ui.Work
}

func (q queued) Work() *ui.Work { return q.work }

func TestANewListReplacesOneThatIsStillBeingChecked(t *testing.T) {
	const steps = 3 // reading, recalling and planning
	scheme := smallscheme.New(t)
	for done := range steps {
		for lateBy := range steps + 1 {
			answers := make(chan func(), 2*steps)
			desk := queued{scheme.Desk(scheme.Founder), ui.NewWork(t.Context(), func(f func()) { answers <- f })}
			t.Cleanup(desk.work.Close)
			deliver := func(n int) {
				for range n {
					(<-answers)()
				}
			}
			s := importer.New(desk, inviting{scheme.Founder.Store}, importOf("arrivals").Set("text", cohort))
			desk.Put(s)
			deliver(done)
			late := <-answers
			s.(ui.Paster).Pasted("Name,Lands on\nMaria Cruz,8 February 2027 06:30\n")
			deliver(lateBy)
			late()
			expect.Equal(t, strings.Contains(uitest.Said(desk.Page()), "2 people"), false, done, lateBy)
			deliver(steps - lateBy)
			uitest.Wants(t, desk.Page(), "Maria Cruz")
		}
	}
}

func TestOneClickAddsRoomsAndHostsButNotNotes(t *testing.T) {
	desk, _, s := put(t, "rooms")
	s.(ui.Paster).Pasted("Name,Email,Postcode,Rent pw,Notes\nNora Field,nora@example.org,GU2 7XX,90,key safe 4471\n")
	uitest.Wants(t, desk.Page(), "1 new host", "Before you import", "left out “Notes”", "no address")
	uitest.Press(t, desk, "Import 1 room")
	expect.Equal(t, desk.Toasts[len(desk.Toasts)-1], "1 room added, 1 host added.")
}

func TestALikelyColumnIsChosenWithOneClick(t *testing.T) {
	desk, _, s := put(t, "rooms")
	s.(ui.Paster).Pasted("Postcode,Weekly rent,Gas cert date\nGU2,70,1 March 2020\n")
	uitest.Wants(t, desk.Page(), "Does “Gas cert date” show the date of the last gas check")
	uitest.Picture(t, desk, "import-question")
	uitest.Press(t, desk, "Yes, use “Gas cert date”")
	uitest.Wants(t, desk.Page(), "The gas check on 1 March 2020 was more than a year ago")
}

func TestHostsChecksWaitForOneClick(t *testing.T) {
	desk, _, s := put(t, "rooms")
	list := "Host,Email,Postcode,Rent pw,DBS date\nNora Field,nora@example.org,GU2 7XX,90,1 March 2020\n"
	s.(ui.Paster).Pasted(list)
	uitest.Wants(t, desk.Page(), "only records them if you confirm")
	uitest.Press(t, desk, "Yes, my trust made these checks")
	uitest.Wants(t, desk.Page(), "They count towards approval")

	s.(ui.Paster).Pasted(strings.ReplaceAll(list, "2020", "2021"))
	uitest.Wants(t, desk.Page(), "only records them if you confirm")
}

func TestAWorkplaceCanBeChosenForAllArrivals(t *testing.T) {
	desk, scheme, s := put(t, "arrivals")
	s.(ui.Paster).Pasted("Name,Arrival date\nAmara Osei,2027-02-08\n")
	choice := uitest.Find(desk.Page(), func(s *xwidget.Select) bool { return s.Options[0].Label == "Leave it out" })
	site := choice.Options[1]
	choice.OnChanged(site)
	uitest.Press(t, desk, "Import 1 person")
	expect.Equal(t, expected(t, scheme)[0].Site, site.Value)
}

func TestRoomsAreAskedAboutOnceForEachList(t *testing.T) {
	const list = "Ref\tPostcode\tWeekly rent\n"
	desk, _, s := put(t, "rooms")
	s.(ui.Paster).Pasted(list + "R1\tGU2 7XX\t70")
	chooseType(t, desk, "home")
	for _, question := range []string{"Is there shared space?", "Are the rooms furnished?", "Do the hosts have permission to let?"} {
		uitest.Wants(t, desk.Page(), "Listings stay incomplete")
		fieldLabelled(t, desk, question).Control.(*xwidget.Select).OnChanged(xwidget.Option{Value: "yes"})
	}
	uitest.Lacks(t, desk.Page(), "Listings stay incomplete")
	uitest.Press(t, desk, "Import 1 room")
	s.(ui.Paster).Pasted(list + "R2\tGU1 3XX\t70")
	chooseType(t, desk, "home")
	uitest.Wants(t, desk.Page(), "Listings stay incomplete")
}

func TestRowsWithoutHeadingsWaitForTheirNames(t *testing.T) {
	const rows = "Amara\tOsei\tNurse\t28/01/2027\t06:30\t07700 900101\nDhruv\tNayar\tNurse\t28/01/2027\t08:35\t07700 900102\n" +
		"Lovely\tCruz\tMidwife\t29/01/2027\t09:10\t07700 900103\n"
	desk, _, s := put(t, "arrivals")
	s.(ui.Paster).Pasted(rows)
	uitest.Press(t, desk, "This list has no names")
	uitest.Wants(t, desk.Page(), "Import 3 people")

	s.(ui.Paster).Pasted(rows)
	uitest.Press(t, desk, "Use these names")
	uitest.Lacks(t, desk.Page(), "Import 3 people")
	columns := uitest.All[*xwidget.Select](desk.Page())
	columns[0].SetValue("0")
	columns[1].SetValue("1")
	uitest.Press(t, desk, "Use these names")
	uitest.Wants(t, desk.Page(), "Import 3 people", "Amara Osei")
}
