package people_test

import (
	"testing"

	"settle.example/settle/app/ui/uitest"
	"settle.example/settle/app/ui/uitest/smallscheme"
	"settle.example/settle/app/xwidget"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
)

func TestALeadsWorkIsHandedOverFromTheirSheet(t *testing.T) {
	s := smallscheme.New(t)
	bob, sue := add(s, "Bob Okafor", "RA2", core.RoleLead), add(s, "Sue Marsh", "RA2", core.RoleLead)
	guest := s.Guest("Anju", 30)
	s.Do(s.Founder, arrivals.NameTeam{Arrival: guest, Person: bob})
	d := open(s, s.Founder, tabNamed("people"))

	press(t, sheetNamed(t, d, "Bob Okafor"), "This person has left")
	submit(d)
	uitest.Wants(t, d.LastDialog().Content, "Choose who will take over from Bob Okafor")
	find[*xwidget.Select](t, d.LastDialog().Content).SetValue(sue.String())
	submit(d)
	uitest.Wants(t, d.LastDialog().Content, "Sue Marsh will be responsible for 1 arrival", "Settle has no phone number for Sue Marsh")
	submit(d)
	journey, err := s.Founder.Journey(t.Context(), guest)
	expect.NoError(t, err)
	expect.Equal(t, journey.Team[core.TeamLead].Person, sue)
}
