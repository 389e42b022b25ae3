package rooms_test

import (
	"testing"

	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/rooms"
)

func TestFoundingIsChecked(t *testing.T) {
	cases := []struct {
		name string
		edit func(*rooms.SystemFounding)
		want string
	}{
		{"sound", func(*rooms.SystemFounding) {}, ""},
		{"no name", func(f *rooms.SystemFounding) { f.System = "" }, "Enter the name of the system."},
		{"nobody", func(f *rooms.SystemFounding) { f.Person = " " }, "Enter the name."},
		{"an unknown organisation", func(f *rooms.SystemFounding) { f.Org = "RDU" }, "There is no organisation with the code RDU in the list. Choose one of the 5 organisations listed."},
		{"no organisation", func(f *rooms.SystemFounding) { f.Org = "" }, `"" is not an organisation code. Enter the ODS code in capital letters and numbers, like RA2.`},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			f := markettest.Founding(20000)
			c.edit(&f)
			got := ""
			if err := f.Check(); err != nil {
				got = err.Error()
			}
			if got != c.want {
				t.Errorf("it says %q", got)
			}
		})
	}
}
