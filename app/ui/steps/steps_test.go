package steps_test

import (
	"context"
	"os"
	"path/filepath"
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/steps"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
)

type fake struct{ template marketplace.Template }

func (f *fake) Steps(_ context.Context, org string) (marketplace.Steps, error) {
	return marketplace.Steps{Org: org, Template: f.template, Base: marketplace.BuiltinTemplate()}, nil
}

func (*fake) Organisations(context.Context) ([]marketplace.OrgRow, error) { return nil, nil }

func open(t *testing.T) (*uitest.Desk, *fake, ui.Screen) {
	d, f := uitest.New(t), &fake{marketplace.BuiltinTemplate()}
	s := steps.New(d, f, ui.To(ui.PageSteps))
	d.Put(s)
	return d, f, s
}

func TestSavingKeepsWhatAColleagueChangedMeanwhile(t *testing.T) {
	d, f, s := open(t)
	uitest.Press(t, d, "Add a step")
	form := d.Dialogs[0]
	expect.Equal(t, form.Verbs[1].Do(), false, "without a title")
	uitest.All[*xwidget.TextField](form.Content)[0].SetText("Order a uniform")
	expect.Equal(t, form.Verbs[1].Do(), true)

	f.template = marketplace.BuiltinTemplate()
	f.template[f.template.Index("bank")].Days = 3
	s.(ui.Reloader).Reload(marketplace.Change{})
	uitest.Press(t, d, "Save steps")
	saved := d.Done[0].(marketplace.SetJourney)
	expect.Equal(t, saved.From, marketplace.DateOf(d.Time)+1)
	expect.Equal(t, marketplace.BuiltinTemplate().ChangesTo(saved.Steps),
		[]string{"Moved: Open a bank account, now due 3 days after landing", "Added: Order a uniform, due by landing"})
}

func TestAnImportIsShownBeforeItIsSaved(t *testing.T) {
	d, _, s := open(t)
	d.Pick = filepath.Join(t.TempDir(), "steps.csv")
	expect.NoError(t, os.WriteFile(d.Pick, []byte("key,due_day\nbank,2\n"), 0o600))
	uitest.Press(t, d, "Import")
	uitest.Wants(t, d.Page(), "now due 2 days after landing", "Removed: Catch up after 1 week")
	expect.Len(t, d.Done, 0)
	expect.Contains(t, s.(ui.Leaver).Leave(), "not saved")
	uitest.Press(t, d, "Discard changes")
	expect.Equal(t, s.(ui.Leaver).Leave(), "")
}

func TestACoordinatorChangesTheListWithOneChoice(t *testing.T) {
	d := uitest.New(t)
	d.Person.Roles = marketplace.RoleCoordinator
	d.Put(steps.New(d, &fake{marketplace.BuiltinTemplate()}, ui.To(ui.PageSteps)))
	expect.Len(t, d.Done, 0)
	list := uitest.Find(d.Page(), func(s *xwidget.Select) bool { return s.Value() == "false" })
	list.OnChanged(xwidget.Option{Value: "true"})
	expect.Equal(t, d.Done, []marketplace.Command{marketplace.ChooseSteps{Short: true}})
}
