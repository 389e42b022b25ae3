package settings_test

import (
	"context"
	"path/filepath"
	"testing"

	"settle.example/settle/app/screen/settings"
	"settle.example/settle/app/ui"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/computer"
	"settle.example/settle/marketplace/sqlite/storetest"
)

type machine struct {
	settings.RecoveryFile // package app tests these on a real store

	plan    computer.BackupPlan
	backups []string
	damaged []string
	left    string
	kept    settings.KeyKept
	set     []string
	renewed int
	err     error

	startsAtLogOn, hasTray bool
}

func (m *machine) Folder() string  { return "/home/mo/.local/share/settle" }
func (m *machine) Version() string { return "0.1.0" }

func (m *machine) State() (settings.State, error) {
	return settings.State{Size: 12 << 20, Recovery: m.Recovery(), Key: m.kept}, nil
}

func (m *machine) Recovery() computer.RecoveryFile { return computer.RecoveryFile{Path: m.left} }

func (m *machine) SetPassphrase(_ context.Context, passphrase string) error {
	m.set = append(m.set, passphrase)
	return m.err
}

func (m *machine) Renew(context.Context) error {
	m.renewed++
	return m.err
}

func (m *machine) Backup(_ context.Context, file string, _ func(done, total int)) error {
	m.backups = append(m.backups, file)
	return nil
}

func (m *machine) Check(context.Context, func(done, total int)) (int, []string, error) {
	return 4217, m.damaged, nil
}

// show opens the page on someone's computer.
func show(s *smallscheme.Scheme, on *storetest.Computer, m *machine) *uitest.Desk {
	s.T.Helper()
	desk := s.Desk(on)
	desk.Put(settings.New(desk, on.Store, m, ui.To(ui.PageSettings)))
	return desk
}

// showMachine opens the page for the founder of a new scheme.
func showMachine(t *testing.T, m *machine) *uitest.Desk {
	t.Helper()
	s := smallscheme.New(t)
	return show(s, s.Founder, m)
}

func TestTheCheckSaysThatAllIsWellOrWhatIsDamaged(t *testing.T) {
	s, m := smallscheme.New(t), &machine{left: "/home/mo/.local/share/settle/recovery.txt"}
	uitest.Wants(t, show(s, s.Founder, m).Page(), "All changes have been applied.")
	s.RejectChanges("Ann Lee")
	desk := show(s, s.Founder, m)
	uitest.Picture(t, desk, "settings")
	uitest.Wants(t, desk.Page(), "Not all changes have been applied. 3 changes are recorded as rejected.")
	uitest.Press(t, desk, "Check now")
	uitest.Wants(t, desk.Page(), "No problems found. Changes checked: 4217.")
	m.damaged = []string{"An entry of 3 October 2026 was changed after it was signed."}
	uitest.Press(t, desk, "Check now")
	uitest.Wants(t, desk.Page(), m.damaged[0])
}

func TestABackupGoesWhereThePersonChose(t *testing.T) {
	m := &machine{}
	desk := showMachine(t, m)
	desk.Pick = filepath.Join(t.TempDir(), "b.db")
	uitest.Press(t, desk, "Back up now")
	if len(m.backups) != 1 || m.backups[0] != desk.Pick || len(desk.Toasts) != 1 {
		t.Fatalf("backups %v, toasts %v", m.backups, desk.Toasts)
	}
}

func TestTheThemeIsKept(t *testing.T) {
	desk := showMachine(t, &machine{})
	group := uitest.Find(desk.Window().Content(), func(*xwidget.RadioGroup) bool { return true })
	group.OnChanged(xwidget.Option{Value: "dark"})
	if desk.Prefs[ui.SettingTheme] != "dark" {
		t.Fatalf("kept %q", desk.Prefs[ui.SettingTheme])
	}
}
