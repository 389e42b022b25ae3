package people_test

import (
	"testing"
	"time"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
)

func TestOrganisationsStandWithThoseThatFollowedThem(t *testing.T) {
	s := smallscheme.New(t)
	addFutureUniversity(s)
	s.Do(s.Founder, members.RecordOrganisation{Code: "RTP", Name: sussexTrust, Type: core.OrgTrust, ValidTo: core.NewDate(2027, time.March, 31)})
	d := open(s, s.Founder, tabNamed("organisations"))
	uitest.Wants(t, d.Page(), "6 organisations in this system", "Closed on 31 March 2026", "Replaced by NHS Surrey and Sussex Integrated Care Board",
		"Open since 1 April 2026", "Closes on 31 March 2027", "Opens on 1 March 2027", "Integrated care board", "University")
	uitest.Lacks(t, d.Page(), "All roles")
	search(t, d, "zzz")
	uitest.Wants(t, d.Page(), "No organisations found")
	uitest.Press(t, d, "Show all organisations")
	uitest.Wants(t, d.Page(), "University of Surrey")
}

func TestAnOrganisationIsAmended(t *testing.T) {
	s, closes := smallscheme.New(t), core.NewDate(2027, time.March, 31)
	s.Do(s.Founder, members.RecordOrganisation{Code: "RTP", Name: sussexTrust, Type: core.OrgTrust, ValidTo: closes})
	d := open(s, s.Founder, tabNamed("organisations"))
	activate(t, d, sussexTrust)
	expect.Equal(t, at[*xwidget.TextField](t, d, "ODS code").Disabled(), true)
	at[*xwidget.DateField](t, d, "Opening date").SetText("31 2 2026")
	submit(d)
	uitest.Wants(t, d.LastDialog().Content, "Enter a real date.")
	at[*xwidget.DateField](t, d, "Opening date").SetText("")
	at[*xwidget.TextField](t, d, "Replaced by").SetText("s9b9j, ra2")
	submit(d)
	saved := organisation(s, sussexTrust)
	expect.Equal(t, []any{saved.Code, saved.Type, saved.ValidFrom, saved.ValidTo}, []any{"RTP", core.OrgTrust, core.Date(0), closes})
	expect.Equal(t, saved.Successors, []string{"S9B9J", "RA2"})
}
