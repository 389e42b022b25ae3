package marketplace_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
)

func TestWhoMayMakeAStatement(t *testing.T) {
	w := markettest.NewWorld(t)
	lead, host := w.Join("Tom Price", "RXX", m.RoleLead), w.Join("Siân Rees", "RXX", m.RoleHost)
	w.Later()
	today := m.DateOf(w.Now())
	for name, c := range map[string]struct {
		by   *markettest.Device
		fact m.Fact
		want string
	}{
		"a lead for their trust":       {lead, &m.WordsSet{Org: "RXX", Topic: "shops", Language: "ml"}, ""},
		"a lead for another":           {lead, &m.WordsSet{Org: "RA2", Topic: "shops", Language: "ml"}, "not_allowed"},
		"a lead for the system":        {lead, &m.JourneySet{From: today + 1}, "not_allowed"},
		"a coordinator for the system": {w.Founder, &m.JourneySet{From: today + 1}, ""},
		"a host":                       {host, &m.JourneySet{Org: "RXX", From: today + 1}, "not_allowed"},
		"for who has landed":           {lead, &m.JourneySet{Org: "RXX", From: today}, "invalid"},
		"text as a topic":              {lead, &m.WordsSet{Org: "RXX", Topic: "Ring Jo", Language: "en"}, "invalid"},
	} {
		ref, why := m.Ref{Device: c.by.ID, Seq: 99}, ""
		e, verdicts := m.FoldStatement(w.System(), []*m.Entry{{Ref: ref, Subject: m.SubjectOf(ref), Clock: m.Clock(w.Now().UnixMilli()) << 16, Fact: c.fact}})
		if e == nil {
			why = verdicts[0].Why
		}
		expect.Equal(t, why, c.want, name)
	}
}

func TestTheFloorHoldsWhateverAnEntrySays(t *testing.T) {
	from := m.NewDate(2027, 3, 1)
	set := &m.JourneySet{Org: "RA2", From: from, Steps: []m.StepRule{
		{Key: "bank", Phase: "first week", Who: "arrival", From: "arrival", Days: 300, Off: true, Groups: []string{"doctor"}},
		{Key: "later", Phase: "of a newer Settle", Who: "lead", From: "arrival"},
	}}
	sys := markettest.NewWorld(t).System()
	changes := func(org string, lands m.Date) []string {
		return m.BuiltinTemplate().ChangesTo(m.StepsOf(sys, []m.Statement{{Entry: &m.Entry{Fact: set}}}, org, lands).Template)
	}
	expect.Equal(t, changes("RA2", from), []string{"Moved: Open a bank account, now due 12 days after landing"})
	expect.Len(t, changes("RA2", from-1), 0)
	expect.Len(t, changes("RXX", from), 0)
}
