package cohort_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"runtime"
	"slices"
	"testing"

	"settle.example/settle/assets"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/rooms"
)

var march = core.NewDate(2027, 3, 1)

func id(name string) (id core.ID) {
	copy(id[:], name)
	return id
}

func person(name string, day, nights int, needs core.Needs) cohort.Person {
	stay := core.Range{From: march + core.Date(day), To: march + core.Date(day+nights)}
	return cohort.Person{
		ArrivalRow: guests.ArrivalRow{Arrival: id(name), Name: name, Site: "H", At: core.InstantOf(stay.From.Time()), Nights: nights, Needs: needs},
		Stay:       stay, Missing: []core.Range{stay}, Work: assets.Place{Code: "H", Lat: 51}, Mine: true,
	}
}

// room costs £100 and lies some cells, of 1.1 km, north of the hospital.
func room(title string, north int32, f core.RoomFacts) cohort.Room {
	f.Cell.Lat = 5100 + north
	return cohort.Room{Room: &core.Room{ID: id(title), Facts: f, Week: 10000}, Title: title, Free: []core.Range{{From: march, To: march + 365}}}
}

func lines(p *cohort.Proposal) (all []string) {
	for _, l := range p.Lines {
		s := l.Name()
		for _, stay := range l.Stays {
			s += " in " + stay.Room.Title
			for _, r := range stay.Reserves {
				s += "/" + r.Title
			}
		}
		all = append(all, s+": "+l.Why)
	}
	return append(all, p.Unmet...)
}

func TestNoPartOfAStayIsInABedThatMayBeTaken(t *testing.T) {
	twin := room("Twin", 1, core.RoomFacts{})
	twin.MaybeTaken = []core.Range{{From: march, To: march + 20}}
	market := cohort.Market{People: []cohort.Person{person("Anu", 0, 28, 0)}, Rooms: []cohort.Room{twin}}
	expect.Len(t, market.Propose(t.Context(), cohort.Choice{}, nil).Lines[0].Stays, 0)
}

