package settings_test

import (
	"os"
	"path/filepath"
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/core"
)

func TestAHostCanCopyAndEraseHerOwnDetails(t *testing.T) {
	s := smallscheme.New(t)
	host := s.Join("Hana Host", "RA2", core.RoleHost)
	s.Do(host, amend.SetContact{Email: new("hana@example.org")})
	desk := show(s, host, &machine{})
	uitest.Lacks(t, desk.Page(), "Export all records")
	desk.Pick = filepath.Join(t.TempDir(), "copy.html")
	uitest.Press(t, desk, "Save a copy of my data")
	expect.Equal(t, desk.Offered, []string{"Your data in Settle.html"})
	saved, err := os.ReadFile(desk.Pick)
	expect.NoError(t, err)
	expect.Contains(t, string(saved), "hana@example.org")

	uitest.Press(t, desk, "Erase personal details")
	uitest.Answer(t, desk, "Erase my details")
	expect.Len(t, desk.Failed, 0)
	contact, err := s.Founder.Contact(t.Context(), host.Person)
	expect.NoError(t, err)
	expect.Equal(t, contact.Email, "")
	me, err := host.Me(t.Context())
	expect.NoError(t, err)
	expect.Equal(t, me.Name, "")
}
