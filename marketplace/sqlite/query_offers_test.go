package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
)

func TestANumberInAnOfferFromAnEarlierReleaseIsOnlyShownToThoseWhoMayChangeIt(t *testing.T) {
	const number = "07700 900301"
	k := newKeeping(t, m.RoleHost)
	offer := k.do(k.hana, drafts{{
		Fact:    &m.OfferMade{Facts: m.OfferFacts{Kind: m.OfferPickup, Capacity: 1, Volunteer: k.person(k.hana), Org: sure(k.hana.Me(t.Context())).Org}},
		Private: m.Private{Text: map[m.Field]string{m.FieldTitle: "Lifts: " + number, m.FieldOffers: "Ring " + number + " first."}},
	}})
	seen := sure(k.newHost.Offers(t.Context(), m.OfferFilter{}))[0]
	expect.Equal(t, []string{seen.Title, seen.Note}, []string{"Lifts: [removed]", "Ring [removed] first."})
	expect.Contains(t, sure(k.hana.OfferDetail(t.Context(), offer)).Note, number)

	do(t, k.lead, looking(func(v m.View) error { // as packs and suggestions read it
		words, err := sure(v.Offer(offer)).Words(v.Text)
		expect.Equal(t, words[m.FieldOffers], seen.Note)
		return err
	}))
}
