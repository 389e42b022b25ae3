package firstrun_test

import (
	"testing"

	"settle.example/settle/app/screen/firstrun"
	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

func TestAnEmptyFormSaysWhatIsMissingAndFoundsNothing(t *testing.T) {
	b := &backend{}
	w := start(t, b)
	press(t, w, "Set up a new system")
	uitest.Keep(t, w, "found")
	press(t, w, "Set up the system")
	uitest.Keep(t, w, "found-errors")
	if len(b.founded) != 0 {
		t.Fatal("an empty form founded a system")
	}
	name := uitest.Find(w.Content(), func(f *xwidget.Field) bool { return f.Label == "Your name" })
	if name.Error != "Enter your name" {
		t.Fatalf("of the missing name it says %q", name.Error)
	}
}

func TestAFullFormFounds(t *testing.T) {
	b := &backend{}
	w := start(t, b)
	press(t, w, "Set up a new system")
	fields := map[string]string{"What do you want to call the system?": "Surrey", "Your name": "Siân Rees"}
	for label, value := range fields {
		f := uitest.Find(w.Content(), func(f *xwidget.Field) bool { return f.Label == label })
		f.Control.(*xwidget.TextField).SetText(value)
	}
	org := uitest.All[*xwidget.Lookup](w.Content())[0]
	org.SetChosen(org.Suggest("royal surrey")[0])
	org.OnChosen(org.Chosen)
	press(t, w, "Set up the system")
	want := firstrun.Founding{System: "Surrey", Person: "Siân Rees", Org: "RA2", Board: "S9B9J", Roles: core.RoleLead}
	want.RequireApproval = true
	expect.Len(t, b.founded, 1)
	expect.Equal(t, b.founded[0], want)
	expect.Equal(t, b.opened, 1)
}
