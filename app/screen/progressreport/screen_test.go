package progressreport_test

import (
	"os"
	"path/filepath"
	"testing"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/screen/progressreport"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/sqlite"
)

// openPage founds a system, and returns a function that shows one view of the page.
func openPage(t *testing.T) (*uitest.Desk, func(view string)) {
	d := uitest.New(t)
	founding := markettest.Founding(core.DateOf(d.Time))
	store, err := sqlite.Found(t.Context(), t.TempDir(), sqlite.Founding{
		System: "Trial", Person: "Ada Price", Org: "RA2", Orgs: founding.Orgs, Cap: founding.Cap,
		Roles: core.RoleCoordinator | core.RoleRegistrar,
	}, sqlite.Options{Now: d.Now})
	expect.NoError(t, err)
	t.Cleanup(func() { expect.NoError(t, store.Close()) })
	d.Person, err = store.Me(t.Context())
	expect.NoError(t, err)
	var screen ui.Screen
	d.Do = func(c command.Command) (command.Receipt, error) {
		defer screen.(ui.Reloader).Reload(core.Change{})
		return store.Do(t.Context(), c)
	}
	return d, func(view string) {
		screen = progressreport.New(d, store, ui.To(ui.PageProgress).Set("view", view))
		d.Put(screen)
	}
}

func lastDialog(d *uitest.Desk) fyne.CanvasObject { return d.Dialogs[len(d.Dialogs)-1].Content }

func typeInto(d *uitest.Desk, texts ...string) {
	for i, text := range texts {
		uitest.All[*xwidget.TextField](lastDialog(d))[i].SetText(text)
	}
}

func submit(d *uitest.Desk) (closed bool) {
	last := len(d.Dialogs) - 1
	return d.Dialogs[last].Verbs[1].Do() || d.Dialogs[last].Closed
}

func TestFromARedAnswerToTheBoardPaper(t *testing.T) {
	d, show := openPage(t)
	show("assessment")
	uitest.Press(t, d, "Enter answers")
	typeInto(d, "We hold no exit interviews.")
	expect.Equal(t, submit(d), false, "evidence without an answer")
	uitest.All[*xwidget.Select](lastDialog(d))[0].SetValue("red")
	expect.Equal(t, submit(d), true)
	uitest.Press(t, d, "Make a pledge")
	expect.Equal(t, submit(d), true)

	d.Time = d.Time.AddDate(0, 4, 0)
	show("plan")
	uitest.Wants(t, d.Page(), "Overdue", "Ada Price")
	uitest.Press(t, d, "Mark as done")
	uitest.Lacks(t, d.Page(), "Overdue")

	d.Pick = filepath.Join(t.TempDir(), "paper.html")
	uitest.Press(t, d, "Create board paper")
	uitest.All[*xwidget.RadioGroup](d.Dialogs[len(d.Dialogs)-1].Content)[0].SetValue("html")
	submit(d)
	paper, err := os.ReadFile(d.Pick)
	expect.NoError(t, err)
	for _, want := range []string{"rates itself red for knowing why staff leave", "Do you know why your international staff stay or leave?", `"rated red">Red`} {
		expect.Contains(t, string(paper), want)
	}
}

func TestTypedAndImportedFiguresMakeATrendWithoutStars(t *testing.T) {
	d, show := openPage(t)
	show("figures")
	uitest.Press(t, d, "Add a year")
	typeInto(d, "2021/22", "201", "many")
	expect.Equal(t, submit(d), false)
	typeInto(d, "2021/22", "201", "29")
	expect.Equal(t, submit(d), true)

	d.Pick = filepath.Join(t.TempDir(), "figures.csv")
	expect.NoError(t, os.WriteFile(d.Pick, []byte("Year,Group,Headcount,Leavers\n2023,all,200,3\n2024,all,200,21\n"), 0o600))
	uitest.Press(t, d, "Import figures")
	expect.Len(t, d.Done, 1, "nothing is saved before it is confirmed")
	uitest.All[*xwidget.Button](d.Sheets[0].Content)[0].Tapped(nil)
	chart := uitest.All[*xwidget.LineChart](d.Page())[0]
	expect.Equal(t, chart.Labels, []string{"2022", "2024"})
	expect.Equal(t, chart.Series[0].Values, []float64{15, 10})
}

func TestEditingAYearKeepsEveryGroupsSurveyResults(t *testing.T) {
	d, show := openPage(t)
	show("figures")
	d.Pick = filepath.Join(t.TempDir(), "figures.csv")
	expect.NoError(t, os.WriteFile(d.Pick, []byte("Year,Group,Speak up %,Source\n2024,uk,63,Ours\n2024,overseas,48,Ours\n"), 0o600))
	uitest.Press(t, d, "Import figures")
	uitest.All[*xwidget.Button](d.Sheets[0].Content)[0].Tapped(nil)
	uitest.Press(t, d, "Edit figures")
	uitest.Find(lastDialog(d), func(f *xwidget.Field) bool { return f.Key == "all_speak_up" }).Control.(*xwidget.TextField).SetText("60")
	expect.Equal(t, submit(d), true)
	uitest.Wants(t, d.Page(), "60% (all staff), 63% (trained in the UK) and 48% (trained overseas)")
}
