package people_test

import (
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/marketplace/core"
)

func TestAddingANamesakeOffersAnotherComputerInstead(t *testing.T) {
	s := smallscheme.New(t)
	s.Join("Farah Khan", "RTP", core.RoleHost)
	d := open(s, s.Founder, tabNamed("people"))
	uitest.Press(t, d, "Add a person")
	at[*xwidget.TextField](t, d, "Name").SetText("Farah Khan")
	submit(d)
	uitest.Wants(t, d.LastDialog().Content, "already a member")
	press(t, d.LastDialog().Content, "Add a computer")
	uitest.Wants(t, d.LastDialog().Content, "This invitation is for", "Farah Khan", "Check that it is really them")
}
