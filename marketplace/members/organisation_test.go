package members_test

import (
	"testing"
	"time"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
)

func TestOrgOn(t *testing.T) {
	w := markettest.NewWorld(t)
	before, after := core.NewDate(2026, time.March, 31), core.NewDate(2026, time.April, 1)
	w.Founder.Do(members.RecordOrganisation{Code: "LOOP1", Name: "One", ValidTo: before, Successors: []string{"LOOP2"}})
	w.Founder.Do(members.RecordOrganisation{Code: "LOOP2", Name: "Two", ValidTo: before, Successors: []string{"LOOP1"}})
	w.Founder.Do(members.RecordOrganisation{Code: "CLOSED", Name: "Closed", ValidTo: before})
	cases := []struct {
		name, code string
		on         core.Date
		want       string
	}{
		{"on its last day", "QXU", before, "QXU"},
		{"succeeded", "QXU", after, "S9B9J"},
		{"still there", "RA2", after, "RA2"},
		{"closed without a successor", "CLOSED", after, "CLOSED"},
		{"not recorded", "XXX", after, "XXX"},
	}
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			if got := w.System().OrgOn(c.code, c.on); got != c.want {
				t.Errorf("%s on %s is %s, want %s", c.code, c.on, got, c.want)
			}
		})
	}
	if got := w.System().OrgOn("LOOP1", after); got != "LOOP1" && got != "LOOP2" {
		t.Errorf("a circle of successors ends at %s", got)
	}
}

func TestOrganisationIsAmended(t *testing.T) {
	w := markettest.NewWorld(t)
	w.Founder.Do(members.RecordOrganisation{Code: " ryd ", Name: "Ambulances"})
	last := core.NewDate(2027, time.March, 31)
	w.Founder.Do(members.RecordOrganisation{Code: "RYD", Name: "Ambulances", ValidTo: last, Successors: []string{"RA2"}})
	if got := w.System().OrgOn("RYD", last+1); got != "RA2" {
		t.Errorf("after the merger RYD is %s", got)
	}
	_, err := w.Founder.Try(members.RecordOrganisation{Code: "RYD", Name: "Ambulances", Successors: []string{"RYD"}})
	if want := "RYD is this organisation's own code. Enter the code of the organisation that replaced it."; err == nil || err.Error() != want {
		t.Errorf("it says %v", err)
	}
	w.CheckRefold(1, 4)
}
