package sqlite_test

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
	"settle.example/settle/marketplace/volunteers"
)

const hostsNumber, leadsNumber = "07700 900101", "07700 900200"

// forHelp returns the pack's email, and its pages apart from the home's own details.
func (p *plan) forHelp(maker *sqlite.Store, phone string) string {
	made := sure(pack.Read(p.t.Context(), maker, p.guest, p.c.now))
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

func (p *plan) names(role core.TeamRole, person core.ID, name, contact string) {
	p.do(p.lead, arrivals.NameTeam{Arrival: p.guest, Role: role, Person: person, Name: name, Contact: contact})
}

var hostsAsHelp = map[string]func(*plan){
	"pastoral contact": func(p *plan) { p.names(core.TeamPastoral, p.person(p.host), "", "01632 960101") },
	"manager":          func(p *plan) { p.names(core.TeamManager, p.person(p.host), "", "01632 960101") },
	"typed name":       func(p *plan) { p.names(core.TeamPastoral, core.ID{}, "Sian Rees", "01632 960101") },
	"typed number":     func(p *plan) { p.names(core.TeamPastoral, core.ID{}, "Sister Rees", "+44 7700 900101") },
	"out of hours": func(p *plan) {
		p.do(p.lead, pack.SetWords{Org: "RXX", Topic: "out_of_hours", Text: "On call: " + hostsNumber})
	},
	"who to call": func(p *plan) { p.do(p.lead, pack.SetWords{Org: "RXX", Topic: "phone", Text: hostsNumber}) },
	"buddy": func(p *plan) {
		offer := p.do(p.host, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Capacity: 1}})
		p.do(p.host, volunteers.AcceptPairing{Pairing: p.do(p.lead, volunteers.AskVolunteer{Offer: offer, Arrival: p.guest})})
	},
}

func newHostedPlan(t *testing.T) *plan {
	p := newPlan(t)
	p.do(p.host, amend.SetContact{Phone: new(hostsNumber)})
	p.names(core.TeamLead, p.person(p.lead), "", leadsNumber)
	return p
}

func TestNoPackGivesAHostAsThePersonToTurnTo(t *testing.T) {
	for name, arrange := range hostsAsHelp {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := newHostedPlan(t)
			arrange(p)
			help := p.forHelp(p.lead, "")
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
		return fmt.Sprint(sure(pack.Read(t.Context(), p.lead, p.guest, p.c.now)).Missing())
	}
	expect.Lacks(t, lacks(), "one of their hosts")
	hostsAsHelp["typed name"](p)
	expect.Contains(t, lacks(), "one of their hosts")
}

func TestAHostWhoIsTheLeadIsLeftOutOfHerOwnPack(t *testing.T) {
	p := newHostedPlan(t)
	p.do(p.founder, members.ChangeRoles{Person: p.person(p.host), Org: "RXX", Roles: core.RoleHost | core.RoleVolunteer | core.RoleLead})
	p.names(core.TeamLead, p.person(p.host), "", "01632 960101")
	help := p.forHelp(p.host, "01632 960102")
	expect.Lacks(t, help, "96010")
	expect.Contains(t, help, "Then ask a manager at work for help.")

	p.names(core.TeamPastoral, core.ID{}, "Pat Kindly", "07700 900300")
	help = p.forHelp(p.lead, "")
	expect.Lacks(t, help, "96010")
	expect.Contains(t, help, "Then call your pastoral support contact.")
	expect.Contains(t, help, "Tell your pastoral support contact. You do not have to speak to your host")
}
