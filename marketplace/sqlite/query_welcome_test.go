package sqlite_test

import (
	"slices"
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/volunteers"
)

func TestWelcomeIsSeen(t *testing.T) {
	s, c := found(t, capForEngland(t))
	pickup := do(t, s, volunteers.MakeOffer{Facts: core.OfferFacts{
		Kind: core.OfferPickup, Languages: []string{"en", "yo"}, Airports: []string{"lhr"}, Days: 1 << 0, Capacity: 1, Until: date(2026, 12, 31),
	}, Note: "I have a small car."}).Began[0]
	buddy := do(t, s, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferBuddy, Languages: []string{"y"}[:0], Outcodes: []string{"GU2"}, Capacity: 2}, Title: "Coffee on Sundays"}).Began[0]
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

	arrival := do(t, s, nurse(date(2026, 12, 7), "Adaeze", "Nwosu")).Began[0]
	meeting := do(t, s, volunteers.AskVolunteer{Offer: pickup, Arrival: arrival}).Began[0]
	meets := do(t, s, volunteers.AskVolunteer{Offer: buddy, Arrival: arrival}).Began[0]
	kinds := taskKinds(t, s)
	if !slices.Equal(kinds, []core.TaskKind{command.TaskAnswerPairing, command.TaskAnswerPairing}) {
		t.Errorf("a volunteer who was asked has the tasks %v", kinds)
	}
	asked := must[[]volunteers.PairingRow](t)(s.Pairings(ctx, volunteers.PairingFilter{Offer: buddy}))[0]
	expect.Equal(t, asked.Job, "Nurse at Royal Surrey NHS Foundation Trust")
	expect.Equal(t, asked.Lead, must[command.Me](t)(s.Me(ctx)).Name)
	do(t, s, volunteers.AnswerPairing{Pairing: meeting, Accept: true})
	do(t, s, volunteers.AnswerPairing{Pairing: meets, Accept: true})
	do(t, s, volunteers.LogContact{Pairing: meets, How: core.ContactCall})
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
	c.set(date(2026, 12, 8))
	if task := must[query.Today](t)(s.Today(ctx)).Tasks; !slices.ContainsFunc(task, func(t command.Task) bool { return t.Kind == command.TaskFinishPairing && t.About == meeting }) {
		t.Errorf("after the flight the tasks are %+v", task)
	}
	c.set(date(2027, 3, 1))
	rows := must[[]volunteers.OfferRow](t)(s.Offers(ctx, volunteers.OfferFilter{}))
	if rows[0].State != core.OfferClosed || rows[1].State != core.OfferLapsed {
		t.Errorf("in the spring the offers are %s and %s", rows[0].State, rows[1].State)
	}
}

func TestWhoTakesPart(t *testing.T) {
	s, _ := found(t)
	do(t, s, members.InvitePerson{Name: "Abel Hughes", Org: "RXX", Roles: core.RoleHost})
	theMembers := must[[]query.MemberRow](t)(s.Members(ctx))
	expect.Len(t, theMembers, 2)
	expect.Equal(t, theMembers[0].Name, "Abel Hughes")
	expect.Len(t, theMembers[0].Devices, 0)
	expect.Equal(t, theMembers[0].This, false)
	expect.Equal(t, theMembers[1].Name, "Maya Okafor")
	expect.Len(t, theMembers[1].Devices, 1)
	expect.Equal(t, theMembers[1].This, true)
	orgs := must[[]members.OrgRow](t)(s.Organisations(ctx))
	expect.Len(t, orgs, 5)
	expect.Equal(t, slices.IsSortedFunc(orgs, func(a, b members.OrgRow) int {
		return strings.Compare(strings.ToLower(a.NameText), strings.ToLower(b.NameText))
	}), true)
	me := must[command.Me](t)(s.Me(ctx))
	expect.Equal(t, me.System, "Surrey Heartlands rehearsal")
	expect.Equal(t, me.OrgName, "Royal Surrey NHS Foundation Trust")
	expect.Equal(t, me.Roles.Has(core.RoleLead), true)
}

// What has no effect is kept and shown.
func TestAuditShowsWhatHasNoEffect(t *testing.T) {
	var hostile core.Ref
	w, s := past(t, markettest.HistoryOptions{Seed: 3, Rooms: 2, Days: 5}, func(w *markettest.World) {
		hostile = w.Founder.Write(core.Draft{
			Subject: w.RoomIDs()[0], Fact: &core.KeeperBlocked{Ranges: []core.Range{w.Stay(10, 5)}},
		})[0]
	})
	rows := must[[]query.AuditRow](t)(s.Audit(ctx))
	i := slices.IndexFunc(rows, func(r query.AuditRow) bool { return r.Ref == hostile })
	expect.AtLeast(t, i, 0)
	expect.Equal(t, rows[i].Outcome, core.Void)
	expect.Equal(t, rows[i].Why, "not_keeper")
	expect.Equal(t, rows[i].By, "Maya Okafor")
	expect.Equal(t, rows[i].Kind, "keeper.blocked")
	expect.Equal(t, rows[i].Subject, w.RoomIDs()[0])
}
