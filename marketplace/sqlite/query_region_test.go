package sqlite_test

import (
	"testing"

	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/region"
	"settle.example/settle/marketplace/rentcap"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
)

// capForEngland gives a new system every rental area, so that Home does not ask for the rest.
func capForEngland(t *testing.T) func(*sqlite.Founding) {
	reference, err := assets.Builtin()
	expect.NoError(t, err)
	return func(f *sqlite.Founding) {
		f.Cap.Areas = rentcap.FirstCap(reference, f.Cap.From).Areas
	}
}

func TestHostAndCoordinatorHearOfADearerArea(t *testing.T) {
	s, _ := found(t, capForEngland(t))
	home := do(t, s, rooms.AddHome{LodgerLimit: 1, Address: "1 Mill Lane"}).Began[0]
	do(t, s, room(func(c *rooms.ListRoom) { c.Facts.Home, c.Facts.Area = home, "Central London" }))
	expect.Equal(t, taskKinds(t, s), []core.TaskKind{"check_areas", "check_room_area"})
	do(t, s, region.ConfirmAreas{Rooms: must[[]region.Mismatch](t)(s.AreaMismatches(ctx))[0].Rooms})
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