func TestPropose(t *testing.T) {
	type people = []cohort.Person
	type rooms = []cohort.Room
	const family = core.NeedCouple | core.NeedChildren
	anu, ben := person("Anu", 0, 56, 0), person("Ben", 40, 28, 0)
	large, far := room("Large", 1, core.RoomFacts{Guests: 3}), room("Far", 8, core.RoomFacts{})
	short := rooms{room("A", 1, core.RoomFacts{MaxNights: 30}), room("B", 2, core.RoomFacts{MaxNights: 30})}
	unwell, late, early := room("Unwell", 1, core.RoomFacts{}), room("Late", 1, core.RoomFacts{}), room("Early", 1, core.RoomFacts{})
	unwell.AwayUntil, late.Free[0].From, early.Free[0].To = march+1, march+3, march+3
	addressed, unapproved := room("Addressed", 15, core.RoomFacts{Home: id("home")}), room("Unapproved", 1, core.RoomFacts{Home: id("other")})
	unapproved.Unapproved = "This host has not been approved yet."
	noted := person("Ada", 0, 28, core.NeedNoSmoking)
	noted.Personal.Note = "Likes tea\nNeeds: near a mosque"
	for name, c := range map[string]struct {
		people people
		rooms  rooms
		choice cohort.Choice
		want   []string
	}{
		"a rare room is left for next month": {
			people{anu, person("Iyer", 40, 28, family)},
			rooms{large, far},
			cohort.Choice{To: march + 31},
			[]string{"Anu in Far: A better room is being kept for someone who needs it more. That person is arriving on 10 April 2027."},
		},
		"but not at the price of a bed": {
			people{anu, person("Iyer", 40, 28, family)}, rooms{large}, cohort.Choice{To: march + 31}, []string{"Anu in Large: The only room that Settle can suggest."},
		},
		"nor for somebody who has another": {people{anu, ben}, rooms{large, far}, cohort.Choice{To: march + 31}, []string{"Anu in Large/Far: Nearest area and lowest rent of 2 available rooms."}},
		"a far room before a split":        {people{anu}, append(short, far), cohort.Choice{}, []string{"Anu in Far: The only room that Settle can suggest."}},
		"a split before no bed":            {people{anu}, short, cohort.Choice{}, []string{"Anu in A in B: No room is available for all 56 nights, so the stay is split between rooms."}},
		"a women's home only for who asked": {
			people{anu},
			rooms{room("W", 1, core.RoomFacts{Features: core.WomenOnly})},
			cohort.Choice{},
			[]string{"Anu: No room has the type of bathroom or household they need. For a woman, you can also choose from 1 women-only room."},
		},
		"a kitchen is preferred, but no answer is not a no": {
			people{person("Eve", 0, 28, core.NeedHalalKitchen)},
			rooms{large, room("Kitchen", 1, core.RoomFacts{Features: core.Kitchen})},
			cohort.Choice{},
			[]string{"Eve in Kitchen/Large: Ask the host first about: halal kitchen. Nearest area and lowest rent of 2 available rooms."},
		},
		"step-free where a listing says so": {
			people{person("Eve", 0, 28, core.NeedStepFree)},
			rooms{large, room("Level", 20, core.RoomFacts{Features: core.StepFree})},
			cohort.Choice{},
			[]string{"Eve in Level/Large: Best match for their needs out of 2 available rooms."},
		},
		"an allergy outweighs the distance": {
			people{person("Ada", 0, 28, core.NeedNoPets)},
			rooms{large, room("Clean", 20, core.RoomFacts{Features: core.NoPets})},
			cohort.Choice{},
			[]string{"Ada in Clean/Large: Best match for their needs out of 2 available rooms."},
		},
		"an address and an approved host outweigh the distance": {
			people{anu},
			rooms{large, unapproved, addressed},
			cohort.Choice{},
			[]string{"Anu in Addressed/Large/Unapproved: Nearer or cheaper rooms have no address or no approved host."},
		},
		"but not a need of health": {
			people{person("Eve", 0, 28, core.NeedStepFree)},
			rooms{addressed, room("Level", 15, core.RoomFacts{Features: core.StepFree})},
			cohort.Choice{},
			[]string{"Eve in Level/Addressed: Nearest area and lowest rent of 2 available rooms."},
		},
		"a need that was not understood": {
			people{noted},
			rooms{far},
			cohort.Choice{},
			[]string{"Ada in Far: Their note says: “Likes tea; near a mosque”. Ask the host first about: smoke-free home. The only room that Settle can suggest."},
		},
		"a family of four": {
			people{person("Iyer", 0, 28, family.WithFamily(4))}, rooms{large}, cohort.Choice{}, []string{"Iyer: No room is large enough. Settle looked for a room for 4 people."},
		},
		"a host who is unwell": {people{anu}, rooms{unwell, far}, cohort.Choice{}, []string{"Anu in Far: The only room that Settle can suggest."}},
		"three nights short":   {people{anu}, rooms{late}, cohort.Choice{}, []string{"Anu in Late: They have no bed for 3 nights, from 1 March 2027 to 4 March 2027."}},
		"and a room for those": {people{anu}, rooms{late, early}, cohort.Choice{}, []string{"Anu in Early in Late: No room is available for all 56 nights, so the stay is split between rooms."}},
		"two nights over the longest stay": {
			people{person("Ada", 0, 32, 0)}, short[:1], cohort.Choice{}, []string{"Ada in A: They have no bed for 2 nights, from 31 March 2027 to 2 April 2027."},
		},
		"more than a few nights short": {people{anu}, rooms{early}, cohort.Choice{}, []string{"Anu: No room is available for their dates."}},
		"a second pin on one room": {
			people{anu, ben},
			rooms{large, far},
			cohort.Choice{WithinKM: 5, Pins: []cohort.Pin{{Arrival: id("Anu"), Room: far.ID}, {Arrival: id("Ben"), Room: far.ID}}},
			[]string{
				"Anu in Far: Pinned by you.", "Ben in Large: The only room that Settle can suggest.",
				"The room you pinned for Ben is no longer suitable, or is not available from 10 April 2027 to 8 May 2027.",
			},
		},
		"two who share": {
			people{anu, ben}, rooms{large, far}, cohort.Choice{Together: [][]core.ID{{id("Anu"), id("Ben")}}}, []string{"Anu and Ben in Large: The only room that Settle can suggest."},
		},
		"a second place": {
			people{anu},
			rooms{room("South", -7, core.RoomFacts{}), far},
			cohort.Choice{Near: map[core.ID]assets.Place{id("Anu"): {Code: "S", Lat: 51.1}}},
			[]string{"Anu in Far/South: Best balance of rent and distance out of 2 available rooms."},
		},
	} {
		market := cohort.Market{People: c.people, Rooms: c.rooms}
		expect.Equal(t, lines(market.Propose(t.Context(), c.choice, nil)), c.want, name)
	}
}

