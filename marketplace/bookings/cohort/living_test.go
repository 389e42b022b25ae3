package cohort_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/bookings/cohort"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/rooms"
)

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
