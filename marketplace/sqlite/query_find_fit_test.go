package sqlite_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend/leaver"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/safety"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
)

// randomScheme is hosts with their own computers, and a coordinator's guests, some of whom have dealt with them.
type randomScheme struct {
	*rand.Rand
	t             *testing.T
	c             *storetest.Clock
	lead          *sqlite.Store
	rooms, guests []core.ID
}

func newRandomScheme(t *testing.T, seed uint64) *randomScheme {
	s := &randomScheme{Rand: rand.New(rand.NewPCG(seed, 1)), t: t}
	s.lead, s.c = storetest.Found(t)
	for _, needs := range []core.Needs{0, core.NeedHalalKitchen, core.NeedCouple, core.NeedWomenOnly, core.NeedOwnBathroom, core.NeedStepFree | core.NeedNoPets} {
		s.guests = append(s.guests, storetest.Do(t, s.lead, arrivals.RecordArrival{
			Facts:    core.ArrivalFacts{Group: "nurse", At: core.InstantOf(s.c.Time.AddDate(0, 0, 5+s.IntN(30))), Nights: 7 + s.IntN(20), Needs: needs},
			Personal: core.Personal{Given: "Ada", Family: fmt.Sprint("Guest", len(s.guests))},
		}).Began[0])
	}
	for _, story := range []string{"booked", "requested", "declined", "ill", "stopped", "resumed"} {
		s.addHost(story)
	}
	return s
}

func (s *randomScheme) sometimes(n int) int { return n * (s.IntN(4) / 3) }

// addHost adds a home with three rooms. The story happens in the first, which has no terms.
func (s *randomScheme) addHost(story string) {
	t, guest, limit := s.t, s.guests[s.IntN(len(s.guests))], 1+s.IntN(2)
	switch story {
	case "booked":
		guest, limit = storetest.AddArrival(t, s.lead, s.c, "RA2"), 1
	case "requested": // a proposal also keeps a place in the home for a request
		guest, limit = storetest.AddArrival(t, s.lead, s.c, "RA2"), 2
	}
	host := storetest.Invite(t, s.lead, s.c, t.TempDir(), "Hana "+story, "RA2", core.RoleHost)
	storetest.Exchange(t, s.lead, host)
	home, first := storetest.Do(t, host, rooms.AddHome{LodgerLimit: limit, Address: "1 " + story + " Lane"}).Began[0], len(s.rooms)
	for i := range 3 {
		s.rooms = append(s.rooms, storetest.Do(t, host, storetest.Listing(func(c *rooms.ListRoom) {
			f := &c.Facts
			c.Words.Pets = []string{"", "None", "A dog"}[i]
			if f.Home, f.Guests, f.GapDays = home, 1+s.IntN(2), s.IntN(8); i > 0 {
				f.MinNights, f.MaxNights, f.NoticeDays = s.sometimes(14), s.sometimes(18), s.sometimes(14)
				f.Features = []core.Features{0, core.Kitchen, core.WomenOnly, core.StepFree}[s.IntN(4)]
				f.Bathroom = []core.Bathroom{core.BathroomShared, core.BathroomPrivate}[s.IntN(2)]
			}
		})).Began[0])
	}
	storetest.Exchange(t, s.lead, host)
	from := core.DateOf(s.c.Time) + core.Date(5+s.IntN(20))
	booking := storetest.Do(t, s.lead, bookings.RequestBooking{Room: s.rooms[first], Arrivals: []core.ID{guest}, Dates: core.Range{From: from, To: from + 14}}).Began[0]
	storetest.Exchange(t, s.lead, host)
	switch story {
	case "declined":
		storetest.Do(t, host, bookings.DeclineBooking{Booking: booking})
	case "ill":
		storetest.Do(t, host, bookings.DeclineBooking{Booking: booking, Reason: core.ReasonHostUnwell})
	case "booked", "stopped", "resumed":
		storetest.Do(t, host, bookings.AcceptBooking{Booking: booking})
	}
	storetest.Exchange(t, s.lead, host)
	if story == "stopped" || story == "resumed" {
		storetest.Do(t, s.lead, bookings.CancelBooking{Booking: booking, Side: core.SideGuest, Reason: core.ReasonSafety})
	}
	if story == "resumed" {
		storetest.Do(t, s.lead, safety.ResumePlacements{Subject: s.rooms[first], Note: "Investigated."})
	}
}

