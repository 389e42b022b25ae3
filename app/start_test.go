package app

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"settle.example/settle/app/desktop"
	"settle.example/settle/app/replication"
	"settle.example/settle/app/screen/arrival"
	"settle.example/settle/app/screen/people"
	"settle.example/settle/app/screen/scheme"
	"settle.example/settle/app/setup"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
)

// alone returns the desk and data of someone who has just set up a system.
func alone(t *testing.T) (*uitest.Desk, data) {
	t.Helper()
	d := uitest.New(t)
	founding := setup.Founding{System: "Surrey", Person: "Cora Vale", Org: "RA2", Roles: core.RoleLead, Rehearsal: true}
	store, err := setup.Found(t.Context(), t.TempDir(), d.Reference(), founding, sqlite.Options{Now: d.Now})
	expect.NoError(t, err)
	t.Cleanup(func() { expect.NoError(t, store.Close()) })
	d.Person, err = store.Me(t.Context())
	expect.NoError(t, err)
	d.Do = func(c command.Command) (command.Receipt, error) { return store.Do(t.Context(), c) }
	return d, data{Store: store, status: func() replication.Status { return replication.Status{} }}
}

func firstStepsOf(t *testing.T, source data) (kinds string) {
	t.Helper()
	agenda, err := source.Agenda(t.Context(), today.Query{Summary: true})
	expect.NoError(t, err)
	for _, step := range agenda.FirstSteps {
		kinds += string(step.Kind) + " "
	}
	return kinds
}

func TestOnePageRecordsTheSchemesDetails(t *testing.T) {
	d, source := alone(t)
	control := func(label string) xwidget.Input { return controlOf(d, label) }
	save := func(answers map[string]string) {
		for label, text := range answers {
			control(label).(*xwidget.TextField).SetText(text)
		}
		uitest.Press(t, d, "Save details")
	}
	d.Put(scheme.New(d, source, ui.To(ui.PageScheme)))
	save(nil)
	expect.Len(t, d.Routes, 1)
	expect.Contains(t, firstStepsOf(t, source), string(today.StepScheme))

	d.Put(scheme.New(d, source, ui.To(ui.PageScheme)))
	save(map[string]string{"Out-of-hours": "ext 4411", "Work email": "gmail.com", "Freedom": "cora vale"})
	uitest.Wants(t, d.Page(), "with its area code", "Only enter work domains", "is already a member", "guardian’s full phone number")
	expect.Len(t, d.Routes, 1)

	control("Who pays").(*xwidget.Select).SetValue("all")
	save(map[string]string{
		"Out-of-hours": "+44 1632 960150", "Work email": "nhs.net", "Freedom": "Gail Rowe", "Guardian’s": "01632 960151",
		"Your work": "01632 960152", "Your team": "team@example.org",
	})
	expect.Lacks(t, firstStepsOf(t, source), string(today.StepScheme))
	guardians, err := source.Guardians(t.Context())
	expect.NoError(t, err)
	expect.Equal(t, guardians[0].Name+", "+guardians[0].Phone, "Gail Rowe, 01632 960151")

	d.Put(scheme.New(d, source, ui.To(ui.PageScheme)))
	uitest.Lacks(t, d.Page(), "Guardian’s phone number", "Your work phone number")
	expect.Equal(t, control("Work email").(*xwidget.TextField).Text(), "nhs.net")
	_, err = d.Do(pack.SetWords{Org: "RA2", Topic: "mailbox", Text: "newer@example.org"})
	expect.NoError(t, err)
	save(nil)
	words, err := source.Words(t.Context(), "RA2")
	expect.NoError(t, err)
	expect.Equal(t, words.Current("RA2", "mailbox", command.English).Text, "newer@example.org")
}

