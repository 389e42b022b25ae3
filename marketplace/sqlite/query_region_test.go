package sqlite_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/region"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func TestHostAndCoordinatorHearOfADearerArea(t *testing.T) {
	s, _ := storetest.Found(t, storetest.CapForEngland(t))
	home := storetest.Do(t, s, rooms.AddHome{LodgerLimit: 1, Address: "1 Mill Lane"}).Began[0]
	storetest.Do(t, s, storetest.Listing(func(c *rooms.ListRoom) { c.Facts.Home, c.Facts.Area = home, "Central London" }))
	expect.Equal(t, taskKinds(t, s), []core.TaskKind{"check_areas", "check_room_area"})
	storetest.Do(t, s, region.ConfirmAreas{Rooms: must[[]region.Mismatch](t)(s.AreaMismatches(ctx))[0].Rooms})
	expect.Len(t, taskKinds(t, s), 0)
}

func TestOnlyACoordinatorsCorrectionsCount(t *testing.T) {
	w := markettest.NewWorld(t)
	lead := w.Join("Bea Moss", "RA2", core.RoleLead|core.RoleHost)
	for _, fact := range []core.Fact{
		&core.OutcodeSet{Outcode: "GU2", Area: "Walton"},
		&core.SiteRecorded{Code: "RA201", Employer: "RA2", Postcode: "GU1 1AA"},
		&core.AreaConfirmed{Room: core.ID{1}, Outcode: "GU2", Area: "Walton"},
	} {
		for _, author := range []*markettest.Device{lead, w.Founder} {
			ref := author.Write(core.Draft{Fact: fact})[0]
			entry := &core.Entry{Ref: ref, Subject: core.SubjectOf(ref), Fact: fact}
			inEffect, _ := core.FoldStatement(w.Founder.View().System(), []*core.Entry{entry})
			expect.Equal(t, inEffect != nil, author == w.Founder, fact.Kind())
		}
	}
}
