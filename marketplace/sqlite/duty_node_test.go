package sqlite_test

import (
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
	"settle.example/settle/marketplace/volunteers"
)

func TestARegistrarIsAskedAboutANodeThatJoinsAgain(t *testing.T) {
	w := newLaterWorld(t)
	for _, s := range []*sqlite.Store{w.first, w.next} {
		w.do(s, members.PlaceNode{Addresses: []string{"node.example:7946"}})
		storetest.Exchange(t, w.registrar, s)
	}
	w.do(w.registrar, namedAsBefore{w.first.Device()})
	tasks := func() []command.Task {
		return slices.DeleteFunc(storetest.Must(w.registrar.Today(t.Context())).Tasks, func(t command.Task) bool { return t.Kind != "name_node" })
	}
	expect.Len(t, tasks(), 1)
	w.do(w.registrar, tasks()[0].Ways()[0].Do)
	expect.Len(t, tasks(), 0)
}

func rolesOn(t *testing.T, s *sqlite.Store) core.Roles {
	return storetest.Must(s.Me(t.Context())).Roles
}

// namedAsBefore names a node as versions without the role did.
type namedAsBefore struct{ device core.DeviceID }

func (c namedAsBefore) Decide(v command.View) ([]core.Draft, error) {
	return []core.Draft{{Fact: &core.NodeNamed{System: v.System().ID, Org: "RA2", Device: c.device}}}, nil
}

// renamedUnchecked takes a name that the command would refuse.
type renamedUnchecked string

func (c renamedUnchecked) Decide(v command.View) ([]core.Draft, error) {
	name := core.Private{Text: map[core.Field]string{core.FieldName: string(c)}}
	return []core.Draft{{Fact: &core.MemberRenamed{System: v.System().ID, Person: v.Actor().Person}, Private: name}}, nil
}

func TestAnEarlierNodeGetsItsRoleOnceAndQuietly(t *testing.T) {
	p := storetest.NewPlan(t)
	tasks := func() (n int) {
		for _, s := range []*sqlite.Store{p.Founder, p.Lead, p.Host} {
			for _, task := range storetest.Must(s.Today(t.Context())).Tasks {
				if strings.Contains(task.Title, "role") {
					n++
				}
			}
		}
		return n
	}
	const helper = core.RoleHost | core.RoleVolunteer
	before := tasks()
	p.Do(p.Founder, namedAsBefore{p.Host.Device()})
	expect.Equal(t, rolesOn(t, p.Host), helper|core.RoleAlwaysOn)
	expect.Equal(t, storetest.Must(p.Host.Me(t.Context())).AlwaysOn, false)
	expect.Equal(t, tasks(), before)
	expect.Equal(t, p.Stay(p.Lead).State, core.StateConfirmed)

	p.Do(p.Founder, members.ChangeRoles{Person: p.Person(p.Host), Org: "RA2", Roles: helper})
	expect.NoError(t, p.Founder.Rebuild(t.Context()))
	p.Share()
	expect.Equal(t, rolesOn(t, p.Host), helper)

	p.WantRefused(p.Founder, members.NameNode{Device: p.Host.Device()}, "member roles") // although it is already named
	p.Do(p.Founder, members.ChangeRoles{Person: p.Person(p.Host), Org: "RA2", Roles: helper | core.RoleAlwaysOn})
	p.Do(p.Founder, members.NameNode{Device: p.Host.Device(), Stop: true})
	expect.Equal(t, rolesOn(t, p.Host), helper|core.RoleAlwaysOn)
	p.Do(p.Founder, members.NameNode{Device: p.Lead.Device()})
	expect.Equal(t, rolesOn(t, p.Lead), core.RoleLead)
}

func TestOnlyAManagersWordMakesAComputerAlwaysOn(t *testing.T) {
	registrar, clock := storetest.Found(t)
	server := storetest.Invite(t, registrar, clock, t.TempDir(), core.AlwaysOnName, "RA2", core.RoleVolunteer)
	vic := storetest.Invite(t, registrar, clock, t.TempDir(), "Vic Wheel", "RA2", core.RoleVolunteer)
	storetest.ExchangeAll(t, registrar, server, vic)
	storetest.Do(t, vic, members.PlaceNode{Addresses: []string{"node.example:7946"}})
	storetest.Do(t, vic, renamedUnchecked(core.AlwaysOnName))
	storetest.ExchangeAll(t, registrar, server, vic)
	expect.NoError(t, registrar.Rebuild(t.Context()))
	storetest.ExchangeAll(t, registrar, server, vic)
	expect.Equal(t, rolesOn(t, server), core.RoleVolunteer|core.RoleAlwaysOn)
	expect.Equal(t, rolesOn(t, vic), core.RoleVolunteer)
	expect.Equal(t, storetest.Must(server.Me(t.Context())).AlwaysOn, true)
	expect.Len(t, storetest.Must(server.Agenda(t.Context(), today.Query{Summary: true})).FirstSteps, 0)
}

func TestAVolunteerWhosePCIsTheNodeIsStillAPerson(t *testing.T) {
	registrar, clock := storetest.Found(t)
	vic := storetest.Invite(t, registrar, clock, t.TempDir(), "Vic Wheel", "RA2", core.RoleVolunteer)
	storetest.ExchangeAll(t, registrar, vic)
	storetest.Do(t, vic, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Capacity: 1}})
	storetest.Do(t, registrar, namedAsBefore{vic.Device()})
	storetest.ExchangeAll(t, registrar, vic)
	expect.Equal(t, rolesOn(t, vic), core.RoleVolunteer|core.RoleAlwaysOn)
	for _, m := range storetest.Must(registrar.Members(t.Context())) {
		expect.Equal(t, m.AlwaysOn, false, m.Name)
	}
}
