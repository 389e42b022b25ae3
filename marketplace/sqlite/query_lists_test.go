package sqlite_test

import (
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/rooms"
)

func TestArrivalsAreFoundAndSortedByNamesThatAreSealed(t *testing.T) {
	s, c := found(t)
	r := lodging(t, s)
	ids := map[string]core.ID{}
	for i, name := range []string{"Zara", "Adaeze", "Milan", "Beatriz"} {
		ids[name] = do(t, s, nurse(date(2026, 12, 7)+core.Date(i), name, "Nwosu", func(c *arrivals.RecordArrival) {
			c.Facts.Group = []string{"nurse", "midwife", "doctor", "nurse"}[i]
			c.Facts.Needs = core.NeedStepFree
		})).Began[0]
	}
	stay := core.Range{From: date(2026, 12, 8), To: date(2027, 1, 5)}
	b := do(t, s, bookings.RequestBooking{Room: r, Arrivals: []core.ID{ids["Adaeze"]}, Dates: stay}).Began[0]
	do(t, s, bookings.AcceptBooking{Booking: b})
	do(t, s, arrivals.CloseArrival{Arrival: ids["Beatriz"], Reason: core.ReasonArrivalCancelled})

	for name, want := range map[string]struct {
		filter guests.ArrivalFilter
		names  []string
	}{
		"by landing":         {guests.ArrivalFilter{}, []string{"Zara Nwosu", "Adaeze Nwosu", "Milan Nwosu"}},
		"latest first":       {guests.ArrivalFilter{Desc: true}, []string{"Milan Nwosu", "Adaeze Nwosu", "Zara Nwosu"}},
		"by name":            {guests.ArrivalFilter{Sort: "name", Closed: true}, []string{"Adaeze Nwosu", "Beatriz Nwosu", "Milan Nwosu", "Zara Nwosu"}},
		"by name, page two":  {guests.ArrivalFilter{Sort: "name", Offset: 2, Limit: 2}, []string{"Zara Nwosu"}},
		"by name, backwards": {guests.ArrivalFilter{Sort: "name", Desc: true, Limit: 1}, []string{"Zara Nwosu"}},
		"by bed":             {guests.ArrivalFilter{Sort: "bed", Desc: true}, []string{"Adaeze Nwosu", "Milan Nwosu", "Zara Nwosu"}},
		"by group":           {guests.ArrivalFilter{Sort: "group"}, []string{"Milan Nwosu", "Adaeze Nwosu", "Zara Nwosu"}},
		"without a bed":      {guests.ArrivalFilter{WithoutBed: true}, []string{"Zara Nwosu", "Milan Nwosu"}},
		"on one day":         {guests.ArrivalFilter{From: date(2026, 12, 8), To: date(2026, 12, 9)}, []string{"Adaeze Nwosu"}},
		"of another trust":   {guests.ArrivalFilter{Org: "RXX"}, []string{}},
		"with a name":        {guests.ArrivalFilter{Text: " mILan "}, []string{"Milan Nwosu"}},
		"family name first":  {guests.ArrivalFilter{Text: "Nwosu, Mílan"}, []string{"Milan Nwosu"}},
		"with an airport":    {guests.ArrivalFilter{Text: "lhr", Limit: 1}, []string{"Zara Nwosu"}},
		"with a reference":   {guests.ArrivalFilter{Text: "a001", Limit: 2}, []string{"Zara Nwosu", "Adaeze Nwosu"}},
		"with a wildcard":    {guests.ArrivalFilter{Text: "%"}, []string{}},
	} {
		t.Run(name, func(t *testing.T) {
			names := []string{}
			for _, row := range must[[]guests.ArrivalRow](t)(s.Arrivals(ctx, want.filter)) {
				names = append(names, row.Name)
			}
			if !slices.Equal(names, want.names) {
				t.Errorf("the rows are %q, not %q", names, want.names)
			}
			if want.filter.Limit == 0 {
				if n := must[int](t)(s.CountArrivals(ctx, want.filter)); n != len(want.names) {
					t.Errorf("counted %d", n)
				}
			}
		})
	}

	d := must[arrivals.ArrivalDetail](t)(s.ArrivalDetail(ctx, ids["Adaeze"]))
	expect.Equal(t, d.Given, "Adaeze")
	expect.Equal(t, d.Family, "Nwosu")
	expect.Equal(t, d.Flight, "BA 076")
	expect.Equal(t, d.Email, "nurse@example.org")
	expect.Equal(t, d.Ref, "A001")
	expect.Equal(t, d.Mine, true)
	expect.Equal(t, d.Needs, core.NeedStepFree)
	expect.Equal(t, d.Booking, b)
	expect.Equal(t, d.BedState, core.StateAccepted)
	expect.Equal(t, d.BedRoom, r)
	expect.Len(t, d.Bookings, 1)
	// An acceptance that nobody confirmed is no bed any more.
	c.set(date(2026, 11, 20))
	if n := must[int](t)(s.CountArrivals(ctx, guests.ArrivalFilter{WithoutBed: true})); n != 3 {
		t.Errorf("after the deadline %d are without a bed", n)
	}
	c.set(date(2026, 12, 4))
	tile := must[query.Today](t)(s.Today(ctx)).ArrivingIn7
	if n := must[int](t)(s.CountArrivals(ctx, guests.ArrivalFilter{Within7: true})); n != tile || n == 0 {
		t.Errorf("the home page counts %d within a week, and opens %d", tile, n)
	}
}

