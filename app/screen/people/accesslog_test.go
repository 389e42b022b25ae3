package people_test

import (
	"os"
	"path/filepath"
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

func TestAccessLog(t *testing.T) {
	s := smallscheme.New(t)
	add(s, "Hana Holt", "RA2", core.RoleHost)
	d := open(s, s.Founder, tabNamed("log"))
	uitest.Wants(t, d.Page(), "2 events", "Hana Holt", "Set up the system")
	kind := uitest.Find(d.Page(), func(s *xwidget.Select) bool { return s.Placeholder == "All types" })
	kind.SetValue("invitation")
	kind.OnChanged(xwidget.Option{})
	uitest.Lacks(t, d.Page(), "Set up the system")

	d.Pick = filepath.Join(t.TempDir(), "log.csv")
	uitest.Press(t, d, "Export")
	uitest.Answer(t, d, "Save as CSV")
	file, err := os.ReadFile(d.Pick)
	expect.NoError(t, err)
	expect.Contains(t, string(file), "Hana Holt")
	expect.Lacks(t, string(file), "Set up the system")
	expect.Len(t, d.Exports, 1)

	lead := s.Join("Lena Lead", "RA2", core.RoleLead)
	uitest.Lacks(t, open(s, lead, tabNamed("log")).Page(), "Access log", "Set up the system")
}
