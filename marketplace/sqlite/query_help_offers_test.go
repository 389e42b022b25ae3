package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/volunteers"
)

func TestANumberInAnOfferFromAnEarlierReleaseIsOnlyShownToThoseWhoMayChangeIt(t *testing.T) {
	const number = "07700 900301"
	k := newKeeping(t, core.RoleHost)
	offer := k.do(k.hana, drafts{{
		Fact:    &core.OfferMade{Facts: core.OfferFacts{Kind: core.OfferPickup, Capacity: 1, Volunteer: k.person(k.hana), Org: sure(k.hana.Me(t.Context())).Org}},
		Private: core.Private{Text: map[core.Field]string{core.FieldTitle: "Lifts: " + number, core.FieldOffers: "Ring " + number + " first."}},
	}})
	seen := sure(k.newHost.Offers(t.Context(), volunteers.OfferFilter{}))[0]
	expect.Equal(t, []string{seen.Title, seen.Note}, []string{"Lifts: [removed]", "Ring [removed] first."})
	expect.Contains(t, sure(k.hana.OfferDetail(t.Context(), offer)).Note, number)

	do(t, k.lead, looking(func(v command.View) error { // as packs and suggestions read it
		words, err := volunteers.OfferWords(sure(v.Offer(offer)), v.Text)
		expect.Equal(t, words[core.FieldOffers], seen.Note)
		return err
	}))
}
