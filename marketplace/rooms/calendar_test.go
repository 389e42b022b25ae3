package rooms_test

import (
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/rooms"
)

func ranges(r *core.Room) (all []core.Range) {
	for _, b := range r.Blocks {
		all = append(all, b.Range)
	}
	return all
}

func TestBlockDates(t *testing.T) {
	w := markettest.NewWorld(t)
	host := w.Join("Siân Rees", "RXX", core.RoleHost)
	id := host.Room()
	d := w.Today() + 10
	block := func(by *markettest.Device, rs ...core.Range) (command.Command, command.Receipt) {
		c := rooms.BlockDates{Room: id, Ranges: rs}
		return c, by.Do(c)
	}
	block(host, core.Range{From: d, To: d + 5}, core.Range{From: d + 20, To: d + 25})
	c, receipt := block(host, core.Range{From: d + 3, To: d + 10}) // two nights are blocked already
	if got, want := ranges(w.Room(id)), []core.Range{{From: d, To: d + 10}, {From: d + 20, To: d + 25}}; !slices.Equal(got, want) {
		t.Errorf("blocked are %v, want %v", got, want)
	}
	if _, again := block(host, core.Range{From: d + 1, To: d + 2}); len(again.Refs) != 0 {
		t.Error("blocking blocked nights writes an entry")
	}
	undo, ok := command.Undo(c, receipt)
	if !ok {
		t.Fatal("a block cannot be undone")
	}
	host.Do(undo)
	if got, want := ranges(w.Room(id)), []core.Range{{From: d, To: d + 5}, {From: d + 20, To: d + 25}}; !slices.Equal(got, want) {
		t.Errorf("undone, blocked are %v, want %v", got, want)
	}
	_, err := host.Try(undo)
	fixture.ExpectError(t, err, core.Changed, "the calendar has changed since then.")

	opening := rooms.OpenDates{Room: id, Ranges: []core.Range{{From: d + 2, To: d + 22}}}
	receipt = host.Do(opening)
	if got, want := ranges(w.Room(id)), []core.Range{{From: d, To: d + 2}, {From: d + 22, To: d + 25}}; !slices.Equal(got, want) {
		t.Errorf("opened, blocked are %v, want %v", got, want)
	}
	undo, _ = command.Undo(opening, receipt)
	host.Do(undo)
	if got, want := ranges(w.Room(id)), []core.Range{{From: d, To: d + 5}, {From: d + 20, To: d + 25}}; !slices.Equal(got, want) {
		t.Errorf("blocked again are %v, want %v", got, want)
	}
	w.CheckRefold(1, 5)
}

func TestBlockDatesElsewhere(t *testing.T) {
	w := markettest.NewWorld(t)
	host := w.Join("Siân Rees", "RXX", core.RoleHost)
	laptop := host.Second()
	id := host.Room()
	nights := w.Stay(10, 5)
	host.Offline()
	asked := rooms.BlockDates{Room: id, Ranges: []core.Range{nights}}
	receipt := laptop.Do(asked)
	r := w.Room(id) // before the keeper answers
	expect.Len(t, r.Blocks, 0)
	expect.Len(t, r.Asks, 1)
	host.Online()
	r = w.Room(id) // after the keeper answered
	expect.Len(t, r.Blocks, 1)
	expect.Len(t, r.Asks, 0)
	expect.Equal(t, r.Blocks[0].Range, nights)
	undo, _ := command.Undo(asked, receipt)
	laptop.Do(undo)
	r = w.Room(id)
	expect.Len(t, r.Blocks, 0)
	expect.Len(t, r.Asks, 0)
	w.CheckRefold(2, 5)
}

func TestBlockDatesIsRefused(t *testing.T) {
	w := markettest.NewWorld(t)
	host := w.Join("Siân Rees", "RXX", core.RoleHost)
	lead := w.Join("Tom Price", "RTP", core.RoleLead)
	id := host.Room()
	stay := w.Stay(35, 28)
	lead.Booked(host, id, lead.Arrival(), stay)
	d := w.Today()
	for _, c := range []struct {
		name  string
		by    *markettest.Device
		dates []core.Range
		code  core.Code
		want  string
	}{
		{"no dates", host, nil, core.Invalid, "Select the nights first."},
		{"backwards", host, []core.Range{{From: d + 5, To: d}}, core.Invalid, "must be after the first night"},
		{"too long", host, []core.Range{{From: d, To: d + 1201}}, core.Invalid, "up to 1,200 nights at a time. The dates you entered (2 November 2026 to 15 February 2030) cover 1,201 nights"},
		{"a guest's nights", host, []core.Range{{From: stay.To - 1, To: stay.To + 3}}, core.NotFree, "A guest has a booking from 7 December 2026 to 4 January 2027."},
		{"somebody else's room", lead, []core.Range{w.Stay(1, 1)}, core.NotAllowed, "Only the host can change this room."},
	} {
		t.Run(c.name, func(t *testing.T) {
			_, err := c.by.Try(rooms.BlockDates{Room: id, Ranges: c.dates})
			fixture.ExpectError(t, err, c.code, c.want)
		})
	}
	host.Do(rooms.BlockDates{Room: id, Ranges: []core.Range{{From: stay.To, To: stay.To + 3}, {From: stay.From - 2, To: stay.From}}})
}

// TestLongBlocks: nights that are given in parts join into more than one entry takes as one range.
func TestLongBlocks(t *testing.T) {
	m := fixture.NewMarket(t)
	laptop := m.Host.Second()
	d := m.Today() + 10
	long := []core.Range{{From: d, To: d + 1200}, {From: d + 1200, To: d + 2000}}
	for name, by := range map[string]*markettest.Device{"at the keeper": m.Host, "elsewhere": laptop} {
		t.Run(name, func(t *testing.T) {
			c := rooms.BlockDates{Room: m.RoomID, Ranges: long}
			receipt := by.Do(c)
			if got, want := ranges(m.Room(m.RoomID)), []core.Range{{From: d, To: d + 2000}}; !slices.Equal(got, want) {
				t.Errorf("blocked are %v, want %v", got, want)
			}
			undo, _ := command.Undo(c, receipt)
			by.Do(undo)
			r := m.Room(m.RoomID)
			expect.Len(t, r.Blocks, 0)
			expect.Len(t, r.Asks, 0)
		})
	}
}