func TestTheNoteForITIsAllThatTheComputerNeeds(t *testing.T) {
	d, source := alone(t)
	show := func(r ui.Route) { d.Put(people.New(d, peoplePage{peopleData: peopleData{source}}, r)) }
	_, err := d.Do(pack.SetWords{Org: "RA2", Topic: "mailbox", Text: "team@example.org"})
	expect.NoError(t, err)
	d.Pick = filepath.Join(t.TempDir(), "note.txt")
	show(ui.AlwaysOnComputer())
	uitest.Press(t, d, "Save the note for IT")
	note, err := os.ReadFile(d.Pick)
	expect.NoError(t, err)
	expect.Lacks(t, string(note), "take part")
	expect.Contains(t, string(note), "SchemeEmail=team@example.org")
	expect.Equal(t, isInvitation(d.Pick) && !desktop.IdentifyFile(d.Pick).Transfer, true)

	for _, view := range []string{"people", "approvals"} {
		show(ui.To(ui.PagePeople).Set("view", view))
		uitest.Lacks(t, d.Page(), core.AlwaysOnName)
		expect.Len(t, uitest.All[*xwidget.Tabs](d.Page())[0].Options, 4)
	}
	expect.Contains(t, firstStepsOf(t, source), string(today.StepInvite))

	dir := t.TempDir()
	join := func(content []byte) (*sqlite.Store, error) {
		expect.NoError(t, os.WriteFile(d.Pick, content, 0o600))
		i, err := replication.ReadInvitation(d.Pick)
		expect.NoError(t, err)
		return replication.Join(t.Context(), dir, i, sqlite.Options{Now: d.Now})
	}
	_, err = join(note[:len(note)-101])
	expect.Contains(t, core.Sentence(err), "The invitation file is damaged or incomplete")
	server, err := join(note)
	expect.NoError(t, err)
	defer server.Close()
	me, err := server.Me(t.Context())
	expect.NoError(t, err)
	expect.Equal(t, me.System+", "+me.Name, "Surrey, Always-on computer")

	back := filepath.Join(t.TempDir(), "joined.settle")
	_, err = replication.Export(t.Context(), server, back, replication.Exporting{})
	expect.NoError(t, err)
	_, err = replication.Import(t.Context(), source.Store, back, replication.Importing{})
	expect.NoError(t, err)
	show(ui.AlwaysOnComputer())
	uitest.Wants(t, d.Page(), "Use for calendars and emails")
}

func TestANewArrivalCanHaveATaxiAndAFirstWorkingDay(t *testing.T) {
	d, source := alone(t)
	d.Put(arrival.New(d, source, ui.To(ui.PageArrival)))
	control := func(label string) xwidget.Input { return controlOf(d, label) }
	lands := core.DateOf(d.Now()) + 20
	control("Given name").(*xwidget.TextField).SetText("Ada")
	control("Staff group").(*xwidget.Select).SetValue(d.Reference().StaffGroupsByLabel()[0].Code)
	control("Workplace").(*xwidget.Select).SetValue("RA201")
	control("Airport").(*xwidget.Select).SetValue("LHR")
	control("Landing date").(*xwidget.DateField).SetValue(lands.Time())
	control("First working day").(*xwidget.DateField).SetValue((lands - 1).Time())
	control("Airport pickup").(*xwidget.CheckGroup).SetValues("taxi")
	uitest.Press(t, d, "Add arrival")
	uitest.Wants(t, d.Page(), "on or after the landing date", "Enter the taxi firm")
	expect.Len(t, d.Done, 0)

	control("First working day").(*xwidget.DateField).SetValue((lands + 3).Time())
	control("Taxi firm").(*xwidget.TextField).SetText("Invented Cars")
	control("Taxi phone").(*xwidget.TextField).SetText("01632 960160")
	uitest.Press(t, d, "Add arrival")
	d.Put(arrival.New(d, source, d.Routes[0]))
	uitest.Wants(t, uitest.Unfold(d.Page()), (lands + 3).Long())
	uitest.Lacks(t, d.Page(), "No pickup")
}

func controlOf(d *uitest.Desk, label string) xwidget.Input {
	return uitest.Find(uitest.Unfold(d.Page()), func(f *xwidget.Field) bool { return strings.HasPrefix(f.Label, label) }).Control
}
