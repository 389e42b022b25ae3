package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
)

func TestADriverWhoseRequestHasLapsedIsNotShownTheTown(t *testing.T) {
	k := storetest.NewKeptAway(t, core.RoleVolunteer)
	offer := k.Do(k.Hana, volunteers.MakeOffer{Facts: core.OfferFacts{Kind: core.OfferPickup, Capacity: 1}})
	asked := k.Do(k.Lead, volunteers.AskVolunteer{Offer: offer, Arrival: k.Guest})
	k.Book(k.NewHost, k.NewRoom)
	expect.Equal(t, storetest.Must(k.Hana.Plan(t.Context(), asked)).Going, "Guildford GU2")
	k.Clock.SetDay(k.Dates.From + 1)
	expect.Equal(t, storetest.Must(k.Hana.Plan(t.Context(), asked)).Going, "")
}
