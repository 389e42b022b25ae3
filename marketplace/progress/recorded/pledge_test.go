package recorded_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/progress/recorded"
)

func TestProgressFactsNeedAuthorityAndRoundedCounts(t *testing.T) {
	w := markettest.NewWorld(t)
	lead, host := w.Join("Lena Ward", "RA2", core.RoleLead), w.Join("Hal Moss", "RA2", core.RoleHost)
	leavers := func(n int) core.Fact {
		groups := map[string]core.GroupFigures{"all": {Counts: map[string]int{"leavers": n}}}
		return &core.FiguresGiven{Org: "RA2", Year: 2020, Groups: groups}
	}
	pledge := func(org string, owner *markettest.Device) core.Fact {
		return &core.PledgeMade{Org: org, Owner: owner.View().Actor().Person, Due: w.Today()}
	}
	for name, c := range map[string]struct {
		by   *markettest.Device
		fact core.Fact
		why  string
	}{
		"rounded":                 {lead, leavers(15), ""},
		"exact":                   {lead, leavers(14), "invalid"},
		"small":                   {lead, leavers(5), "invalid"},
		"figures by a host":       {host, leavers(15), "not_allowed"},
		"another trust's answer":  {lead, &core.AssessmentGiven{Org: "RTK", Item: "data", Rating: 1}, "not_allowed"},
		"own pledge":              {host, pledge("RA2", host), ""},
		"pledge for someone else": {host, pledge("RA2", lead), "not_allowed"},
		"pledge in another trust": {host, pledge("RTK", host), "not_allowed"},
	} {
		why := ""
		for _, v := range w.Verdicts(core.SubjectOf(c.by.Write(core.Draft{Fact: c.fact})[0])) {
			why = v.Why
		}
		expect.Equal(t, why, c.why, name)
	}
}

func TestOnlyItsHoldersAndLeadsMoveAPledge(t *testing.T) {
	w := markettest.NewWorld(t)
	owner, other := w.Join("Hal Moss", "RA2", core.RoleHost), w.Join("Ida Penn", "RA2", core.RoleHost)
	statements := map[string][]command.Statement{}
	write := func(by *markettest.Device, f core.Fact) recorded.Pledge {
		ref := by.Write(core.Draft{Fact: f})[0]
		e := &core.Entry{Ref: ref, Subject: core.SubjectOf(ref), Fact: f, Clock: core.Clock(w.Now().UnixMilli()) << 16}
		statements[f.Kind()] = append(statements[f.Kind()], command.Statement{Entry: e})
		all, err := recorded.Pledges(w.System(), func(kind string) ([]command.Statement, error) { return statements[kind], nil }, w.Today())
		expect.NoError(t, err)
		return all[0]
	}
	p := write(owner, &core.PledgeMade{Org: "RA2", Owner: owner.View().Actor().Person, Due: w.Today()})
	drop := &core.PledgeMoved{Org: "RA2", Pledge: p.ID, State: core.PledgeDropped}
	expect.Equal(t, write(other, drop).State, core.PledgeOpen)
	expect.Equal(t, write(owner, drop).State, core.PledgeDropped)
}
