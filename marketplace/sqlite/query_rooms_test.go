package sqlite_test

import (
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite/storetest"
)

func TestRoomsAreFound(t *testing.T) {
	s, c := storetest.Found(t, storetest.CapForEngland(t))
	own := lodging(t, s)
	imported := storetest.Do(t, s, storetest.Listing(func(c *rooms.ListRoom) {
		c.Facts.Import, c.Facts.Pending, c.Facts.Outcode = [16]byte{7}, true, "RH1"
		c.Words.Title, c.Contact.Reference, c.Week, c.Safety = "Imported room", "R0001", 9000, rooms.RoomSafety{}
	})).Began[0]
	storetest.Do(t, s, rooms.SetListingState{Room: own, To: core.RoomPaused})
	paused, lapsed := core.RoomPaused, core.RoomLapsed
	for name, want := range map[string]struct {
		filter rooms.RoomFilter
		rooms  []core.ID
	}{
		"all":           {rooms.RoomFilter{}, []core.ID{own, imported}},
		"mine":          {rooms.RoomFilter{Mine: true}, []core.ID{own, imported}},
		"paused":        {rooms.RoomFilter{State: &paused}, []core.ID{own}},
		"lapsed":        {rooms.RoomFilter{State: &lapsed}, nil},
		"to complete":   {rooms.RoomFilter{Pending: true}, []core.ID{imported}},
		"a title":       {rooms.RoomFilter{Text: "imported"}, []core.ID{imported}},
		"an area":       {rooms.RoomFilter{Text: "guildf"}, []core.ID{own, imported}},
		"a host":        {rooms.RoomFilter{Text: "okafor"}, []core.ID{own}},
		"another trust": {rooms.RoomFilter{HostOrg: "RTP"}, nil},
		"over the cap":  {rooms.RoomFilter{Reprice: true}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			var ids []core.ID
			for _, row := range must[[]rooms.RoomRow](t)(s.Rooms(ctx, want.filter)) {
				ids = append(ids, row.Room)
			}
			if n := must[int](t)(s.CountRooms(ctx, want.filter)); n != len(want.rooms) || !slices.Equal(ids, want.rooms) {
				t.Errorf("found %v and counted %d, not %v", ids, n, want.rooms)
			}
		})
	}
	rows := must[[]rooms.RoomRow](t)(s.Rooms(ctx, rooms.RoomFilter{Pending: true}))
	expect.Equal(t, rows[0].Ref, "R0001")
	expect.Equal(t, rows[0].CapWeek, 13866)
	expect.Equal(t, rows[0].Pending, true)
	d := must[rooms.RoomDetail](t)(s.RoomDetail(ctx, own))
	expect.Equal(t, d.Mine, true)
	expect.Equal(t, d.KeptHere, true)
	expect.Equal(t, d.Address, "1 Mill Lane, Guildford GU2 7XX")
	expect.Equal(t, d.Phone, "01632 960123")
	expect.Equal(t, d.Email, "host@example.org")
	expect.Equal(t, d.Description, "On the second floor.")
	expect.Equal(t, d.Rules, "No shoes indoors.")
	expect.Equal(t, d.Safety[core.FieldVouchedBy], "Ward manager")
	expect.Equal(t, d.CapPercent, 90)
	expect.NotEqual(t, d.CapSource, "")
	expect.Equal(t, d.HostOrgName, "Royal Surrey NHS Foundation Trust")
	expect.Equal(t, d.StateNow, core.RoomPaused)
	homes := must[[]rooms.HomeRow](t)(s.Homes(ctx))
	expect.Len(t, homes, 1)
	expect.Equal(t, homes[0].Address, d.Address)
	expect.Equal(t, homes[0].RoomCount, 1)
	expect.Equal(t, homes[0].Facts.LodgerLimit, 2)
	expect.Equal(t, homes[0].Outcode, d.Facts.Outcode)
	expect.Equal(t, homes[0].Area, d.Facts.Area)

	// A lower cap from tomorrow marks what is over it, and takes it out of the search.
	c.Time = c.Time.AddDate(0, 0, 1)
	areas := must[[]rooms.CapPolicy](t)(s.CapPolicies(ctx))[0].Areas
	lower := rooms.SetCap{Percent: 50, From: core.DateOf(c.Time), Source: "A council of hosts"}
	for _, a := range areas {
		lower.Areas = append(lower.Areas, a)
	}
	preview := must[rooms.CapPreview](t)(s.RoomsOver(ctx, lower))
	expect.Equal(t, preview.Live, 1) // the other room is paused
	expect.Equal(t, preview.Over, 1)
	expect.Len(t, preview.In, 1)
	expect.Equal(t, preview.In[0], rooms.AreaCount{Area: "Guildford", Rooms: 1})
	same := must[rooms.CapPreview](t)(s.RoomsOver(ctx, rooms.SetCap{Percent: 90, Areas: lower.Areas}))
	expect.Equal(t, same.Live, 1)
	expect.Equal(t, same.Over, 0)
	expect.Len(t, same.In, 0)
	storetest.Do(t, s, lower)
	if n := must[int](t)(s.CountRooms(ctx, rooms.RoomFilter{Reprice: true})); n != 2 {
		t.Errorf("%d rooms are to re-price", n)
	}
	expect.Len(t, must[[]bookings.RoomHit](t)(s.FindRooms(ctx, bookings.RoomSearch{})), 0) // rooms over the cap are not found
	policies := must[[]rooms.CapPolicy](t)(s.CapPolicies(ctx))
	expect.Len(t, policies, 2)
	expect.Equal(t, policies[0].Now, true)
	expect.Equal(t, policies[1].Now, false)
	expect.Equal(t, policies[0].Over, 1)
	expect.Equal(t, policies[0].Source, "A council of hosts")
	expect.Equal(t, policies[0].By, "Maya Okafor")
	kinds := taskKinds(t, s)
	if !slices.Equal(kinds, []core.TaskKind{"check_areas", command.TaskReprice, command.TaskCompleteRoom}) {
		t.Errorf("the tasks are %v", kinds)
	}
}
