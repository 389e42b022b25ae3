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
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/marketplace/volunteers/match"
)

// buddies asks in turn the founder and then the host, and returns the first request.
func (p *calling) buddies() core.ID {
	offer := volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Capacity: 1}}
	request := match.Request{Need: match.Need{Arrival: p.Guest, Kind: core.OfferBuddy}, Offers: []core.ID{p.Do(p.Founder, offer), p.Do(p.Host, offer)}}
	defer p.Share()
	return storetest.Do(p.T, p.Lead, match.AskInTurn{Requests: []match.Request{request}}).Began[1]
}

func (p *calling) pairingOn(s *sqlite.Store, id core.ID) *volunteers.PairingRow {
	return &storetest.Must(sqlite.Unfiltered{Of: s}.Pairings(p.T.Context(), volunteers.PairingFilter{IDPrefix: id.String()}))[0]
}

func (p *calling) hasNoTask(s *sqlite.Store, words string) {
	p.T.Helper()
	expect.Lacks(p.T, fmt.Sprint(storetest.Must(s.Today(p.T.Context())).Tasks), words)
}

var helpings = map[string]func(*calling){
	"a colleague's computer asks the next, and the lead hears when nobody is left": func(p *calling) {
		p.buddies()
		other := p.colleague()
		p.wait(7*24, other)
		storetest.Exchange(p.T, other, p.Host)
		p.WantTask(p.Host, "Can you support Adaeze Nwosu as their buddy?")
		p.hasNoTask(other, "A volunteer is needed")
		p.wait(7*24, other)
		p.WantTask(other, "A volunteer is needed to support Adaeze Nwosu as their buddy")
	},
	"a lead finds one volunteer's offers, and who has no computer": func(p *calling) {
		p.Equal(p.pairingOn(p.Lead, p.buddies()).WithoutSettle, false)
		p.Do(p.Founder, members.InvitePerson{Name: "Mair Jones", Org: "RA2", Roles: core.RoleVolunteer, Key: [32]byte{7}})
		members := storetest.Must(p.Founder.Members(p.T.Context()))
		person := members[slices.IndexFunc(members, func(r query.MemberRow) bool { return r.Name == "Mair Jones" })].Person.ID
		offer := p.Do(p.Founder, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferMentor, Volunteer: person, Capacity: 1}})
		row := p.pairingOn(p.Lead, p.Do(p.Lead, volunteers.AskVolunteer{Offer: offer, Arrival: p.Guest}))
		p.Equal(row.VolunteerID, person)
		p.Equal(row.WithoutSettle, true)
		p.Equal(len(storetest.Must(p.Lead.Offers(p.T.Context(), volunteers.OfferFilter{Volunteer: person}))), 1)
	},
	"a missed week reminds the buddy, then tells the lead": func(p *calling) {
		id := p.buddies()
		p.Do(p.Founder, volunteers.AcceptPairing{Pairing: id})
		p.Clock.Time = p.Clock.Time.AddDate(0, 0, 35+8)
		p.Equal(p.pairingOn(p.Founder, id).Week(core.DateOf(p.Clock.Time)), 2)
		p.WantTask(p.Founder, "Have you been in touch with Adaeze Nwosu")
		p.hasNoTask(p.Lead, "Nobody has heard")
		p.Clock.Time = p.Clock.Time.Add(3 * 24 * time.Hour)
		p.WantTask(p.Lead, "Nobody has heard from Adaeze Nwosu")
		p.Do(p.Founder, volunteers.StopHelping{Pairing: id})
		p.WantTask(p.Lead, "finding a new volunteer")
		p.WantTask(p.Host, "Can you support Adaeze Nwosu as their buddy?")
	},
	"a later answer and a phone number reach only the two sides, and are erased": func(p *calling) {
		id := p.buddies()
		p.Do(p.Founder, volunteers.AcceptPairing{Pairing: id, Phone: "07700 900123"})
		p.Do(p.Lead, arrivals.RecordAnswers{Arrival: p.Guest, Texts: map[core.Field]string{core.FieldContactBy: "Text after 6pm"}})
		p.Equal(p.pairingOn(p.Founder, id).ContactBy, "Text after 6pm")
		p.Equal(p.pairingOn(p.Lead, id).VolunteerPhone, "07700 900123")
		p.Equal(p.pairingOn(p.Host, id).PairingDetails, volunteers.PairingDetails{Party: 1})
		p.Do(p.Founder, amend.EraseSubject{Subject: p.Guest})
		p.Equal(p.pairingOn(p.Lead, id).PairingDetails, volunteers.PairingDetails{Party: 1})
	},
	"a wish to move cannot be opened by a host who is also a lead": func(p *calling) {
		host, id := p.colleague(), p.buddies()
		p.Do(p.Lead, bookings.CancelBooking{Booking: p.Booking, Side: core.SideGuest})
		p.Do(p.Founder, members.ChangeRoles{Person: storetest.Must(host.Me(p.T.Context())).Person, Org: "RXX", Roles: core.RoleLead | core.RoleHost})
		p.Host = host
		p.Share()
		p.Book(host, storetest.AddRoom(p.T, host, p.Clock, 1))
		p.Do(p.Founder, volunteers.AcceptPairing{Pairing: id})
		note := storetest.Do(p.T, p.Founder, volunteers.NoteWishToMove{Pairing: id}).Refs[0]
		p.Share()
		p.Equal(len(storetest.Must(match.Read(p.T.Context(), host, command.View.Opened, note))), 0)
		p.Do(p.Lead, volunteers.FinishPairing{Pairing: id, To: core.PairingEnded})
		wished := func(r volunteers.PairingRow) bool { return !r.WantsToMove.IsZero() }
		p.Equal(slices.ContainsFunc(storetest.Must(p.Lead.ArrivalDetail(p.T.Context(), p.Guest)).Pairings, wished), true)
		p.Equal(slices.ContainsFunc(storetest.Must(host.ArrivalDetail(p.T.Context(), p.Guest)).Pairings, wished), false)
		p.Do(p.Lead, p.WantTask(p.Lead, "Adaeze Nwosu wants to move")[1].Do)
		p.hasNoTask(p.Lead, "wants to move")
	},
	"a volunteer accepts on an offer that the coordinator entered": func(p *calling) {
		facts := core.OfferFacts{Kind: core.OfferExam, Capacity: 1, Volunteer: storetest.Must(p.Host.Me(p.T.Context())).Person}
		id := p.Do(p.Lead, volunteers.AskVolunteer{Offer: p.Do(p.Founder, volunteers.MakeOffer{Facts: facts}), Arrival: p.Guest})
		storetest.Do(p.T, p.Host, volunteers.AcceptPairing{Pairing: id})
		p.Equal(p.pairingOn(p.Host, id).Consented, true)
		p.Share()
		p.Equal(p.pairingOn(p.Lead, id).State, core.PairingAccepted)
	},
}

func TestVolunteersOnSeveralComputers(t *testing.T) {
	for name, steps := range helpings {
		t.Run(name, func(t *testing.T) { steps(&calling{Plan: *storetest.NewPlan(t)}) })
	}
}

func TestPastHelpIsConfirmedOnTheVolunteersComputer(t *testing.T) {
	for _, mayAnswer := range []bool{true, false} {
		k := storetest.NewKeptAway(t, core.RoleVolunteer)
		guide := k.Coordinator // at another trust
		if mayAnswer {
			guide = k.Hana
		}
		tour := k.Do(guide, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferTour, Capacity: 6}})
		k.Clock.RunOn(t, 4, k.Everyone...)
		late := k.Do(k.Lead, volunteers.AskVolunteer{Offer: tour, Arrival: k.Guest, At: core.InstantOf(k.Clock.Time.AddDate(0, 0, -1))})
		if !mayAnswer {
			expect.Equal(t, k.HasTask(guide, command.TaskAnswerPairing), true)
			k.Do(guide, volunteers.AcceptPairing{Pairing: late})
		}
		expect.Equal(t, k.HasTask(guide, command.TaskFinishPairing), true, mayAnswer)
	}
}
