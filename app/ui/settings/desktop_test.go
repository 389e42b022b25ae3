package settings_test

import (
	"io"
	"os"
	"path/filepath"
	"testing"

	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/settings"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
)

type desktop struct {
	machine
	on, hasTray bool
}

func (d *desktop) StartsAtLogOn() (on, hasTray bool) { return d.on, d.hasTray }

func (d *desktop) SetStartAtLogOn(on bool) error {
	if d.err == nil {
		d.on = on
	}
	return d.err
}

func (d *desktop) WriteLog(w io.Writer) error {
	_, err := io.WriteString(w, "the log")
	return err
}

func showMachine(t *testing.T, m settings.Machine) *uitest.Desk {
	t.Helper()
	desk := uitest.New(t)
	desk.Put(settings.New(desk, data{}, m, ui.To(ui.PageSettings)))
	return desk
}

func TestTheBoxShowsWhatReallyStartsAtLogOn(t *testing.T) {
	d := &desktop{hasTray: true}
	desk := showMachine(t, d)
	box := uitest.All[*xwidget.CheckBox](desk.Page())[0]
	expect.Equal(t, box.Checked, false)
	box.Tapped(nil)
	expect.Equal(t, d.on, true)
	uitest.Wants(t, desk.Page(), "keeps running after you close its window")

	d.err, d.hasTray = marketplace.Errorf(marketplace.Unavailable, "Not allowed."), false
	box.Tapped(nil)
	expect.Equal(t, box.Checked, true)
	uitest.Wants(t, desk.Page(), "cannot notify you")
}

func TestTheLogIsSavedWhereThePersonChose(t *testing.T) {
	desk := showMachine(t, &desktop{})
	desk.Pick = filepath.Join(t.TempDir(), "log.txt")
	uitest.Press(t, desk, "Save the log")
	got, err := os.ReadFile(desk.Pick)
	expect.NoError(t, err)
	expect.Equal(t, string(got), "the log")
}