func (s *randomScheme) allows(c command.Command) bool {
	return s.lead.WithView(s.t.Context(), func(v command.View) error {
		_, err := c.Decide(v)
		return err
	}) == nil
}

func hasRoom(hits []bookings.RoomHit, room core.ID) bool {
	return slices.ContainsFunc(hits, func(h bookings.RoomHit) bool { return h.Room == room })
}

// compareRoutes asks every route about every room for one guest, and returns all that was found.
func (s *randomScheme) compareRoutes(market *cohort.Market, p cohort.Person) (seen rooms.Findings) {
	t, ctx, guests := s.t, s.t.Context(), []core.ID{p.Arrival}
	search := bookings.RoomSearch{Dates: p.Stay, For: guests, Guests: 1}
	listed := storetest.Must(s.lead.FindRooms(ctx, search))
	search.Suggest = true
	suggested := storetest.Must(s.lead.FindRooms(ctx, search))
	search.Limit = 1
	expect.Equal(t, storetest.Must(s.lead.FindRooms(ctx, search)), suggested[:min(1, len(suggested))], "the limit comes last")
	for i, id := range s.rooms {
		page := storetest.Must(s.lead.RoomDetail(ctx, id))
		found := bookings.PlacementIn(&page, p.Stay, market.Now, &p.ArrivalRow).Check(rooms.AllFindings &^ rooms.ListingFindings)
		alone := *market
		alone.People = []cohort.Person{p}
		alone.Rooms = slices.DeleteFunc(slices.Clone(market.Rooms), func(r cohort.Room) bool { return r.ID != id })
		whole, _, _ := alone.Propose(ctx, cohort.Choice{Arrivals: guests}, nil).Counts()
		can, should := !found.Has(rooms.LevelRefuse), !found.Has(rooms.LevelRefuse|rooms.LevelNeverSuggest)
		expect.Equal(t, map[string]bool{
			"search": hasRoom(listed, id), "suggestion": hasRoom(suggested, id), "proposal": whole == 1,
			"request": s.allows(bookings.RequestBooking{Room: id, Arrivals: guests, Dates: p.Stay}),
			"reserve": s.allows(bookings.CallHosts{Arrivals: guests, Nights: p.Stay, Rooms: []core.ID{{1}, id}}),
		}, map[string]bool{"search": can, "request": can, "suggestion": should, "proposal": should, "reserve": should},
			fmt.Sprintf("%s in room %d, with findings %b", p.Name, i, found))
		seen |= found
	}
	return seen
}

func TestEveryRouteAgreesWhichRoomsWillDo(t *testing.T) {
	var seen rooms.Findings
	for seed := range uint64(3) {
		s := newRandomScheme(t, seed)
		market := storetest.Must(s.lead.Market(t.Context()))
		for _, p := range market.People {
			if slices.Contains(s.guests, p.Arrival) {
				seen |= s.compareRoutes(market, p)
			}
		}
	}
	const drawn = rooms.Stopped | rooms.TooShort | rooms.TooLong | rooms.TooSoon | rooms.Taken | rooms.NoGap | rooms.HomeFull | rooms.Avoided |
		rooms.TurnedDown | rooms.JustDeclined | rooms.HostAway | rooms.MismatchFindings | rooms.AskedByOthers | rooms.AskKitchen
	expect.Equal(t, drawn&^seen, 0, "findings that never came up")
}

