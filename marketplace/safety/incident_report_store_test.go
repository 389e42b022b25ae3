package safety_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func TestANewTrustKnowsWhichHostToAvoid(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleHost)
	k.BookWithHana()
	k.MoveIn()
	k.Do(k.Lead, safety.RecordChoice{Booking: k.WithHana, Agreed: true})
	k.Do(k.Lead, safety.Answers{Booking: k.WithHana, From: core.SideGuest, Safe: core.WishNo, Going: safety.GoingBadly})
	k.Do(k.Coordinator, safety.ResumePlacements{Subject: k.Person(k.Hana), Note: "Looked into."})
	early := storetest.Invite(t, k.Coordinator, k.Clock, t.TempDir(), "Ned Lead", "RTP", core.RoleLead)
	k.Do(k.Coordinator, arrivals.MoveArrival{Arrival: k.Guest, Org: "RTP"})
	late := storetest.Invite(t, k.Coordinator, k.Clock, t.TempDir(), "Nia Lead", "RTP", core.RoleLead)
	for _, lead := range []*sqlite.Store{early, late} {
		storetest.Exchange(t, k.Coordinator, lead)
		avoided := storetest.Must(safety.ReadAll(t.Context(), lead, safety.Guards{}.Avoided))
		expect.Equal(t, avoided, map[core.ID][]core.ID{k.Person(k.Hana): {k.Guest}})
		k.WantNone("the new lead's pages", k.Pages(lead), "Safety incident")
	}
}

func TestAReportIsHiddenFromAGuestsEarlierHostAndDriver(t *testing.T) {
	for _, tie := range []func(*storetest.KeptAway){
		func(k *storetest.KeptAway) {
			k.BookWithHana()
			k.MoveIn()
			k.Do(k.Lead, bookings.MarkLeft{Booking: k.WithHana})
		},
		func(k *storetest.KeptAway) { k.MatchWithHana(core.OfferPickup) },
	} {
		k := storetest.NewKeptAway(t, core.RoleHost|core.RoleVolunteer|core.RoleLead)
		tie(k)
		k.Do(k.Lead, safety.Report{Person: k.Guest, Kind: safety.KindSafety, Text: "She was frightened."})
		k.WantAll("the coordinator's pages", k.Pages(k.Coordinator), "Safety incident")
		k.WantNone("their pages", k.Pages(k.Hana), "Safety incident")
	}
}
