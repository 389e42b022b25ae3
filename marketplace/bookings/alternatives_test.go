package bookings_test

import (
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
)

func TestRankAlternatives(t *testing.T) {
	room := &core.Room{ID: core.ID{1}, Facts: core.RoomFacts{Features: core.Wifi | core.Desk, Bathroom: core.BathroomPrivate}}
	b := &core.Booking{Week: 11000}
	same := bookings.RoomHit{Features: core.Wifi | core.Desk, Bathroom: core.BathroomPrivate, Week: 11000, DistanceKM: 1}
	hit := func(id byte, edit func(*bookings.RoomHit)) bookings.RoomHit {
		h := same
		h.Room = core.ID{id}
		edit(&h)
		return h
	}
	found := []bookings.RoomHit{
		hit(1, func(h *bookings.RoomHit) { h.DistanceKM = 0 }), // the room itself
		hit(2, func(h *bookings.RoomHit) { h.DistanceKM = 30 }),
		hit(3, func(h *bookings.RoomHit) { h.Bathroom = core.BathroomShared }),
		hit(4, func(h *bookings.RoomHit) { h.Features = core.Wifi }),
		hit(5, func(h *bookings.RoomHit) { h.Week = 12000 }),
		hit(6, func(*bookings.RoomHit) {}),
		hit(7, func(h *bookings.RoomHit) { h.Week = 9000 }),
		hit(8, func(h *bookings.RoomHit) { h.DistanceKM = 50 }),
	}
	var order []byte
	for _, h := range bookings.RankAlternatives(room, b, found) {
		order = append(order, h.Room[0])
	}
	if want := []byte{7, 6, 4, 5, 3}; !slices.Equal(order, want) {
		t.Errorf("ranked %v, want %v", order, want)
	}
	slices.Reverse(found)
	for i, h := range bookings.RankAlternatives(room, b, found) {
		if h.Room[0] != order[i] {
			t.Error("the order in which they were found decides")
		}
	}
}

func TestAlternativesAreForTheNightsLeft(t *testing.T) {
	room, b := &core.Room{}, &core.Booking{Dates: core.Range{From: 100, To: 110}, Facts: core.BookingFacts{People: []core.ID{{1}, {2}}}}
	s, ok := bookings.AlternativeSearch(room, b, 105)
	expect.Equal(t, ok, true)
	expect.Equal(t, s.Dates, core.Range{From: 105, To: 110})
	expect.Equal(t, s.Guests, 2)
	if _, ok := bookings.AlternativeSearch(room, b, 110); ok {
		t.Error("a stay that is over needs no other room")
	}
}
