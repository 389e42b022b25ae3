package marketplace_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
)

func TestProgressFactsNeedAuthorityAndRoundedCounts(t *testing.T) {
	w := markettest.NewWorld(t)
	lead, host := w.Join("Lena Ward", "RA2", marketplace.RoleLead), w.Join("Hal Moss", "RA2", marketplace.RoleHost)
	leavers := func(n int) marketplace.Fact {
		groups := map[string]marketplace.GroupFigures{"all": {Counts: map[string]int{"leavers": n}}}
		return &marketplace.FiguresGiven{Org: "RA2", Year: 2020, Groups: groups}
	}
	pledge := func(org string, owner *markettest.Device) marketplace.Fact {
		return &marketplace.PledgeMade{Org: org, Owner: owner.View().Actor().Person, Due: w.Today()}
	}
	for name, c := range map[string]struct {
		by   *markettest.Device
		fact marketplace.Fact
		why  string
	}{
		"rounded":                 {lead, leavers(15), ""},
		"exact":                   {lead, leavers(14), "invalid"},
		"small":                   {lead, leavers(5), "invalid"},
		"figures by a host":       {host, leavers(15), "not_allowed"},
		"another trust's answer":  {lead, &marketplace.AssessmentGiven{Org: "RTK", Item: "data", Rating: 1}, "not_allowed"},
		"own pledge":              {host, pledge("RA2", host), ""},
		"pledge for someone else": {host, pledge("RA2", lead), "not_allowed"},
		"pledge in another trust": {host, pledge("RTK", host), "not_allowed"},
	} {
		why := ""
		for _, v := range w.Verdicts(marketplace.SubjectOf(c.by.Write(marketplace.Draft{Fact: c.fact})[0])) {
			why = v.Why
		}
		expect.Equal(t, why, c.why, name)
	}
}

func TestOnlyItsHoldersAndLeadsMoveAPledge(t *testing.T) {
	w := markettest.NewWorld(t)
	owner, other := w.Join("Hal Moss", "RA2", marketplace.RoleHost), w.Join("Ida Penn", "RA2", marketplace.RoleHost)
	statements := map[string][]marketplace.Statement{}
	write := func(by *markettest.Device, f marketplace.Fact) marketplace.Pledge {
		ref := by.Write(marketplace.Draft{Fact: f})[0]
		e := &marketplace.Entry{Ref: ref, Subject: marketplace.SubjectOf(ref), Fact: f, Clock: marketplace.Clock(w.Now().UnixMilli()) << 16}
		statements[f.Kind()] = append(statements[f.Kind()], marketplace.Statement{Entry: e})
		all, err := marketplace.PledgesOf(w.System(), func(kind string) ([]marketplace.Statement, error) { return statements[kind], nil }, w.Today())
		expect.NoError(t, err)
		return all[0]
	}
	p := write(owner, &marketplace.PledgeMade{Org: "RA2", Owner: owner.View().Actor().Person, Due: w.Today()})
	drop := &marketplace.PledgeMoved{Org: "RA2", Pledge: p.ID, State: marketplace.PledgeDropped}
	expect.Equal(t, write(other, drop).State, marketplace.PledgeOpen)
	expect.Equal(t, write(owner, drop).State, marketplace.PledgeDropped)
}
