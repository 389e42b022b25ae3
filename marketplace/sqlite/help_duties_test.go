package sqlite_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/match"
	"settle.example/settle/marketplace/sqlite"
)

// buddies asks in turn the founder and then the host, and returns the first request.
func (p *calling) buddies() m.ID {
	offer := m.MakeOffer{Facts: m.OfferFacts{Kind: m.OfferBuddy, Capacity: 1}}
	request := match.Request{Need: match.Need{Arrival: p.guest, Kind: m.OfferBuddy}, Offers: []m.ID{p.do(p.founder, offer), p.do(p.host, offer)}}
	defer p.meet()
	return do(p.t, p.lead, match.AskInTurn{Requests: []match.Request{request}}).Began[1]
}

func (p *calling) pairingOn(s *sqlite.Store, id m.ID) *m.PairingRow {
	return &sure(sqlite.Unfiltered{Of: s}.Pairings(p.t.Context(), m.PairingFilter{IDPrefix: id.String()}))[0]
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
		p.do(p.founder, m.InvitePerson{Name: "Mair Jones", Org: "RA2", Roles: m.RoleVolunteer, Key: [32]byte{7}})
		members := sure(p.founder.Members(p.t.Context()))
		person := members[slices.IndexFunc(members, func(r m.MemberRow) bool { return r.Name == "Mair Jones" })].Person.ID
		offer := p.do(p.founder, m.MakeOffer{Facts: m.OfferFacts{Kind: m.OfferMentor, Volunteer: person, Capacity: 1}})
		row := p.pairingOn(p.lead, p.do(p.lead, m.AskVolunteer{Offer: offer, Arrival: p.guest}))
		p.equal(row.VolunteerID, person)
		p.equal(row.WithoutSettle, true)
		p.equal(len(sure(p.lead.Offers(p.t.Context(), m.OfferFilter{Volunteer: person}))), 1)
	},
	"a missed week reminds the buddy, then tells the lead": func(p *calling) {
		id := p.buddies()
		p.do(p.founder, m.AcceptPairing{Pairing: id})
		p.c.now = p.c.now.AddDate(0, 0, 35+8)
		p.equal(p.pairingOn(p.founder, id).Week(m.DateOf(p.c.now)), 2)
		p.reads(p.founder, "Have you been in touch with Adaeze Nwosu")
		p.hasNoTask(p.lead, "Nobody has heard")
		p.c.now = p.c.now.Add(3 * 24 * time.Hour)
		p.reads(p.lead, "Nobody has heard from Adaeze Nwosu")
		p.do(p.founder, m.StopHelping{Pairing: id})
		p.reads(p.lead, "finding a new volunteer")
		p.reads(p.host, "Can you support Adaeze Nwosu as their buddy?")
	},
	"a later answer and a phone number reach only the two sides, and are erased": func(p *calling) {
		id := p.buddies()
		p.do(p.founder, m.AcceptPairing{Pairing: id, Phone: "07700 900123"})
		p.do(p.lead, m.RecordAnswers{Arrival: p.guest, Texts: map[m.Field]string{m.FieldContactBy: "Text after 6pm"}})
		p.equal(p.pairingOn(p.founder, id).ContactBy, "Text after 6pm")
		p.equal(p.pairingOn(p.lead, id).VolunteerPhone, "07700 900123")
		p.equal(p.pairingOn(p.host, id).PairingDetails, m.PairingDetails{Party: 1})
		p.do(p.founder, m.EraseSubject{Subject: p.guest})
		p.equal(p.pairingOn(p.lead, id).PairingDetails, m.PairingDetails{Party: 1})
	},
	"a wish to move cannot be opened by a host who is also a lead": func(p *calling) {
		host, id := p.colleague(), p.buddies()
		p.do(p.lead, m.CancelBooking{Booking: p.booking, Side: m.SideGuest})
		p.do(p.founder, m.ChangeRoles{Person: sure(host.Me(p.t.Context())).Person, Org: "RXX", Roles: m.RoleLead | m.RoleHost})
		p.host = host
		p.meet()
		p.book(host, live(p.t, host, p.c, 1))
		p.do(p.founder, m.AcceptPairing{Pairing: id})
		note := do(p.t, p.founder, m.NoteWishToMove{Pairing: id}).Refs[0]
		p.meet()
		p.equal(len(sure(match.Read(p.t.Context(), host, m.View.Opened, note))), 0)
		p.do(p.lead, m.FinishPairing{Pairing: id, To: m.PairingEnded})
		wished := func(r m.PairingRow) bool { return !r.WantsToMove.IsZero() }
		p.equal(slices.ContainsFunc(sure(p.lead.ArrivalDetail(p.t.Context(), p.guest)).Pairings, wished), true)
		p.equal(slices.ContainsFunc(sure(host.ArrivalDetail(p.t.Context(), p.guest)).Pairings, wished), false)
		p.do(p.lead, p.reads(p.lead, "Adaeze Nwosu wants to move")[1].Do)
		p.hasNoTask(p.lead, "wants to move")
	},
	"a volunteer accepts on an offer that the coordinator entered": func(p *calling) {
		facts := m.OfferFacts{Kind: m.OfferExam, Capacity: 1, Volunteer: sure(p.host.Me(p.t.Context())).Person}
		id := p.do(p.lead, m.AskVolunteer{Offer: p.do(p.founder, m.MakeOffer{Facts: facts}), Arrival: p.guest})
		do(p.t, p.host, m.AcceptPairing{Pairing: id})
		p.equal(p.pairingOn(p.host, id).Consented, true)
		p.meet()
		p.equal(p.pairingOn(p.lead, id).State, m.PairingAccepted)
	},
}

func TestVolunteersOnSeveralComputers(t *testing.T) {
	for name, steps := range helpings {
		t.Run(name, func(t *testing.T) { steps(&calling{plan: *newPlan(t)}) })
	}
}
