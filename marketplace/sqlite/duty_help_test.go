package sqlite_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

// buddies asks in turn the founder and then the host, and returns the first request.
func (p *calling) buddies() core.ID {
	offer := volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Capacity: 1}}
	request := match.Request{Need: match.Need{Arrival: p.guest, Kind: core.OfferBuddy}, Offers: []core.ID{p.do(p.founder, offer), p.do(p.host, offer)}}
	defer p.meet()
	return do(p.t, p.lead, match.AskInTurn{Requests: []match.Request{request}}).Began[1]
}

func (p *calling) pairingOn(s *sqlite.Store, id core.ID) *volunteers.PairingRow {
	return &sure(sqlite.Unfiltered{Of: s}.Pairings(p.t.Context(), volunteers.PairingFilter{IDPrefix: id.String()}))[0]
}

func (p *calling) hasNoTask(s *sqlite.Store, words string) {
	p.t.Helper()
	expect.Lacks(p.t, fmt.Sprint(sure(s.Today(p.t.Context())).Tasks), words)
}

var helpings = map[string]func(*calling){
	"a colleague's computer asks the next, and the lead hears when nobody is left": func(p *calling) {
		p.buddies()
		other := p.colleague()
		p.wait(7*24, other)
		even(p.t, other, p.host)
		p.reads(p.host, "Can you support Adaeze Nwosu as their buddy?")
		p.hasNoTask(other, "A volunteer is needed")
		p.wait(7*24, other)
		p.reads(other, "A volunteer is needed to support Adaeze Nwosu as their buddy")
	},
	"a lead finds one volunteer's offers, and who has no computer": func(p *calling) {
		p.equal(p.pairingOn(p.lead, p.buddies()).WithoutSettle, false)
		p.do(p.founder, members.InvitePerson{Name: "Mair Jones", Org: "RA2", Roles: core.RoleVolunteer, Key: [32]byte{7}})
		members := sure(p.founder.Members(p.t.Context()))
		person := members[slices.IndexFunc(members, func(r query.MemberRow) bool { return r.Name == "Mair Jones" })].Person.ID
		offer := p.do(p.founder, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferMentor, Volunteer: person, Capacity: 1}})
		row := p.pairingOn(p.lead, p.do(p.lead, volunteers.AskVolunteer{Offer: offer, Arrival: p.guest}))
		p.equal(row.VolunteerID, person)
		p.equal(row.WithoutSettle, true)
		p.equal(len(sure(p.lead.Offers(p.t.Context(), volunteers.OfferFilter{Volunteer: person}))), 1)
	},
	"a missed week reminds the buddy, then tells the lead": func(p *calling) {
		id := p.buddies()
		p.do(p.founder, volunteers.AcceptPairing{Pairing: id})
		p.c.now = p.c.now.AddDate(0, 0, 35+8)
		p.equal(p.pairingOn(p.founder, id).Week(core.DateOf(p.c.now)), 2)
		p.reads(p.founder, "Have you been in touch with Adaeze Nwosu")
		p.hasNoTask(p.lead, "Nobody has heard")
		p.c.now = p.c.now.Add(3 * 24 * time.Hour)
		p.reads(p.lead, "Nobody has heard from Adaeze Nwosu")
		p.do(p.founder, volunteers.StopHelping{Pairing: id})
		p.reads(p.lead, "finding a new volunteer")
		p.reads(p.host, "Can you support Adaeze Nwosu as their buddy?")
	},
	"a later answer and a phone number reach only the two sides, and are erased": func(p *calling) {
		id := p.buddies()
		p.do(p.founder, volunteers.AcceptPairing{Pairing: id, Phone: "07700 900123"})
		p.do(p.lead, arrivals.RecordAnswers{Arrival: p.guest, Texts: map[core.Field]string{core.FieldContactBy: "Text after 6pm"}})
		p.equal(p.pairingOn(p.founder, id).ContactBy, "Text after 6pm")
		p.equal(p.pairingOn(p.lead, id).VolunteerPhone, "07700 900123")
		p.equal(p.pairingOn(p.host, id).PairingDetails, volunteers.PairingDetails{Party: 1})
		p.do(p.founder, amend.EraseSubject{Subject: p.guest})
		p.equal(p.pairingOn(p.lead, id).PairingDetails, volunteers.PairingDetails{Party: 1})
	},
	"a wish to move cannot be opened by a host who is also a lead": func(p *calling) {
		host, id := p.colleague(), p.buddies()
		p.do(p.lead, bookings.CancelBooking{Booking: p.booking, Side: core.SideGuest})
		p.do(p.founder, members.ChangeRoles{Person: sure(host.Me(p.t.Context())).Person, Org: "RXX", Roles: core.RoleLead | core.RoleHost})
		p.host = host
		p.meet()
		p.book(host, live(p.t, host, p.c, 1))
		p.do(p.founder, volunteers.AcceptPairing{Pairing: id})
		note := do(p.t, p.founder, volunteers.NoteWishToMove{Pairing: id}).Refs[0]
		p.meet()
		p.equal(len(sure(match.Read(p.t.Context(), host, command.View.Opened, note))), 0)
		p.do(p.lead, volunteers.FinishPairing{Pairing: id, To: core.PairingEnded})
		wished := func(r volunteers.PairingRow) bool { return !r.WantsToMove.IsZero() }
		p.equal(slices.ContainsFunc(sure(p.lead.ArrivalDetail(p.t.Context(), p.guest)).Pairings, wished), true)
		p.equal(slices.ContainsFunc(sure(host.ArrivalDetail(p.t.Context(), p.guest)).Pairings, wished), false)
		p.do(p.lead, p.reads(p.lead, "Adaeze Nwosu wants to move")[1].Do)
		p.hasNoTask(p.lead, "wants to move")
	},
	"a volunteer accepts on an offer that the coordinator entered": func(p *calling) {
		facts := core.OfferFacts{Kind: core.OfferExam, Capacity: 1, Volunteer: sure(p.host.Me(p.t.Context())).Person}
		id := p.do(p.lead, volunteers.AskVolunteer{Offer: p.do(p.founder, volunteers.MakeOffer{Facts: facts}), Arrival: p.guest})
		do(p.t, p.host, volunteers.AcceptPairing{Pairing: id})
		p.equal(p.pairingOn(p.host, id).Consented, true)
		p.meet()
		p.equal(p.pairingOn(p.lead, id).State, core.PairingAccepted)
	},
}

func TestVolunteersOnSeveralComputers(t *testing.T) {
	for name, steps := range helpings {
		t.Run(name, func(t *testing.T) { steps(&calling{plan: *newPlan(t)}) })
	}
}
