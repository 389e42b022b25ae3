package pack_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/directory"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/pack"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
)

const hostsNumber, leadsNumber = "07700 900101", "07700 900200"

var aboutHelp = regexp.MustCompile(`safe|People|wrong|helplines|Useful`)

// helpInPack returns the pack's email, and its pages apart from the home's own details.
func helpInPack(p *storetest.Plan, maker *sqlite.Store, phone string) string {
	made := storetest.Must(pack.Read(p.T.Context(), maker, p.Guest, p.Clock.Time))
	made.Phone = phone
	_, email := made.Mailto()
	all := []string{email[strings.LastIndex(email, "attached"):]}
	isAboutHelp := false
	for _, s := range made.Document().Sections {
		if !s.Minor {
			isAboutHelp = aboutHelp.MatchString(s.Heading)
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
	"with a title":     typedAs("Sister Siân Rees RN"),
	"last name":        typedAs("Mrs Rees"),
	"with a job":       typedAs("Rees, Sian (ward manager)"),
	"an initial":       typedAs("S. Rees"),
	"with hours": func(p *storetest.Plan) {
		nameTeam(p, core.TeamPastoral, core.ID{}, "Wellbeing", hostsNumber+" 24 hours")
	},
	"named in text": writes("wrong_room", "Speak to Sister Rees.\nCall 01632 960101"),
	"at night":      writes("out_of_hours", "Sian Rees, 01632 960101"),
	"directory": func(p *storetest.Plan) {
		entry := directory.Details{Category: directory.Wellbeing, Name: "Listening line", Phone: hostsNumber}
		p.Do(p.Lead, storetest.Must(p.Lead.Directory(p.T.Context(), "RXX")).Save(directory.Item{Details: entry}))
	},
	"out of hours": func(p *storetest.Plan) {
		p.Do(p.Lead, pack.SetWords{Org: "RXX", Topic: "out_of_hours", Text: "On call: " + hostsNumber})
	},
	"who to call": func(p *storetest.Plan) { p.Do(p.Lead, pack.SetWords{Org: "RXX", Topic: "phone", Text: hostsNumber}) },
	"buddy": func(p *storetest.Plan) {
		offer := p.Do(p.Host, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Capacity: 1}})
		p.Do(p.Host, volunteers.AcceptPairing{Pairing: p.Do(p.Lead, volunteers.AskVolunteer{Offer: offer, Arrival: p.Guest})})
	},
}

func typedAs(name string) func(*storetest.Plan) {
	return func(p *storetest.Plan) { nameTeam(p, core.TeamPastoral, core.ID{}, name, "01632 960101") }
}

func writes(topic, text string) func(*storetest.Plan) {
	return func(p *storetest.Plan) { p.Do(p.Lead, pack.SetWords{Org: "RXX", Topic: topic, Text: text}) }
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
			expectNoHostAsHelp(p)

			p.SetDay(3)
			p.Do(p.Lead, bookings.MarkArrived{Booking: p.Booking, On: p.Dates.From})
			p.Do(p.Lead, bookings.MarkLeft{Booking: p.Booking, On: p.Dates.From + 2})
			expectNoHostAsHelp(p)
		})
	}
}

func expectNoHostAsHelp(p *storetest.Plan) {
	p.T.Helper()
	help := helpInPack(p, p.Lead, "")
	for _, hers := range []string{"900101", "960101", "Siân", "Rees"} {
		expect.Lacks(p.T, help, hers)
	}
	_, card, _ := strings.Cut(help, "Then call your recruitment lead.")
	card, _, _ = strings.Cut(card, "People")
	expect.Contains(p.T, card, leadsNumber)
}

func TestAHostsOldNumberAndEmailAddressAreLeftOut(t *testing.T) {
	p := newHostedPlan(t)
	p.Do(p.Host, amend.SetContact{Phone: new("07700 900109"), Email: new("sian@example.org")})
	writes("people", "Wellbeing: "+hostsNumber)(p)
	writes("mailbox", "Sian@example.org")(p)
	var page strings.Builder
	expect.NoError(t, storetest.Must(pack.Read(t.Context(), p.Founder, p.Guest, p.Clock.Time)).WriteHTML(&page))
	expect.Lacks(t, page.String(), "Wellbeing: ")
	expect.Lacks(t, page.String(), "example.org")
}

func TestAColleagueWhoSharesANameOrSwitchboardWithAHostIsStillGiven(t *testing.T) {
	p := newHostedPlan(t)
	nameTeam(p, core.TeamManager, p.Person(p.Host), "", "01632 960000 ext 11")
	nameTeam(p, core.TeamPastoral, core.ID{}, "Gareth Rees", "01632 960000 ext 22")
	writes("out_of_hours", "Switchboard, 01632 960000")(p)
	help := helpInPack(p, p.Lead, "")
	expect.Contains(t, help, "Gareth Rees, 01632 960000 ext 22")
	expect.Contains(t, help, "Switchboard, 01632 960000")
	expect.Lacks(t, help, "ext 11")
	expect.Lacks(t, help, "your manager")
}

func TestTheLeadHearsThatAHostIsLeftOut(t *testing.T) {
	p := newHostedPlan(t)
	lacks := func() string {
		return fmt.Sprint(storetest.Must(pack.Read(t.Context(), p.Lead, p.Guest, p.Clock.Time)).Missing())
	}
	expect.Lacks(t, lacks(), "one of their hosts")
	hostsAsHelp["typed name"](p)
	expect.Contains(t, lacks(), "one of their hosts")
	hostsAsHelp["named in text"](p)
	expect.Contains(t, lacks(), "leaves out the text for “Problems with your room”")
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

	writes("wrong_work", "Speak to your recruitment lead.")(p)
	guide := storetest.Must(pack.Read(t.Context(), p.Host, p.Guest, p.Clock.Time))
	var everything strings.Builder
	expect.NoError(t, guide.WriteHTML(&everything))
	_, email := guide.Mailto()
	room := storetest.Must(pack.RoomPageFor(t.Context(), p.Host, p.Booking, core.ID{}, "", p.Clock.Time))
	fmt.Fprint(&everything, email, room.Sections)
	expect.Lacks(t, everything.String(), " recruitment lead")
	expect.Lacks(t, everything.String(), "who sent you")
}