// county is people who land within two months at five hospitals, and rooms with calendars and terms.
func county(people, rooms int) *cohort.Market {
	r, market := rand.New(rand.NewPCG(3, 4)), &cohort.Market{}
	for i := range people {
		needs := []core.Needs{core.NeedCouple | core.NeedChildren, core.NeedCouple, core.NeedHalalKitchen, core.NeedVegetarianKitchen, 0}[min(4, r.IntN(12))]
		p := person(fmt.Sprint("P", i), 60*i/people, []int{14, 28, 28, 30, 42, 56, 84}[r.IntN(7)], needs)
		p.Work.Lon = 0.15 * float64(r.IntN(5))
		market.People = append(market.People, p)
	}
	for i := range rooms {
		x := room(fmt.Sprint("R", i), r.Int32N(30)-15, core.RoomFacts{
			Cell: core.Cell{Lon: r.Int32N(60)}, Guests: 1 + r.IntN(21)/10, MaxNights: 30 * r.IntN(4), Features: core.Kitchen * core.Features(r.IntN(2)),
		})
		away := march + core.Date(r.IntN(200))
		x.Week, x.Free = core.Pence(6000+500*r.IntN(13)), x.Free[0].Without(core.Range{From: away, To: away + 30})
		market.Rooms = append(market.Rooms, x)
	}
	return market
}

// Placing month by month must give nearly as many people a whole stay as placing everybody at once.
func TestMonthByMonthIsNearlyAsGood(t *testing.T) {
	market, choice := county(120, 150), cohort.Choice{WithinKM: 8}
	atOnce, _, _ := market.Propose(t.Context(), choice, nil).Counts()
	expect.AtMost(t, atOnce, 110, "rooms must be short")
	byMonth := 0
	for choice.From = march; choice.From < march+60; choice.From = choice.To {
		choice.To = choice.From + 15
		p := market.Propose(t.Context(), choice, nil)
		whole, _, _ := p.Counts()
		byMonth += whole
		for _, l := range p.Lines {
			for _, s := range l.Stays {
				var free []core.Range
				for _, r := range s.Room.Free {
					free = append(free, r.Without(s.Nights)...)
				}
				s.Room.Free = free
			}
		}
		market.People = slices.DeleteFunc(market.People, func(x cohort.Person) bool { return x.At.Date() < choice.To })
	}
	expect.AtLeast(t, 100*byMonth, 98*atOnce)
}

// BenchmarkPropose is all that a lead waits for once the market is read: with splits, reserves and reasons.
func BenchmarkPropose(b *testing.B) {
	market := county(240, 800)
	for b.Loop() {
		_, _, without := market.Propose(b.Context(), cohort.Choice{WithinKM: cohort.UsualKM}, nil).Counts()
		b.ReportMetric(float64(without), "without")
	}
}

func TestReadyRoomsAreSharedAsReservesBeforeOthersAreUsed(t *testing.T) {
	var market cohort.Market
	for i := range 6 {
		market.Rooms = append(market.Rooms, room(fmt.Sprint("Ready", i), int32(5+i), core.RoomFacts{Home: id(fmt.Sprint(i))}),
			room(fmt.Sprint("No address", i), 1, core.RoomFacts{}))
	}
	for i := range 4 {
		market.People = append(market.People, person(fmt.Sprint("Guest", i), 0, 28, 0))
	}
	first, second := map[string]int{}, map[string]int{}
	for _, l := range market.Propose(t.Context(), cohort.Choice{}, nil).Lines {
		first[l.Stays[0].Reserves[0].Title]++
		second[l.Stays[0].Reserves[1].Title]++
	}
	expect.Equal(t, first, map[string]int{"Ready4": 2, "Ready5": 2})
	expect.Equal(t, second, first)
}

