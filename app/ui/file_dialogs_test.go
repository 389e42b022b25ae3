package ui_test

import (
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/computer"
)

// wholeTexts returns a dialog's texts before they are wrapped, since a temporary folder's path can have any length.
func (b *bench) wholeTexts() (all string) {
	for _, text := range uitest.All[*xwidget.Text](b.top()) {
		all += text.Content + "\n"
	}
	return all
}

func filesBench(t *testing.T) (*bench, string) {
	t.Helper()
	folder := t.TempDir()
	t.Setenv("HOME", t.TempDir())
	b := newBench(t, everything, ui.InlineWork())
	b.SetSetting(ui.SettingFolder, folder)
	return b, folder
}

func TestSaveIgnoresASecondPress(t *testing.T) {
	t.Setenv("HOME", t.TempDir())
	results := make(chan func(), 100)
	work := ui.NewWork(t.Context(), func(f func()) { results <- f })
	b, saves := newBench(t, everything, work), 0
	b.SetSetting(ui.SettingFolder, t.TempDir())
	b.Save("Save the nights", "nights.csv", func(string) { saves++ })
	b.press(fyne.KeyReturn)
	b.press(fyne.KeyReturn)
	for work.Busy() {
		select {
		case deliver := <-results:
			deliver()
		default:
			runtime.Gosched()
		}
	}
	expect.Equal(t, saves, 1)
}

func TestSaveAsksForAName(t *testing.T) {
	tests := []struct {
		name, typed, problem, want string
	}{
		{"the name offered", "", "", "nights.csv"},
		{"another", "november", "", "november.csv"},
		{"another with its suffix", "november.CSV", "", "november.CSV"},
		{"another suffix", "november.txt", "", "november.txt.csv"},
		{"spaces around", "  november  ", "", "november.csv"},
		{"only spaces", "   ", "Enter a file name.", ""},
		{"only the suffix", ".csv", "Enter a file name.", ""},
		{"another folder", "../november", `The name cannot include these characters: / \ : * ? " < > |`, ""},
		{"a device of Windows", `c:\november`, `The name cannot include these characters: / \ : * ? " < > |`, ""},
		{"hidden", ".november", "The name cannot start or end with a full stop.", ""},
	}
	for _, tc := range tests {
		t.Run(tc.name, func(t *testing.T) {
			b, folder := filesBench(t)
			got := ""
			b.Save("Save the nights", "nights.csv", func(path string) { got = path })
			expect.Contains(t, b.wholeTexts(), folder)
			if tc.typed != "" {
				uitest.All[*xwidget.TextField](b.top())[0].SetText(tc.typed)
			}
			b.press(fyne.KeyReturn)
			if tc.problem != "" {
				expect.Contains(t, b.over(), tc.problem)
				if got != "" {
					t.Errorf("chose %q", got)
				}
				return
			}
			if got != filepath.Join(folder, tc.want) || b.top() != nil {
				t.Errorf("chose %q, want %q; says %q", got, tc.want, b.over())
			}
			if left, err := os.ReadDir(folder); err != nil || len(left) != 0 {
				t.Errorf("the dialog itself wrote %v, %v", left, err)
			}
		})
	}
}

func TestSaveAsksBeforeItReplaces(t *testing.T) {
	b, folder := filesBench(t)
	if err := os.WriteFile(filepath.Join(folder, "nights.csv"), []byte("old"), 0o600); err != nil {
		t.Fatal(err)
	}
	got := ""
	b.Save("Save the nights", "nights.csv", func(path string) { got = path })
	b.click("Save")
	expect.Contains(t, b.over(), "nights.csv already exists.")
	b.click("Keep existing file")
	if got != "" {
		t.Fatal("it was chosen all the same")
	}
	expect.Contains(t, b.over(), "Save the nights")
	b.click("Save")
	b.click("Replace file")
	if got == "" || b.top() != nil {
		t.Errorf("chose %q; still open: %v", got, b.top() != nil)
	}
	if old, err := os.ReadFile(filepath.Join(folder, "nights.csv")); err != nil || string(old) != "old" {
		t.Errorf("the dialog itself wrote: %q, %v", old, err)
	}
}

