package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend/leaver"
	"settle.example/settle/marketplace/amend/merge"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
)

func TestAMergedVolunteerLeavesWithAllTheirRecords(t *testing.T) {
	p := newTwice(t)
	p.merge()
	p.Do(p.Founder, leaver.Leave{Person: p.nora})
	expect.NoError(t, p.Lead.WithView(t.Context(), func(v command.View) error {
		expect.Equal(t, v.System().HasLeft(p.again, 0), true)
		return nil
	}))
}

func TestADriverWhoseLastComputerLeftTakesHerMergedRecordWithHer(t *testing.T) {
	for reason, hasDriver := range map[core.Reason]bool{core.ReasonLost: true, core.ReasonLeft: false} {
		p := storetest.NewPlan(t)
		guest := storetest.AddArrival(t, p.Lead, p.Clock, "RXX")
		listed := core.PersonOf(storetest.Do(t, p.Founder, imports.ImportPerson{Name: "Sian Rees", Org: "RA2", Roles: core.RoleVolunteer}).Refs[0])
		offer := p.Do(p.Founder, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferPickup, Volunteer: listed, Org: "RA2", Capacity: 1}})
		p.Do(p.Founder, volunteers.AnswerPairing{Pairing: p.Do(p.Lead, volunteers.AskVolunteer{Offer: offer, Arrival: guest}), Accept: true})
		p.Do(p.Founder, merge.Merge{Keep: storetest.Must(p.Host.Me(t.Context())).Person, Duplicate: listed})
		storetest.Do(t, p.Founder, members.RevokeDevice{Device: p.Host.Device(), Reason: reason})
		storetest.Exchange(t, p.Founder, p.Lead)
		expect.Equal(t, storetest.Must(p.Lead.ArrivalDetail(t.Context(), guest)).PickupGap.Kind == 0, hasDriver, reason)
	}
}