func TestOnlyReadersOfAnIncidentAreWarnedOfItsHost(t *testing.T) {
	h := newPlacement(t, core.RoleHost|core.RoleLead)
	h.feelsUnsafe()
	storetest.Do(t, h.coordinator, safety.ResumePlacements{Subject: h.room, Note: "Investigated."})
	h.share()
	for s, knows := range map[*sqlite.Store]bool{h.lead: true, h.other: false, h.host: false} {
		hits := storetest.Must(s.FindRooms(t.Context(), bookings.RoomSearch{For: []core.ID{h.guest}}))
		expect.Equal(t, hits[0].Findings.Has(rooms.Avoided), knows)
		expect.Equal(t, len(storetest.Must(s.RoomDetail(t.Context(), h.room)).Avoided) > 0, knows)
	}
}

func TestABedInAStoppedRoomIsNotCounted(t *testing.T) {
	h := newPlacement(t, core.RoleHost|core.RoleLead)
	h.feelsUnsafe()
	for s, knows := range map[*sqlite.Store]bool{h.lead: true, h.host: false} {
		lacksBed := func(r arrivals.GapRow) bool { return slices.Contains(r.Missing(), arrivals.WantBed) }
		expect.Equal(t, slices.ContainsFunc(storetest.Must(s.Gaps(t.Context(), arrivals.GapFilter{})).Rows, lacksBed), knows)
		expect.Equal(t, storetest.Must(s.ArrivalDetail(t.Context(), h.guest)).BedGap.Kind == core.GapBed, knows)
		expect.Equal(t, storetest.Must(s.CountArrivals(t.Context(), guests.ArrivalFilter{WithoutBed: true})) == 1, knows)
	}
}

func TestEveryPageAgreesWhoNeedsABed(t *testing.T) {
	h, ctx := newPlacement(t, core.RoleHost), t.Context()
	room, first := storetest.AddRoom(t, h.host, h.c, 1), core.DateOf(h.c.Time)+14
	h.share()
	for i, requested := range []core.Date{0, 14, 28} {
		guest := storetest.Do(t, h.lead, arrivals.RecordArrival{
			Facts:    core.ArrivalFacts{Group: "nurse", At: core.InstantOf(h.c.Time.AddDate(0, 0, 14)), Nights: 28},
			Personal: core.Personal{Given: "Bea", Family: fmt.Sprint("Guest", i)},
		}).Began[0]
		if requested > 0 {
			storetest.Do(t, h.lead, bookings.RequestBooking{Room: room, Arrivals: []core.ID{guest}, Dates: core.Range{From: first, To: first + requested}})
		}
	}
	check := func(need int, home string) {
		t.Helper()
		expect.Len(t, storetest.Must(h.lead.Market(ctx)).People, need)
		gaps := storetest.Must(h.lead.Gaps(ctx, arrivals.GapFilter{}))
		expect.Contains(t, gaps.TallyWords(), fmt.Sprint(need, " need a bed"))
		expect.Len(t, slices.DeleteFunc(storetest.Must(h.lead.Overview(ctx, today.OverviewFilter{})), func(p today.Person) bool {
			return p.Ready[arrivals.WantBed].State != arrivals.ProvisionMissing
		}), need)
		expect.Equal(t, storetest.Must(h.lead.Agenda(ctx, today.Query{Kind: command.TaskPlaceArrival})).Placing.Title, home)
	}
	check(2, "2 people need a bed in the next 3 weeks and 1 person is waiting for a host")
	h.feelsUnsafe()
	check(4, "3 people need a bed in the next 3 weeks") // the guest in the house has a task to herself
}

func TestARoomWhoseHostHasLeftIsNotFreeTonight(t *testing.T) {
	h := newPlacement(t, core.RoleHost)
	storetest.AddRoom(t, h.host, h.c, 1)
	h.share()
	free := func() int {
		return storetest.Must(h.coordinator.Agenda(t.Context(), today.Query{Summary: true})).FreeTonight
	}
	expect.Equal(t, free(), 1)
	storetest.Do(t, h.coordinator, leaver.Leave{Person: storetest.Must(h.host.Me(t.Context())).Person})
	expect.Equal(t, free(), 0)
}
