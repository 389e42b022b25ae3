package sqlite_test

import (
	"testing"

	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/region"
	"settle.example/settle/marketplace/rents"
	"settle.example/settle/marketplace/sqlite"
)

// capForEngland gives a new system every rental area, so that Home does not ask for the rest.
func capForEngland(t *testing.T) func(*sqlite.Founding) {
	return func(f *sqlite.Founding) {
		f.Cap.Areas = rents.FirstCap(must[*assets.Reference](t)(assets.Builtin()), f.Cap.From).Areas
	}
}

func TestHostAndCoordinatorHearOfADearerArea(t *testing.T) {
	s, _ := found(t, capForEngland(t))
	home := do(t, s, marketplace.AddHome{LodgerLimit: 1, Address: "1 Mill Lane"}).Began[0]
	do(t, s, room(func(c *marketplace.ListRoom) { c.Facts.Home, c.Facts.Area = home, "Central London" }))
	expect.Equal(t, taskKinds(t, s), []marketplace.TaskKind{"check_areas", "check_room_area"})
	do(t, s, region.ConfirmAreas{Rooms: must[[]region.Mismatch](t)(s.AreaMismatches(ctx))[0].Rooms})
	expect.Len(t, taskKinds(t, s), 0)
}

func TestOnlyACoordinatorsCorrectionsCount(t *testing.T) {
	w := markettest.NewWorld(t)
	lead := w.Join("Bea Moss", "RA2", marketplace.RoleLead|marketplace.RoleHost)
	for _, fact := range []marketplace.Fact{
		&marketplace.OutcodeSet{Outcode: "GU2", Area: "Walton"},
		&marketplace.SiteRecorded{Code: "RA201", Employer: "RA2", Postcode: "GU1 1AA"},
		&marketplace.AreaConfirmed{Room: marketplace.ID{1}, Outcode: "GU2", Area: "Walton"},
	} {
		for _, author := range []*markettest.Device{lead, w.Founder} {
			ref := author.Write(marketplace.Draft{Fact: fact})[0]
			entry := &marketplace.Entry{Ref: ref, Subject: marketplace.SubjectOf(ref), Fact: fact}
			inEffect, _ := marketplace.FoldStatement(w.Founder.View().System(), []*marketplace.Entry{entry})
			expect.Equal(t, inEffect != nil, author == w.Founder, fact.Kind())
		}
	}
}
