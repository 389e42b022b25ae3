package settings_test

import (
	"io"
	"os"
	"path/filepath"
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

func (m *machine) StartsAtLogOn() (on, hasTray bool) { return m.startsAtLogOn, m.hasTray }

func (m *machine) SetStartAtLogOn(on bool) error {
	if m.err == nil {
		m.startsAtLogOn = on
	}
	return m.err
}

func (m *machine) WriteLog(w io.Writer) error {
	_, err := io.WriteString(w, "the log")
	return err
}

func TestTheBoxShowsWhatReallyStartsAtLogOn(t *testing.T) {
	d := &machine{hasTray: true}
	desk := showMachine(t, d)
	box := uitest.All[*xwidget.CheckBox](desk.Page())[0]
	expect.Equal(t, box.Checked, false)
	box.Tapped(nil)
	expect.Equal(t, d.startsAtLogOn, true)
	uitest.Wants(t, desk.Page(), "keeps running after you close its window")

	d.err, d.hasTray = core.Errorf(core.Unavailable, "Not allowed."), false
	box.Tapped(nil)
	expect.Equal(t, box.Checked, true)
	uitest.Wants(t, desk.Page(), "cannot notify you")
}

func TestTheLogIsSavedWhereThePersonChose(t *testing.T) {
	desk := showMachine(t, &machine{})
	desk.Pick = filepath.Join(t.TempDir(), "log.txt")
	uitest.Press(t, desk, "Save the log")
	got, err := os.ReadFile(desk.Pick)
	expect.NoError(t, err)
	expect.Equal(t, string(got), "the log")
}
