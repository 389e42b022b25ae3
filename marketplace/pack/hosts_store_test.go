package pack_test

import (
	"fmt"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
)

const hostsNumber, leadsNumber = "07700 900101", "07700 900200"

// helpInPack returns the pack's email, and its pages apart from the home's own details.
func helpInPack(p *storetest.Plan, maker *sqlite.Store, phone string) string {
	made := storetest.Must(pack.Read(p.T.Context(), maker, p.Guest, p.Clock.Time))
	made.Phone = phone
	_, email := made.Mailto()
	all := []string{email[strings.LastIndex(email, "attached"):]}
	isAboutHelp := false
	for _, s := range made.Document().Sections {
		if !s.Minor {
			isAboutHelp = strings.Contains(s.Heading, "safe") || strings.Contains(s.Heading, "People") || strings.Contains(s.Heading, "wrong")
		}
		if isAboutHelp || strings.HasPrefix(s.Heading, "For help") {
			all = append(all, fmt.Sprint(s.Heading, s.Paragraphs, s.Calls))
		}
	}
	return strings.Join(all, "\n")
}

func nameTeam(p *storetest.Plan, role core.TeamRole, person core.ID, name, contact string) {
	p.Do(p.Lead, arrivals.NameTeam{Arrival: p.Guest, Role: role, Person: person, Name: name, Contact: contact})
}

var hostsAsHelp = map[string]func(*storetest.Plan){
	"pastoral contact": func(p *storetest.Plan) { nameTeam(p, core.TeamPastoral, p.Person(p.Host), "", "01632 960101") },
	"manager":          func(p *storetest.Plan) { nameTeam(p, core.TeamManager, p.Person(p.Host), "", "01632 960101") },
	"typed name":       func(p *storetest.Plan) { nameTeam(p, core.TeamPastoral, core.ID{}, "Sian Rees", "01632 960101") },
	"typed number":     func(p *storetest.Plan) { nameTeam(p, core.TeamPastoral, core.ID{}, "Sister Rees", "+44 7700 900101") },
	"out of hours": func(p *storetest.Plan) {
		p.Do(p.Lead, pack.SetWords{Org: "RXX", Topic: "out_of_hours", Text: "On call: " + hostsNumber})
	},
	"who to call": func(p *storetest.Plan) { p.Do(p.Lead, pack.SetWords{Org: "RXX", Topic: "phone", Text: hostsNumber}) },
	"buddy": func(p *storetest.Plan) {
		offer := p.Do(p.Host, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Capacity: 1}})
		p.Do(p.Host, volunteers.AcceptPairing{Pairing: p.Do(p.Lead, volunteers.AskVolunteer{Offer: offer, Arrival: p.Guest})})
	},
}

func newHostedPlan(t *testing.T) *storetest.Plan {
	p := storetest.NewPlan(t)
	p.Do(p.Host, amend.SetContact{Phone: new(hostsNumber)})
	nameTeam(p, core.TeamLead, p.Person(p.Lead), "", leadsNumber)
	return p
}

func TestNoPackGivesAHostAsThePersonToTurnTo(t *testing.T) {
	for name, arrange := range hostsAsHelp {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := newHostedPlan(t)
			arrange(p)
			help := helpInPack(p, p.Lead, "")
			for _, hers := range []string{"900101", "960101", "Siân", "Rees"} {
				expect.Lacks(t, help, hers)
			}
			_, card, _ := strings.Cut(help, "Then call your recruitment lead.")
			card, _, _ = strings.Cut(card, "People")
			expect.Contains(t, card, leadsNumber)
		})
	}
}

func TestTheLeadHearsThatAHostIsLeftOut(t *testing.T) {
	p := newHostedPlan(t)
	lacks := func() string {
		return fmt.Sprint(storetest.Must(pack.Read(t.Context(), p.Lead, p.Guest, p.Clock.Time)).Missing())
	}
	expect.Lacks(t, lacks(), "one of their hosts")
	hostsAsHelp["typed name"](p)
	expect.Contains(t, lacks(), "one of their hosts")
}

func TestAHostWhoIsTheLeadIsLeftOutOfHerOwnPack(t *testing.T) {
	p := newHostedPlan(t)
	p.Do(p.Founder, members.ChangeRoles{Person: p.Person(p.Host), Org: "RXX", Roles: core.RoleHost | core.RoleVolunteer | core.RoleLead})
	nameTeam(p, core.TeamLead, p.Person(p.Host), "", "01632 960101")
	help := helpInPack(p, p.Host, "01632 960102")
	expect.Lacks(t, help, "96010")
	expect.Contains(t, help, "Then ask a manager at work for help.")

	nameTeam(p, core.TeamPastoral, core.ID{}, "Pat Kindly", "07700 900300")
	help = helpInPack(p, p.Lead, "")
	expect.Lacks(t, help, "96010")
	expect.Contains(t, help, "Then call your pastoral support contact.")
	expect.Contains(t, help, "Tell your pastoral support contact. You do not have to speak to your host")
}
