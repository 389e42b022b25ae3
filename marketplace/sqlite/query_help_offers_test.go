package sqlite_test

import (
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
)

func TestANumberInAnOfferFromAnEarlierReleaseIsOnlyShownToThoseWhoMayChangeIt(t *testing.T) {
	const number = "07700 900301"
	k := storetest.NewKeptAway(t, core.RoleHost)
	offer := k.Do(k.Hana, drafts{{
		Fact:    &core.OfferMade{Facts: core.OfferFacts{Kind: core.OfferPickup, Capacity: 1, Volunteer: k.Person(k.Hana), Org: storetest.Must(k.Hana.Me(t.Context())).Org}},
		Private: core.Private{Text: map[core.Field]string{core.FieldTitle: "Lifts: " + number, core.FieldOffers: "Ring " + number + " first."}},
	}})
	k.Do(k.Coordinator, members.ChangeRoles{Person: k.Person(k.NewHost), Org: "RA2", Roles: core.RoleGuardian})
	seen := storetest.Must(k.NewHost.Offers(t.Context(), volunteers.OfferFilter{}))[0]
	expect.Equal(t, []string{seen.Title, seen.Note}, []string{"Lifts: [removed]", "Ring [removed] first."})
	expect.Contains(t, storetest.Must(k.Hana.OfferDetail(t.Context(), offer)).Note, number)

	storetest.Do(t, k.Lead, looking(func(v command.View) error { // as packs and suggestions read it
		words, err := volunteers.OfferWords(storetest.Must(v.Offer(offer)), v.Text)
		expect.Equal(t, words[core.FieldOffers], seen.Note)
		return err
	}))
}

