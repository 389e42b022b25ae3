package steps_test

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"settle.example/settle/app/screen/steps"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
)

// open shows the page to the founder.
func open(t *testing.T) (*smallscheme.Scheme, *uitest.Desk, ui.Screen) {
	t.Helper()
	s := smallscheme.New(t)
	d := s.Desk(s.Founder)
	screen := steps.New(d, s.Founder.Store, ui.To(ui.PageSteps))
	d.Put(screen)
	return s, d, screen
}

func saved(s *smallscheme.Scheme) arrivals.Steps {
	s.T.Helper()
	got, err := s.Founder.Steps(s.T.Context(), s.Founder.Org)
	expect.NoError(s.T, err)
	return got
}

func TestSavingKeepsWhatAColleagueChangedMeanwhile(t *testing.T) {
	s, d, screen := open(t)
	before := saved(s).Template
	uitest.Press(t, d, "Add a step")
	form := d.LastDialog()
	expect.Equal(t, form.Verbs[1].Do(), false, "without a title")
	uitest.All[*xwidget.TextField](form.Content)[0].SetText("Order a uniform")
	expect.Equal(t, form.Verbs[1].Do(), true)

	theirs := slices.Clone(before)
	theirs[theirs.Index("bank")].Days = 3
	s.Do(s.Join("Siân Rees", "RA2", core.RoleLead), arrivals.SetJourney{Org: "RA2", From: s.Today() + 1, Steps: theirs})
	screen.(ui.Reloader).Reload(core.Change{Kinds: []core.AggregateKind{core.AggregateStatement}})
	uitest.Press(t, d, "Save steps")
	expect.Equal(t, saved(s).From, s.Today()+1)
	expect.Equal(t, before.ChangesTo(saved(s).Template),
		[]string{"Moved: Open a bank account, now due 3 days after landing", "Added: Order a uniform, due by landing"})
}

func TestAnImportIsShownBeforeItIsSaved(t *testing.T) {
	_, d, screen := open(t)
	d.Pick = filepath.Join(t.TempDir(), "steps.csv")
	expect.NoError(t, os.WriteFile(d.Pick, []byte("key,due_day\nbank,2\n"), 0o600))
	uitest.Press(t, d, "Import")
	uitest.Wants(t, d.Page(), "now due 2 days after landing", "Removed: Catch up after 1 week")
	expect.Len(t, d.Done, 0)
	expect.Contains(t, screen.(ui.Leaver).Leave(), "not saved")
	uitest.Press(t, d, "Discard changes")
	expect.Equal(t, screen.(ui.Leaver).Leave(), "")
}

func TestACoordinatorChangesTheListWithOneChoice(t *testing.T) {
	s, d, _ := open(t)
	expect.Len(t, d.Done, 0)
	expect.Equal(t, saved(s).Base.IsShort(), false)
	list := uitest.Find(d.Page(), func(s *xwidget.Select) bool { return s.Value() == "false" })
	list.OnChanged(xwidget.Option{Value: "true"})
	expect.Equal(t, saved(s).Base.IsShort(), true)
}