func TestAGuestWhoCouldBeTracedIsNotPlaced(t *testing.T) {
	ada := person("Ada", 0, 28, 0)
	ada.Traceable = true
	market := cohort.Market{People: []cohort.Person{ada}, Rooms: []cohort.Room{room("Attic", 1, core.RoomFacts{})}}
	expect.Contains(t, lines(market.Propose(t.Context(), cohort.Choice{}, nil))[0], "Ada: A booking could be traced")
	alone := cohort.Choice{Arrivals: []core.ID{ada.Arrival}}
	expect.Contains(t, lines(market.Propose(t.Context(), alone, nil))[0], "Ada: A booking could be traced")
}

func TestAProposalMentionsRoomsThatAwaitApproval(t *testing.T) {
	market := cohort.Market{
		People:     []cohort.Person{person("Ada", 0, 28, 0)},
		Unapproved: []cohort.Room{room("Attic", 1, core.RoomFacts{}), room("Brief", 1, core.RoomFacts{MaxNights: 7})},
	}
	expect.Contains(t, lines(market.Propose(t.Context(), cohort.Choice{}, nil))[0], "would add 1 suitable room")
}

func TestOnlyALeadChoosesARoomForWomen(t *testing.T) {
	t.Run("a household of women", func(t *testing.T) { onlyALeadChooses(t, core.WomenOnly) })
	t.Run("a host's wish", func(t *testing.T) { onlyALeadChooses(t, core.WomenGuests) })
}

func onlyALeadChooses(t *testing.T, feature core.Features) {
	anu, women := person("Anu", 0, 28, 0), core.RoomFacts{Features: feature}
	far, away, avoided := room("Far", 8, core.RoomFacts{}), room("Away", 1, women), room("Avoided", 1, women)
	far.Bookings = []*core.Booking{{State: core.StateDeclined, Dates: anu.Stay}}
	away.AwayUntil, avoided.Avoided = march+9, []core.ID{anu.Arrival}
	market := cohort.Market{People: []cohort.Person{anu}, Rooms: []cohort.Room{far, away, avoided, room("A", 1, women), room("B", 2, women)}}
	market.Now = core.InstantOf(march.Time()) // long after the refusal
	p := market.Propose(t.Context(), cohort.Choice{}, nil)
	expect.Equal(t, lines(p), []string{"Anu in Far: The host declined another request for some of these nights. " +
		"The only room that Settle can suggest. For a woman, you can also choose from 2 women-only rooms."})
	expect.Equal(t, p.Calls()[0].(bookings.CallHosts).AllWomen, false)

	others := p.Alternatives(&p.Lines[0], 3)
	expect.Len(t, others, 2)
	const check = "This home is for women only. Check that everyone in the booking is a woman."
	expect.Equal(t, others[0].Check, check)
	chosen := p.With(others[0])
	for _, p := range []*cohort.Proposal{chosen, market.Propose(t.Context(), cohort.Choice{Pins: chosen.Pins()}, nil)} {
		expect.Equal(t, lines(p), []string{"Anu in A/Far: " + check + " Pinned by you."})
		expect.Equal(t, p.Calls()[0].(bookings.CallHosts).AllWomen, true)
	}
}

func TestStoppingEarlySaysWhoWasNotLookedAt(t *testing.T) {
	ctx, stop := context.WithCancel(t.Context())
	stop()
	p := county(320, 900).Propose(ctx, cohort.Choice{}, nil)
	whole, _, without := p.Counts()
	expect.Equal(t, []int{whole, without}, []int{300, 20})
	expect.Equal(t, p.Stopped, true)
	expect.Contains(t, p.Lines[319].Why, "You stopped the search")
}