func TestWelcomeIsSeen(t *testing.T) {
	s, c := storetest.Found(t, storetest.CapForEngland(t))
	pickup := storetest.Do(t, s, volunteers.MakeOffer{Facts: core.OfferFacts{
		Kind: core.OfferPickup, Languages: []string{"en", "yo"}, Airports: []string{"lhr"}, Days: 1 << 0, Capacity: 1, Until: date(2026, 12, 31),
	}, Note: "I have a small car."}).Began[0]
	buddy := storetest.Do(t, s, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Languages: []string{"y"}[:0], Outcodes: []string{"GU2"}, Capacity: 2}, Title: "Coffee on Sundays"}).Began[0]
	kind := core.OfferBuddy
	for name, want := range map[string]struct {
		filter volunteers.OfferFilter
		offers []core.ID
	}{
		"all":             {volunteers.OfferFilter{}, []core.ID{pickup, buddy}},
		"mine":            {volunteers.OfferFilter{Mine: true}, []core.ID{pickup, buddy}},
		"buddies":         {volunteers.OfferFilter{Kind: &kind}, []core.ID{buddy}},
		"Yoruba":          {volunteers.OfferFilter{Language: "yo"}, []core.ID{pickup}},
		"half a code":     {volunteers.OfferFilter{Language: "y"}, nil},
		"on a Monday":     {volunteers.OfferFilter{On: date(2026, 12, 7)}, []core.ID{pickup, buddy}},
		"on a Tuesday":    {volunteers.OfferFilter{On: date(2026, 12, 8)}, []core.ID{buddy}},
		"next year":       {volunteers.OfferFilter{On: date(2027, 1, 4)}, []core.ID{buddy}},
		"in another town": {volunteers.OfferFilter{Outcode: "RH1"}, []core.ID{pickup}},
		"at Gatwick":      {volunteers.OfferFilter{Airport: "lgw"}, []core.ID{buddy}},
	} {
		t.Run(name, func(t *testing.T) {
			var ids []core.ID
			for _, row := range must[[]volunteers.OfferRow](t)(s.Offers(ctx, want.filter)) {
				ids = append(ids, row.Offer)
			}
			if !slices.Equal(ids, want.offers) {
				t.Errorf("found %v, not %v", ids, want.offers)
			}
		})
	}

	arrival := storetest.Do(t, s, storetest.Nurse(date(2026, 12, 7), "Adaeze", "Nwosu")).Began[0]
	meeting := storetest.Do(t, s, volunteers.AskVolunteer{Offer: pickup, Arrival: arrival}).Began[0]
	meets := storetest.Do(t, s, volunteers.AskVolunteer{Offer: buddy, Arrival: arrival}).Began[0]
	kinds := taskKinds(t, s)
	if !slices.Equal(kinds, []core.TaskKind{command.TaskAnswerPairing, command.TaskAnswerPairing}) {
		t.Errorf("a volunteer who was asked has the tasks %v", kinds)
	}
	asked := must[[]volunteers.PairingRow](t)(s.Pairings(ctx, volunteers.PairingFilter{Offer: buddy}))[0]
	expect.Equal(t, asked.Job, "Nurse at Royal Surrey NHS Foundation Trust")
	expect.Equal(t, asked.Lead, must[command.Me](t)(s.Me(ctx)).Name)
	storetest.Do(t, s, volunteers.AnswerPairing{Pairing: meeting, Accept: true})
	storetest.Do(t, s, volunteers.AnswerPairing{Pairing: meets, Accept: true})
	storetest.Do(t, s, volunteers.LogContact{Pairing: meets, How: core.ContactCall})
	row := must[[]guests.ArrivalRow](t)(s.Arrivals(ctx, guests.ArrivalFilter{}))[0]
	expect.Equal(t, row.HasPickup, true)
	expect.Equal(t, row.Pickup, core.PairingAccepted)
	expect.Equal(t, row.HasBuddy, true)
	expect.Equal(t, row.Buddy, core.PairingAccepted)
	d := must[volunteers.OfferDetail](t)(s.OfferDetail(ctx, pickup))
	expect.Equal(t, d.State, core.OfferOpen)
	expect.Equal(t, d.Taken, 1)
	expect.Equal(t, d.Title, "Airport pickup")
	expect.Equal(t, d.Note, "I have a small car.")
	expect.Equal(t, d.Volunteer, "Maya Okafor")
	expect.Equal(t, d.Mine, true)
	open := must[[]volunteers.OfferRow](t)(s.Offers(ctx, volunteers.OfferFilter{OpenOnly: true}))
	expect.Len(t, open, 2)
	expect.Equal(t, open[1].Offer, buddy)
	pairings := must[[]volunteers.PairingRow](t)(s.Pairings(ctx, volunteers.PairingFilter{Mine: true, Open: true}))
	expect.Len(t, pairings, 2)
	expect.Equal(t, pairings[0].Guest, "Adaeze Nwosu")
	expect.Equal(t, pairings[0].Side, core.SideHost)
	p := pairings[slices.IndexFunc(pairings, func(p volunteers.PairingRow) bool { return p.Pairing == meeting })]
	expect.Equal(t, p.Flight, "BA 076")
	expect.NotEqual(t, p.At, 0)
	expect.Equal(t, p.Kind, core.OfferPickup)
	p = pairings[slices.IndexFunc(pairings, func(p volunteers.PairingRow) bool { return p.Pairing == meets })]
	expect.Len(t, p.Contacts, 1)
	expect.Equal(t, p.Contacts[0].How, core.ContactCall)
	c.SetDay(date(2026, 12, 8))
	if task := must[query.Today](t)(s.Today(ctx)).Tasks; !slices.ContainsFunc(task, func(t command.Task) bool { return t.Kind == command.TaskFinishPairing && t.About == meeting }) {
		t.Errorf("after the flight the tasks are %+v", task)
	}
	c.SetDay(date(2027, 3, 1))
	rows := must[[]volunteers.OfferRow](t)(s.Offers(ctx, volunteers.OfferFilter{}))
	if rows[0].State != core.OfferClosed || rows[1].State != core.OfferLapsed {
		t.Errorf("in the spring the offers are %s and %s", rows[0].State, rows[1].State)
	}
}
