package sqlite_test

import (
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
)

func TestWelcomeIsSeen(t *testing.T) {
	s, c := found(t, capForEngland(t))
	pickup := do(t, s, marketplace.MakeOffer{Facts: marketplace.OfferFacts{
		Kind: marketplace.OfferPickup, Languages: []string{"en", "yo"}, Airports: []string{"lhr"}, Days: 1 << 0, Capacity: 1, Until: date(2026, 12, 31),
	}, Note: "I have a small car."}).Began[0]
	buddy := do(t, s, marketplace.MakeOffer{Facts: marketplace.OfferFacts{Kind: marketplace.OfferBuddy, Languages: []string{"y"}[:0], Outcodes: []string{"GU2"}, Capacity: 2}, Title: "Coffee on Sundays"}).Began[0]
	kind := marketplace.OfferBuddy
	for name, want := range map[string]struct {
		filter marketplace.OfferFilter
		offers []marketplace.ID
	}{
		"all":             {marketplace.OfferFilter{}, []marketplace.ID{pickup, buddy}},
		"mine":            {marketplace.OfferFilter{Mine: true}, []marketplace.ID{pickup, buddy}},
		"buddies":         {marketplace.OfferFilter{Kind: &kind}, []marketplace.ID{buddy}},
		"Yoruba":          {marketplace.OfferFilter{Language: "yo"}, []marketplace.ID{pickup}},
		"half a code":     {marketplace.OfferFilter{Language: "y"}, nil},
		"on a Monday":     {marketplace.OfferFilter{On: date(2026, 12, 7)}, []marketplace.ID{pickup, buddy}},
		"on a Tuesday":    {marketplace.OfferFilter{On: date(2026, 12, 8)}, []marketplace.ID{buddy}},
		"next year":       {marketplace.OfferFilter{On: date(2027, 1, 4)}, []marketplace.ID{buddy}},
		"in another town": {marketplace.OfferFilter{Outcode: "RH1"}, []marketplace.ID{pickup}},
		"at Gatwick":      {marketplace.OfferFilter{Airport: "lgw"}, []marketplace.ID{buddy}},
	} {
		t.Run(name, func(t *testing.T) {
			var ids []marketplace.ID
			for _, row := range must[[]marketplace.OfferRow](t)(s.Offers(ctx, want.filter)) {
				ids = append(ids, row.Offer)
			}
			if !slices.Equal(ids, want.offers) {
				t.Errorf("found %v, not %v", ids, want.offers)
			}
		})
	}

	arrival := do(t, s, nurse(date(2026, 12, 7), "Adaeze", "Nwosu")).Began[0]
	meeting := do(t, s, marketplace.AskVolunteer{Offer: pickup, Arrival: arrival}).Began[0]
	meets := do(t, s, marketplace.AskVolunteer{Offer: buddy, Arrival: arrival}).Began[0]
	kinds := taskKinds(t, s)
	if !slices.Equal(kinds, []marketplace.TaskKind{marketplace.TaskAnswerPairing, marketplace.TaskAnswerPairing}) {
		t.Errorf("a volunteer who was asked has the tasks %v", kinds)
	}
	asked := must[[]marketplace.PairingRow](t)(s.Pairings(ctx, marketplace.PairingFilter{Offer: buddy}))[0]
	expect.Equal(t, asked.Job, "Nurse at Royal Surrey NHS Foundation Trust")
	expect.Equal(t, asked.Lead, must[marketplace.Me](t)(s.Me(ctx)).Name)
	do(t, s, marketplace.AnswerPairing{Pairing: meeting, Accept: true})
	do(t, s, marketplace.AnswerPairing{Pairing: meets, Accept: true})
	do(t, s, marketplace.LogContact{Pairing: meets, How: marketplace.ContactCall})
	row := must[[]marketplace.ArrivalRow](t)(s.Arrivals(ctx, marketplace.ArrivalFilter{}))[0]
	expect.Equal(t, row.HasPickup, true)
	expect.Equal(t, row.Pickup, marketplace.PairingAccepted)
	expect.Equal(t, row.HasBuddy, true)
	expect.Equal(t, row.Buddy, marketplace.PairingAccepted)
	d := must[marketplace.OfferDetail](t)(s.OfferDetail(ctx, pickup))
	expect.Equal(t, d.State, marketplace.OfferOpen)
	expect.Equal(t, d.Taken, 1)
	expect.Equal(t, d.Title, "Airport pickup")
	expect.Equal(t, d.Note, "I have a small car.")
	expect.Equal(t, d.Volunteer, "Maya Okafor")
	expect.Equal(t, d.Mine, true)
	open := must[[]marketplace.OfferRow](t)(s.Offers(ctx, marketplace.OfferFilter{OpenOnly: true}))
	expect.Len(t, open, 2)
	expect.Equal(t, open[1].Offer, buddy)
	pairings := must[[]marketplace.PairingRow](t)(s.Pairings(ctx, marketplace.PairingFilter{Mine: true, Open: true}))
	expect.Len(t, pairings, 2)
	expect.Equal(t, pairings[0].Guest, "Adaeze Nwosu")
	expect.Equal(t, pairings[0].Side, marketplace.SideHost)
	p := pairings[slices.IndexFunc(pairings, func(p marketplace.PairingRow) bool { return p.Pairing == meeting })]
	expect.Equal(t, p.Flight, "BA 076")
	expect.NotEqual(t, p.At, 0)
	expect.Equal(t, p.Kind, marketplace.OfferPickup)
	p = pairings[slices.IndexFunc(pairings, func(p marketplace.PairingRow) bool { return p.Pairing == meets })]
	expect.Len(t, p.Contacts, 1)
	expect.Equal(t, p.Contacts[0].How, marketplace.ContactCall)
	c.set(date(2026, 12, 8))
	if task := must[marketplace.Today](t)(s.Today(ctx)).Tasks; !slices.ContainsFunc(task, func(t marketplace.Task) bool { return t.Kind == marketplace.TaskFinishPairing && t.About == meeting }) {
		t.Errorf("after the flight the tasks are %+v", task)
	}
	c.set(date(2027, 3, 1))
	rows := must[[]marketplace.OfferRow](t)(s.Offers(ctx, marketplace.OfferFilter{}))
	if rows[0].State != marketplace.OfferClosed || rows[1].State != marketplace.OfferLapsed {
		t.Errorf("in the spring the offers are %s and %s", rows[0].State, rows[1].State)
	}
}

