package core_test

import (
	"fmt"
	"testing"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/rooms"
)

// BenchmarkFoldRoom folds a room whose bookings all went from request to departure.
func BenchmarkFoldRoom(b *testing.B) {
	for _, size := range []int{20, 100, 1000} {
		m := fixture.NewMarket(b)
		var entries []*core.Entry
		for len(entries) < size {
			m.AdvanceTo(m.Today() + 2)
			id := m.Lead.Booked(m.Host, m.RoomID, m.ArrivalID, m.Stay(0, 1))
			m.Host.Do(bookings.MarkArrived{Booking: id})
			m.AdvanceTo(m.Today() + 1)
			m.Host.Do(bookings.MarkLeft{Booking: id})
			entries = entries[:0]
			for _, w := range m.Written() {
				if w.Entry.Subject == m.RoomID {
					entries = append(entries, w.Entry)
				}
			}
			if rooms.StateAt(m.Room(m.RoomID), m.Instant()) == core.RoomLapsed || rooms.ConfirmedUntil(m.Room(m.RoomID)) < m.Today()+10 {
				m.Host.Do(rooms.ReconfirmRoom{Room: m.RoomID})
			}
		}
		entries = entries[:size]
		b.Run(fmt.Sprintf("entries=%d", size), func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				if r, _ := core.FoldRoom(m.System(), entries); r == nil {
					b.Fatal("no room")
				}
			}
		})
	}
}
