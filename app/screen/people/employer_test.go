package people_test

import (
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
)

func TestAnEmployerIsAdded(t *testing.T) {
	s := smallscheme.New(t)
	d := open(s, s.Founder, tabNamed("organisations"))
	uitest.Press(t, d, "Add an employer")
	at[*xwidget.Select](t, d, "Type of employer").SetValue("hospice")
	at[*xwidget.TextField](t, d, "Name").SetText("Oakwell Hospice")
	at[*xwidget.TextField](t, d, "Postcode (optional)").SetText("LS6")
	submit(d)
	uitest.Wants(t, d.LastDialog().Content, "Enter a full postcode")
	at[*xwidget.TextField](t, d, "Postcode (optional)").SetText("ls61aa")
	submit(d)
	added := organisation(s, "Oakwell Hospice")
	expect.Equal(t, added.Type, core.OrgHospice)
	expect.Equal(t, workplace(s, "Oakwell Hospice")[1:], []string{added.Code, "LS6 1AA"})
}
