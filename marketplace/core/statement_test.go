package core_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
)

func TestWhoMayMakeAStatement(t *testing.T) {
	w := markettest.NewWorld(t)
	lead, host := w.Join("Tom Price", "RXX", core.RoleLead), w.Join("Siân Rees", "RXX", core.RoleHost)
	w.Later()
	today := core.DateOf(w.Now())
	for name, c := range map[string]struct {
		by   *markettest.Device
		fact core.Fact
		want string
	}{
		"a lead for their trust":       {lead, &core.WordsSet{Org: "RXX", Topic: "shops", Language: "ml"}, ""},
		"a lead for another":           {lead, &core.WordsSet{Org: "RA2", Topic: "shops", Language: "ml"}, "not_allowed"},
		"a lead for the system":        {lead, &core.JourneySet{From: today + 1}, "not_allowed"},
		"a coordinator for the system": {w.Founder, &core.JourneySet{From: today + 1}, ""},
		"a host":                       {host, &core.JourneySet{Org: "RXX", From: today + 1}, "not_allowed"},
		"for who has landed":           {lead, &core.JourneySet{Org: "RXX", From: today}, "invalid"},
		"text as a topic":              {lead, &core.WordsSet{Org: "RXX", Topic: "Ring Jo", Language: "en"}, "invalid"},
	} {
		ref, why := core.Ref{Device: c.by.ID, Seq: 99}, ""
		e, verdicts := core.FoldStatement(w.System(), []*core.Entry{{Ref: ref, Subject: core.SubjectOf(ref), Clock: core.Clock(w.Now().UnixMilli()) << 16, Fact: c.fact}})
		if e == nil {
			why = verdicts[0].Why
		}
		expect.Equal(t, why, c.want, name)
	}
}
