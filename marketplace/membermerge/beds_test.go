package membermerge_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/membermerge"
)

func TestListingsThatMayBeOneBed(t *testing.T) {
	w := newWorld(t)
	own := w.room(w.keep)
	similar, same := w.room(w.duplicate, func(c *m.ListRoom) { c.Words.Title = "Attic" }), w.room(w.duplicate)
	w.room(w.duplicate, func(c *m.ListRoom) { c.Facts.Outcode = "GU1" })
	w.do(m.MoveRoom{Room: w.room(w.duplicate), To: m.RoomPaused})
	w.do(w.merge())
	pairs := func() (all [][2]m.ID) {
		found, err := membermerge.SameBeds(w.view(), w.keep)
		expect.NoError(t, err)
		for _, p := range found {
			all = append(all, [2]m.ID{p.Own.Room, p.Other.Room})
		}
		return all
	}
	expect.Equal(t, pairs(), [][2]m.ID{{own, same}, {own, similar}})
	w.lead = w.Join("Ruth Vale", "RXX", m.RoleLead)
	expect.Len(t, pairs(), 0, "for another trust's lead")
}

func TestKeepingOneListingNeverLetsItsBedBeBookedTwice(t *testing.T) {
	week := newWorld(t).Stay(35, 7)
	next := m.Range{From: week.To, To: week.To + 7}
	for name, c := range map[string]struct {
		keepBooked, otherBooked, otherBlocked m.Range
		other                                 m.RoomState
		blocked                               []m.Range
	}{
		"no bookings":              {other: m.RoomRetired},
		"the other is blocked":     {otherBlocked: week, other: m.RoomRetired, blocked: []m.Range{week}},
		"booked in other weeks":    {keepBooked: next, otherBooked: week, other: m.RoomPaused, blocked: []m.Range{week}},
		"booked in the same week":  {keepBooked: week, otherBooked: week, other: m.RoomPaused},
		"blocked in a booked week": {keepBooked: week, otherBlocked: week, other: m.RoomLive},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			keep, other := w.room(w.keep), w.room(w.duplicate)
			for room, dates := range map[m.ID]m.Range{keep: c.keepBooked, other: c.otherBooked} {
				if dates.Nights() > 0 {
					w.lead.Booked(w.lead, room, w.lead.Arrival(), dates)
				}
			}
			if c.otherBlocked.Nights() > 0 {
				w.do(m.BlockDates{Room: other, Ranges: []m.Range{c.otherBlocked}})
			}
			choice := membermerge.KeepListing{Keep: keep, Other: other}
			expect.Equal(t, m.CodeOf(w.try(choice)), m.Invalid, "while they have different hosts")
			w.do(w.merge())
			if err := w.try(choice); c.other == m.RoomLive {
				expect.Equal(t, m.CodeOf(err), m.Refused)
			}
			expect.Equal(t, w.Room(other).State, c.other)
			var blocked []m.Range
			for _, b := range w.Room(keep).Blocks {
				blocked = append(blocked, b.Range)
			}
			expect.Equal(t, blocked, c.blocked)
		})
	}
}
