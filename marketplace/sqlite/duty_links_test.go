package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
)

func TestAPickupRequestedMeanwhileFollowsAJoin(t *testing.T) {
	founder, c := storetest.Found(t)
	lead := storetest.Invite(t, founder, c, t.TempDir(), "Bob Lead", "RA2", core.RoleLead)
	both := []core.ID{storetest.AddArrival(t, founder, c, "RA2"), storetest.AddArrival(t, founder, c, "RA2")}
	offer := storetest.Do(t, founder, drafts{{
		Fact: &core.OfferMade{Facts: core.OfferFacts{Kind: core.OfferPickup, Org: "RA2", Volunteer: person(t, founder), Capacity: 1}},
	}}).Began[0]
	allEven(t, founder, lead)
	stays := storetest.Do(t, founder, amend.SamePerson{Arrival: both[0], Other: both[1]}).Subjects[0]
	duplicate := both[0]
	if duplicate == stays {
		duplicate = both[1]
	}
	storetest.Do(t, lead, volunteers.AskVolunteer{Offer: offer, Arrival: duplicate})
	allEven(t, founder, lead)
	d, err := lead.ArrivalDetail(t.Context(), stays)
	expect.NoError(t, err)
	expect.Equal(t, d.HasPickup, true)
}