func TestBookingsAreFound(t *testing.T) {
	s, _ := found(t)
	r := lodging(t, s)
	residence := do(t, s, room(func(c *rooms.ListRoom) {
		c.Facts.Supply, c.Facts.Host, c.Facts.Outcode = core.SupplyTrust, core.ID{}, "GU16"
		c.Words.Title = "Residence, second floor"
	})).Began[0]
	var people []core.ID
	for _, name := range []string{"Zara", "Adaeze"} {
		people = append(people, do(t, s, nurse(date(2026, 12, 7), name, "Nwosu")).Began[0])
	}
	first := do(t, s, bookings.RequestBooking{Room: r, Arrivals: people[:1], Dates: core.Range{From: date(2026, 12, 7), To: date(2027, 1, 4)}}).Began[0]
	second := do(t, s, bookings.RequestBooking{Room: residence, Arrivals: people[1:], Dates: core.Range{From: date(2026, 12, 20), To: date(2027, 2, 1)}}).Began[0]
	do(t, s, bookings.AcceptBooking{Booking: second})
	for name, want := range map[string]struct {
		filter   bookings.BookingFilter
		bookings []core.ID
	}{
		"all":                 {bookings.BookingFilter{}, []core.ID{second, first}},
		"mine":                {bookings.BookingFilter{Mine: true}, []core.ID{second, first}},
		"of a room":           {bookings.BookingFilter{Room: r}, []core.ID{first}},
		"of an arrival":       {bookings.BookingFilter{Arrival: people[1]}, []core.ID{second}},
		"requested":           {bookings.BookingFilter{States: []core.BookingState{core.StateRequested, core.StateDraft}}, []core.ID{first}},
		"by guest's trust":    {bookings.BookingFilter{GuestOrg: "RA2"}, []core.ID{second, first}},
		"by another trust":    {bookings.BookingFilter{HostOrg: "RXX"}, nil},
		"in December":         {bookings.BookingFilter{From: date(2026, 12, 1), To: date(2026, 12, 20)}, []core.ID{first}},
		"the first night in":  {bookings.BookingFilter{Starts: core.Range{From: date(2026, 12, 1), To: date(2026, 12, 20)}}, []core.ID{first}},
		"none starts in":      {bookings.BookingFilter{Starts: core.Range{To: date(2026, 11, 1)}}, nil},
		"from the last day":   {bookings.BookingFilter{From: date(2027, 1, 4)}, []core.ID{second}},
		"a guest's name":      {bookings.BookingFilter{Text: "adaeze"}, []core.ID{second}},
		"a name with accents": {bookings.BookingFilter{Text: "Ádaeze"}, []core.ID{second}},
		"words in any order":  {bookings.BookingFilter{Text: "gu16 residence"}, []core.ID{second}},
		"a title":             {bookings.BookingFilter{Text: "RESIDENCE"}, []core.ID{second}},
		"an outcode":          {bookings.BookingFilter{Text: "gu16"}, []core.ID{second}},
		"a host's name":       {bookings.BookingFilter{Text: "Maya"}, []core.ID{first}},
		"a name and a state":  {bookings.BookingFilter{Text: "zara", States: []core.BookingState{core.StateAccepted}}, nil},
		"page two":            {bookings.BookingFilter{Offset: 1, Limit: 1}, []core.ID{first}},
		"by first night":      {bookings.BookingFilter{Sort: "dates"}, []core.ID{first, second}},
		"by last night":       {bookings.BookingFilter{Sort: "dates", Desc: true}, []core.ID{second, first}},
		"by guest":            {bookings.BookingFilter{Sort: "guest"}, []core.ID{second, first}},
		"by guest, Z first":   {bookings.BookingFilter{Sort: "guest", Desc: true}, []core.ID{first, second}},
		"by room":             {bookings.BookingFilter{Sort: "room"}, []core.ID{first, second}},
		"by room, Z first":    {bookings.BookingFilter{Sort: "room", Desc: true}, []core.ID{second, first}},
		"by rent":             {bookings.BookingFilter{Sort: "rent", Desc: true}, []core.ID{second, first}},
		"by state":            {bookings.BookingFilter{Sort: "state"}, []core.ID{first, second}},
		"by what is next":     {bookings.BookingFilter{Sort: "next"}, []core.ID{first, second}},
		"by guest, page two":  {bookings.BookingFilter{Sort: "guest", Offset: 1, Limit: 1}, []core.ID{first}},
		"by a strange order":  {bookings.BookingFilter{Sort: "colour"}, []core.ID{first, second}},
		"nothing like it":     {bookings.BookingFilter{Text: "_"}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			var ids []core.ID
			for _, row := range must[[]bookings.BookingRow](t)(s.Bookings(ctx, want.filter)) {
				ids = append(ids, row.Booking)
			}
			if !slices.Equal(ids, want.bookings) {
				t.Errorf("found %v, not %v (first %s, second %s)", ids, want.bookings, first, second)
			}
			if want.filter.Limit == 0 {
				if n := must[int](t)(s.CountBookings(ctx, want.filter)); n != len(want.bookings) {
					t.Errorf("counted %d", n)
				}
			}
		})
	}
	rows := must[[]bookings.BookingRow](t)(s.Bookings(ctx, bookings.BookingFilter{Room: r}))
	b := rows[0]
	expect.Equal(t, b.Guest, "Zara Nwosu")
	expect.Equal(t, b.Side, core.SideHost)
	expect.Equal(t, b.RoomTitle, "Quiet room near the hospital")
	expect.NotEqual(t, b.Deadline, 0)
}