func TestSaveSaysWhatIsInTheWay(t *testing.T) {
	b, folder := filesBench(t)
	if err := os.Mkdir(filepath.Join(folder, "nights.csv"), 0o700); err != nil {
		t.Fatal(err)
	}
	b.Save("Save the nights", "nights.csv", func(string) { t.Error("chosen") })
	b.click("Save")
	expect.Contains(t, b.over(), "A folder with this name already exists.")
	if err := os.RemoveAll(folder); err != nil {
		t.Fatal(err)
	}
	b.click("Save")
	expect.Contains(t, b.over(), "This folder no longer exists.")
	b.click("Cancel")
	if b.top() != nil {
		t.Error("still open")
	}
}

func TestOpenChoosesAFile(t *testing.T) {
	b, folder := filesBench(t)
	inner := filepath.Join(folder, "cohort")
	if err := os.Mkdir(inner, 0o700); err != nil {
		t.Fatal(err)
	}
	for _, path := range []string{"arrivals.csv", "Beds.XLSX", "notes.txt", ".hidden.csv", filepath.Join("cohort", "december.csv")} {
		if err := os.WriteFile(filepath.Join(folder, path), []byte("a,b"), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	up := "Go up to " + filepath.Base(filepath.Dir(folder))
	got := ""
	b.Open("Choose the arrivals", []string{"csv", ".xlsx"}, func(path string) { got = path })
	expect.Contains(t, b.over(), "Choose the arrivals")
	b.rows(up, "cohort", "arrivals.csv", "Beds.XLSX")
	b.row(1)
	b.rows("Go up to "+filepath.Base(folder), "december.csv")
	b.row(0)
	b.rows(up, "cohort", "arrivals.csv", "Beds.XLSX")
	b.typeIn("beds")
	b.rows("Beds.XLSX")
	b.typeIn("zzz")
	expect.Contains(t, b.over(), "No files or folders match “bedszzz”.")
	for range 3 {
		b.press(fyne.KeyBackspace)
	}
	b.press(fyne.KeyReturn)
	if got != filepath.Join(folder, "Beds.XLSX") || b.top() != nil {
		t.Errorf("chose %q; still open: %v", got, b.top() != nil)
	}
	if b.Setting(ui.SettingFolder) != folder {
		t.Errorf("the folder is kept as %q", b.Setting(ui.SettingFolder))
	}
}

// TestAPathThatIsPastedIsGoneTo types where a folder and a file are.
func TestAPathThatIsPastedIsGoneTo(t *testing.T) {
	b, folder := filesBench(t)
	stick := filepath.Join(folder, "stick")
	bundle := filepath.Join(stick, "settle.bundle")
	if err := os.Mkdir(stick, 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(bundle, []byte("x"), 0o600); err != nil {
		t.Fatal(err)
	}
	enter := func(path string) {
		uitest.All[*xwidget.TextField](b.top())[0].SetText(path)
		b.press(fyne.KeyReturn)
	}
	got := ""
	b.Open("Read a bundle", []string{".bundle"}, func(path string) { got = path })
	enter(`"` + stick + `"`)
	b.rows("Go up to "+filepath.Base(folder), "settle.bundle")
	enter(filepath.Join(folder, "gone"))
	expect.Contains(t, b.wholeTexts(), "Settle cannot open this folder: "+filepath.Join(folder, "gone"))
	enter(bundle)
	if got != bundle || b.top() != nil || b.Setting(ui.SettingFolder) != stick {
		t.Errorf("chose %q in %q; still open: %v", got, b.Setting(ui.SettingFolder), b.top() != nil)
	}
}

// rows fails the test unless the chooser shows these.
func (b *bench) rows(want ...string) {
	b.t.Helper()
	grid := uitest.All[*xwidget.Grid](b.top())[0]
	var got []string
	for i := range grid.Len() {
		cells := grid.Cells(i)
		got = append(got, cells[0].Text)
	}
	if !slices.Equal(got, want) {
		b.t.Errorf("shows %q, want %q", got, want)
	}
}

// row activates a row of the chooser.
func (b *bench) row(i int) {
	uitest.All[*xwidget.Grid](b.top())[0].OnActivated(i)
}

func TestAFileIsChosenBeforeThereIsAShell(t *testing.T) {
	b, folder := filesBench(t)
	t.Setenv("HOME", folder)
	if err := os.WriteFile(filepath.Join(folder, "settle.backup"), []byte("x"), 0o600); err != nil {
		t.Fatal(err)
	}
	work := ui.InlineWork()
	defer work.Close()
	got := ""
	ui.ChooseFile(b.w, work, "Choose a backup", []string{"backup"}, func(path string) { got = path })
	expect.Contains(t, b.over(), "Choose a backup")
	b.press(fyne.KeyReturn)
	if got != filepath.Join(folder, "settle.backup") {
		t.Errorf("chose %q", got)
	}
}

func TestTheChooserSorts(t *testing.T) {
	b, folder := filesBench(t)
	day := time.Date(2026, 11, 1, 0, 0, 0, 0, time.UTC)
	for i, name := range []string{"small.csv", "middle.csv", "large.csv"} {
		path := filepath.Join(folder, name)
		if err := os.WriteFile(path, make([]byte, 900*(i+1)), 0o600); err != nil {
			t.Fatal(err)
		}
		if err := os.Chtimes(path, day, day.AddDate(0, 0, -i)); err != nil {
			t.Fatal(err)
		}
	}
	up := "Go up to " + filepath.Base(filepath.Dir(folder))
	b.Open("Choose", nil, nil)
	grid := uitest.All[*xwidget.Grid](b.top())[0]
	for _, tc := range []struct {
		column     string
		descending bool
		want       []string
	}{
		{"name", false, []string{up, "large.csv", "middle.csv", "small.csv"}},
		{"name", true, []string{up, "small.csv", "middle.csv", "large.csv"}},
		{"changed", false, []string{up, "large.csv", "middle.csv", "small.csv"}},
		{"size", false, []string{up, "small.csv", "middle.csv", "large.csv"}},
	} {
		grid.Sort, grid.SortDescending = tc.column, tc.descending
		grid.OnSort(tc.column, tc.descending)
		b.rows(tc.want...)
	}
	expect.Contains(t, b.over(), "1 November 2026")
	expect.Contains(t, b.over(), "900 bytes")
	expect.Contains(t, b.over(), "3 kB")
}

func TestAFolderThatCannotBeReadSaysSo(t *testing.T) {
	b, folder := filesBench(t)
	b.SetSetting(ui.SettingFolder, filepath.Join(folder, "gone"))
	b.Open("Choose the arrivals", nil, func(string) { t.Error("chosen") })
	expect.Contains(t, b.over(), "Settle cannot open this folder: ")
	b.row(-1)
	b.row(99)
	b.rows("Go up to " + filepath.Base(folder))
	b.row(0)
	b.w.Canvas().Unfocus()
	b.press(fyne.KeyEscape)
	if b.top() != nil {
		t.Error("Escape does not close it")
	}
}

func TestSaveGoesToAnotherFolder(t *testing.T) {
	b, folder := filesBench(t)
	inner := filepath.Join(folder, "exports")
	if err := os.Mkdir(inner, 0o700); err != nil {
		t.Fatal(err)
	}
	got := ""
	b.Save("Save the nights", "nights.csv", func(path string) { got = path })
	b.click("Choose another folder")
	expect.Contains(t, b.over(), "Choose a folder")
	spoken := func() (all string) {
		for n := range xwidget.Describe(b.w.Canvas()).All() {
			all += n.Name + ": " + n.Hint + "\n"
		}
		return all
	}
	b.w.Canvas().Focus(uitest.All[*xwidget.Grid](b.top())[0].FocusTarget())
	b.row(1)
	expect.Contains(t, spoken(), "List with 1 row")
	b.click("Use this folder")
	expect.Contains(t, spoken(), "Choose another folder: Folder. "+inner)
	b.click("Save")
	if got != filepath.Join(inner, "nights.csv") || b.top() != nil {
		t.Errorf("chose %q; still open: %v", got, b.top() != nil)
	}
}

func TestSavingInTheSharedFolderAsksFirst(t *testing.T) {
	for name, asks := range map[string]bool{"arrivals.csv": true, "packs": true, "changes.settle": false} {
		b, folder := filesBench(t)
		b.SetSetting(computer.SettingFolder, folder)
		saved := false
		b.Save("Save", name, func(string) { saved = true })
		b.press(fyne.KeyReturn)
		expect.Equal(t, saved, !asks, name)
		if asks {
			expect.Contains(t, b.wholeTexts(), "including any hosts")
		}
	}
}
