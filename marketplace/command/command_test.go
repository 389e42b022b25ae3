package command_test

import (
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/rooms"
)

func TestUndo(t *testing.T) {
	m := fixture.NewMarket(t)
	id := m.Booked()
	photo := rooms.AddPhoto{Room: m.RoomID, Photo: core.BlobID{1}, Width: 10, Height: 10, Size: 10}
	for _, c := range []struct {
		name   string
		do     command.Command
		undone func() bool
	}{
		{"a pause", rooms.SetListingState{Room: m.RoomID, To: core.RoomPaused}, func() bool { return m.Room(m.RoomID).State == core.RoomLive }},
		{"a photo", photo, func() bool { return len(m.Room(m.RoomID).Photos) == 0 }},
		{"a block", rooms.BlockDates{Room: m.RoomID, Ranges: []core.Range{m.Stay(3, 4)}}, func() bool { return len(m.Room(m.RoomID).Blocks) == 0 }},
	} {
		t.Run(c.name, func(t *testing.T) {
			undo, ok := command.Undo(c.do, m.Host.Do(c.do))
			if !ok {
				t.Fatal("it cannot be undone")
			}
			if c.undone() {
				t.Fatal("it did nothing")
			}
			m.Host.Do(undo)
			if !c.undone() {
				t.Error("it is not undone")
			}
		})
	}
	ask := bookings.RequestBooking{Room: m.RoomID, Arrivals: []core.ID{m.Lead.Arrival()}, Dates: m.Stay(100, 10)}
	receipt := m.Lead.Do(ask)
	undo, ok := command.Undo(ask, receipt)
	if !ok {
		t.Fatal("a request cannot be undone")
	}
	m.Lead.Do(undo)
	if b := m.Booking(receipt.Began[0]); b.State != core.StateWithdrawn {
		t.Errorf("the request undone is %v", b.State)
	}
	for _, c := range []command.Command{
		bookings.DeclineBooking{Booking: id}, bookings.ConfirmBooking{Booking: id}, bookings.CancelBooking{Booking: id}, rooms.PriceRoom{},
	} {
		_, ok := command.Undo(c, receipt)
		expect.Equal(t, ok, false)
	}
	if _, ok := command.Undo(photo, command.Receipt{}); ok {
		t.Error("what wrote nothing can be undone")
	}
}
