package merge_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/amend/merge"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/rooms"
)

func TestListingsThatMayBeOneBed(t *testing.T) {
	w := newWorld(t)
	own := w.room(w.keep)
	similar, same := w.room(w.duplicate, func(c *rooms.ListRoom) { c.Words.Title = "Attic" }), w.room(w.duplicate)
	w.room(w.duplicate, func(c *rooms.ListRoom) { c.Facts.Outcode = "GU1" })
	w.do(rooms.SetListingState{Room: w.room(w.duplicate), To: core.RoomPaused})
	w.do(w.merge())
	pairs := func() (all [][2]core.ID) {
		found, err := merge.SameBeds(w.view(), w.keep)
		expect.NoError(t, err)
		for _, p := range found {
			all = append(all, [2]core.ID{p.Own.Room, p.Other.Room})
		}
		return all
	}
	expect.Equal(t, pairs(), [][2]core.ID{{own, same}, {own, similar}})
	w.lead = w.Join("Ruth Vale", "RXX", core.RoleLead)
	expect.Len(t, pairs(), 0, "for another trust's lead")
}

func TestKeepingOneListingNeverLetsItsBedBeBookedTwice(t *testing.T) {
	week := newWorld(t).Stay(35, 7)
	next := core.Range{From: week.To, To: week.To + 7}
	for name, c := range map[string]struct {
		keepBooked, otherBooked, otherBlocked core.Range
		other                                 core.RoomState
		blocked                               []core.Range
	}{
		"no bookings":              {other: core.RoomRetired},
		"the other is blocked":     {otherBlocked: week, other: core.RoomRetired, blocked: []core.Range{week}},
		"booked in other weeks":    {keepBooked: next, otherBooked: week, other: core.RoomPaused, blocked: []core.Range{week}},
		"booked in the same week":  {keepBooked: week, otherBooked: week, other: core.RoomPaused},
		"blocked in a booked week": {keepBooked: week, otherBlocked: week, other: core.RoomLive},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			keep, other := w.room(w.keep), w.room(w.duplicate)
			for room, dates := range map[core.ID]core.Range{keep: c.keepBooked, other: c.otherBooked} {
				if dates.Nights() > 0 {
					w.lead.Booked(w.lead, room, w.lead.Arrival(), dates)
				}
			}
			if c.otherBlocked.Nights() > 0 {
				w.do(rooms.BlockDates{Room: other, Ranges: []core.Range{c.otherBlocked}})
			}
			choice := merge.KeepListing{Keep: keep, Other: other}
			expect.Equal(t, core.CodeOf(w.try(choice)), core.Invalid, "while they have different hosts")
			w.do(w.merge())
			if err := w.try(choice); c.other == core.RoomLive {
				expect.Equal(t, core.CodeOf(err), core.Refused)
			}
			expect.Equal(t, w.Room(other).State, c.other)
			var blocked []core.Range
			for _, b := range w.Room(keep).Blocks {
				blocked = append(blocked, b.Range)
			}
			expect.Equal(t, blocked, c.blocked)
		})
	}
}

func TestTheKeptListingGainsWhatTheOtherKnew(t *testing.T) {
	w := newWorld(t)
	keep := w.room(w.keep, func(c *rooms.ListRoom) {
		c.Week, c.Facts.Features, c.Words.HouseRules = 9000, core.Wifi|core.NoPets, ""
	})
	other := w.room(w.keep, func(c *rooms.ListRoom) {
		c.Week, c.Facts.Features = 9500, core.StepFree|core.WomenGuests
		c.Words.HouseRules, c.Words.Pets = "No shoes indoors", "A cat"
	})
	w.do(rooms.StateCommute{Room: other, Commute: core.Commute{Site: "RA201", By: "bus", Minutes: 20}})
	choices := amend.MergeChoices{Keep: map[string]string{"Pets": "A cat", "Rent": core.Pence(9500).Week()}}
	w.do(merge.KeepListing{Keep: keep, Other: other, Choices: &choices})
	expect.Len(t, choices.Found, 3, "the rent, features and pets")
	room := w.Room(keep)
	words, err := room.Words(w.view().Text)
	expect.NoError(t, err)
	expect.Equal(t, words[core.FieldHouseRules], "No shoes indoors")
	expect.Contains(t, words[core.FieldHousehold], "A cat")
	expect.Equal(t, room.Facts.Features, core.Wifi|core.WomenGuests)
	expect.Equal(t, room.Week, 9500)
	expect.Equal(t, rooms.CommuteTo(room, "RA201").Minutes, 20)
}

func TestALeadDoesNotChangeAHostsOwnListing(t *testing.T) {
	w := newWorld(t)
	host := w.Join("Hana Host", "RA2", core.RoleHost)
	keep := host.Room(func(c *rooms.ListRoom) { c.Words.HouseRules = "" })
	other := host.Room(func(c *rooms.ListRoom) { c.Words.HouseRules = "No shoes indoors" })
	var choices amend.MergeChoices
	drafts, err := imports.TakeRoomDetails(w.view(), w.Room(keep), w.Room(other), &choices)
	expect.NoError(t, err)
	expect.Len(t, drafts, 0)
	expect.Equal(t, choices.Found, []amend.MergeDifference{{Label: "House rules", Kept: "Not recorded", Dropped: "No shoes indoors", Fixed: true}})
}