func TestRoomsAreFound(t *testing.T) {
	s, c := found(t, capForEngland(t))
	own := lodging(t, s)
	imported := do(t, s, room(func(c *rooms.ListRoom) {
		c.Facts.Import, c.Facts.Pending, c.Facts.Outcode = [16]byte{7}, true, "RH1"
		c.Words.Title, c.Contact.Reference, c.Week, c.Safety = "Imported room", "R0001", 9000, rooms.RoomSafety{}
	})).Began[0]
	do(t, s, bookings.MoveRoom{Room: own, To: core.RoomPaused})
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
	c.now = c.now.AddDate(0, 0, 1)
	areas := must[[]rooms.CapPolicy](t)(s.CapPolicies(ctx))[0].Areas
	lower := rooms.SetCap{Percent: 50, From: core.DateOf(c.now), Source: "A council of hosts"}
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
	do(t, s, lower)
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

// Listings that an organisation looks after stand together once there are many.
func TestManyListingsAreOneTask(t *testing.T) {
	s, c := found(t, capForEngland(t))
	var batch command.Batch
	for i := range 6 {
		batch.Commands = append(batch.Commands, room(func(c *rooms.ListRoom) {
			c.Facts.Import, c.Facts.Pending, c.Safety = [16]byte{byte(i + 1)}, true, rooms.RoomSafety{}
		}))
	}
	do(t, s, batch)
	task := onlyTask(t, s)
	expect.Equal(t, task.Kind, command.TaskCompleteRoom)
	expect.Equal(t, task.About.IsZero(), true)
	expect.Equal(t, task.Title, "6 room listings are incomplete")
	c.now = c.now.AddDate(0, 7, 0)
	kinds := taskKinds(t, s)
	if !slices.Equal(kinds, []core.TaskKind{command.TaskReconfirm, command.TaskCompleteRoom, "review_law", "back_up_work"}) {
		t.Errorf("half a year later the tasks are %v", kinds)
	}
	if today := must[query.Today](t)(s.Today(ctx)); today.FreeTonight != 0 {
		t.Errorf("%d rooms are free that nobody has reconfirmed", today.FreeTonight)
	}
}

// A home takes no more lodgers than it says, in whichever of its rooms.
func TestFullHomeIsNotFound(t *testing.T) {
	s, _ := found(t)
	home := do(t, s, rooms.AddHome{LodgerLimit: 1, Address: "1 Mill Lane"}).Began[0]
	in := func(c *rooms.ListRoom) { c.Facts.Home = home }
	r := do(t, s, room(in)).Began[0]
	other := do(t, s, room(in)).Began[0]
	elsewhere := do(t, s, room(func(c *rooms.ListRoom) { c.Facts.Home, c.Week = home, 11500 }, func(c *rooms.ListRoom) {
		c.Facts.Home = do(t, s, rooms.AddHome{LodgerLimit: 1, Address: "2 Mill Lane"}).Began[0]
	})).Began[0]
	arrival := do(t, s, nurse(date(2026, 12, 7), "Adaeze", "Nwosu")).Began[0]
	b := do(t, s, bookings.RequestBooking{Room: r, Arrivals: []core.ID{arrival}, Dates: core.Range{From: date(2026, 12, 7), To: date(2026, 12, 21)}}).Began[0]
	do(t, s, bookings.AcceptBooking{Booking: b})
	for name, want := range map[string]struct {
		dates core.Range
		near  bool
		limit int
		rooms []core.ID
	}{
		"while somebody is there": {core.Range{From: date(2026, 12, 20), To: date(2027, 1, 5)}, true, 0, []core.ID{elsewhere}},
		"the first alone":         {core.Range{From: date(2026, 12, 20), To: date(2027, 1, 5)}, false, 1, []core.ID{elsewhere}},
		"from the day they leave": {core.Range{From: date(2026, 12, 21), To: date(2027, 1, 5)}, false, 0, []core.ID{r, other, elsewhere}},
	} {
		t.Run(name, func(t *testing.T) {
			var ids []core.ID
			for _, h := range must[[]bookings.RoomHit](t)(s.FindRooms(ctx, bookings.RoomSearch{
				Dates: want.dates, Near: want.near, Lat: 51.24, Lon: -0.6, Limit: want.limit,
			})) {
				ids = append(ids, h.Room)
			}
			slices.SortFunc(ids, func(a, b core.ID) int { return slices.Index(want.rooms, a) - slices.Index(want.rooms, b) })
			if !slices.Equal(ids, want.rooms) {
				t.Errorf("found %v, not %v", ids, want.rooms)
			}
		})
	}
}