func TestWhoTakesPart(t *testing.T) {
	s, _ := found(t)
	do(t, s, marketplace.InvitePerson{Name: "Abel Hughes", Org: "RXX", Roles: marketplace.RoleHost})
	members := must[[]marketplace.MemberRow](t)(s.Members(ctx))
	expect.Len(t, members, 2)
	expect.Equal(t, members[0].Name, "Abel Hughes")
	expect.Len(t, members[0].Devices, 0)
	expect.Equal(t, members[0].This, false)
	expect.Equal(t, members[1].Name, "Maya Okafor")
	expect.Len(t, members[1].Devices, 1)
	expect.Equal(t, members[1].This, true)
	orgs := must[[]marketplace.OrgRow](t)(s.Organisations(ctx))
	expect.Len(t, orgs, 5)
	expect.Equal(t, slices.IsSortedFunc(orgs, func(a, b marketplace.OrgRow) int {
		return strings.Compare(strings.ToLower(a.NameText), strings.ToLower(b.NameText))
	}), true)
	me := must[marketplace.Me](t)(s.Me(ctx))
	expect.Equal(t, me.System, "Surrey Heartlands rehearsal")
	expect.Equal(t, me.OrgName, "Royal Surrey NHS Foundation Trust")
	expect.Equal(t, me.Roles.Has(marketplace.RoleLead), true)
}

// What has no effect is kept and shown.
func TestAuditShowsWhatHasNoEffect(t *testing.T) {
	var hostile marketplace.Ref
	w, s := past(t, markettest.HistoryOptions{Seed: 3, Rooms: 2, Days: 5}, func(w *markettest.World) {
		hostile = w.Founder.Write(marketplace.Draft{
			Subject: w.RoomIDs()[0], Fact: &marketplace.KeeperBlocked{Ranges: []marketplace.Range{w.Stay(10, 5)}},
		})[0]
	})
	rows := must[[]marketplace.AuditRow](t)(s.Audit(ctx))
	i := slices.IndexFunc(rows, func(r marketplace.AuditRow) bool { return r.Ref == hostile })
	expect.AtLeast(t, i, 0)
	expect.Equal(t, rows[i].Outcome, marketplace.Void)
	expect.Equal(t, rows[i].Why, "not_keeper")
	expect.Equal(t, rows[i].By, "Maya Okafor")
	expect.Equal(t, rows[i].Kind, "keeper.blocked")
	expect.Equal(t, rows[i].Subject, w.RoomIDs()[0])
}