// Memory stands in for time: listing and sorting a person's rooms takes 16 bytes for each, or more.
func TestRoomsAreListedOnceAndOnlyForThoseWhoCompete(t *testing.T) {
	const people, rooms = 400, 4000
	market := county(people, rooms)
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	whole, _, _ := market.Propose(t.Context(), cohort.Choice{To: march + 6, WithinKM: cohort.UsualKM}, nil).Counts()
	runtime.ReadMemStats(&after)
	expect.Equal(t, whole, people/10)
	expect.AtMost(t, int(after.TotalAlloc-before.TotalAlloc)/(people*rooms), 7, "bytes for each person and room")
}

func TestAProposalUsesWhatTheLeadKnows(t *testing.T) {
	type scene struct {
		guest     *cohort.Person
		near, far *cohort.Room
	}
	now := core.InstantOf((march - 30).Time())
	byBus := func(site string, minutes int) []core.Commute {
		return []core.Commute{{Site: site, By: rooms.TravelBus, Minutes: minutes}}
	}
	declined := func(daysAgo core.Instant) func(scene) {
		return func(s scene) {
			s.near.Bookings = []*core.Booking{{State: core.StateDeclined, Dates: s.guest.Stay, EndedAt: now - daysAgo*24*60*60}}
		}
	}
	forWomen := func(answer string, needs core.Needs) func(scene) {
		return func(s scene) {
			s.near.Facts.Features, s.guest.Personal.WomensRoom, s.guest.Needs = core.WomenGuests, answer, needs
		}
	}
	for name, c := range map[string]struct {
		edit      func(scene)
		room, why string
		others    int
	}{
		"across the river":    {func(s scene) { s.near.Commutes = byBus("H", 120) }, "Far", "Check the travel time", 1},
		"a quick bus":         {func(s scene) { s.far.Commutes = byBus("H", 20) }, "Far", "easiest travel to work", 1},
		"to another hospital": {func(s scene) { s.far.Commutes = byBus("X", 20) }, "Near", "Nearest area", 1},
		"any note":            {func(s scene) { s.guest.Personal.Note = "Would prefer female host" }, "Near", "prefer female host", 1},
		"a warning": {func(s scene) {
			s.near.Warning, s.far.Facts.Cell, s.far.Week = "Incident.", s.near.Facts.Cell, s.near.Week+100
		}, "Far", "has a warning", 1},
		"a dog":             {func(s scene) { s.near.Household.Pets = "Dog" }, "Near", "Pets: Dog", 1},
		"scared of dogs":    {func(s scene) { s.near.Household.Pets, s.guest.Personal.Note = "Dog", "Scared of dogs" }, "Far", "Scared", 1},
		"needs no pets":     {func(s scene) { s.near.Household.Pets, s.guest.Needs = "Dog", core.NeedNoPets }, "Far", "only room that", 0},
		"pets not known":    {func(s scene) { s.guest.Personal.Note = "Cat allergy" }, "Near", "whether there are pets", 1},
		"weekdays only":     {func(s scene) { s.near.Household.Availability = "Mon-Fri only" }, "Far", "Best match", 1},
		"just declined":     {declined(14), "Far", "only room that", 1},
		"declined long ago": {declined(15), "Near", "declined", 1},
		"a woman":           {forWomen(guests.WomensRoomYes, 0), "Near", "Nearest area", 1},
		"with her partner":  {forWomen(guests.WomensRoomYes, core.NeedCouple), "Far", "only room that", 1},
		"not recorded":      {forWomen("", 0), "Far", "For a woman", 1},
		"a man":             {forWomen(guests.WomensRoomNo, 0), "Far", "only room that", 0},
	} {
		t.Run(name, func(t *testing.T) {
			market := cohort.Market{
				Now: now, People: []cohort.Person{person("Anu", 0, 28, 0)},
				Rooms: []cohort.Room{room("Near", 1, core.RoomFacts{Guests: 2}), room("Far", 8, core.RoomFacts{Guests: 2})},
			}
			market.People[0].Work.Name = "the hospital"
			c.edit(scene{&market.People[0], &market.Rooms[0], &market.Rooms[1]})
			p := market.Propose(t.Context(), cohort.Choice{}, nil)
			expect.Equal(t, p.Lines[0].Stays[0].Room.Title, c.room)
			expect.Contains(t, p.Lines[0].Why, c.why)
			expect.Len(t, p.Alternatives(&p.Lines[0], bookings.MaxAlternatives), c.others)
		})
	}
}
