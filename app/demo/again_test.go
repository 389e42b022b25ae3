//go:build trials

package demo_test

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"settle.example/settle/app/demo"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers"
)

// story is what a person sees of a system, without ids.
func story(t *testing.T, s *sqlite.Store) []string {
	t.Helper()
	ctx := context.Background()
	var all []string
	bookings, err := s.Bookings(ctx, bookings.BookingFilter{Limit: 500})
	if err != nil {
		t.Fatal(err)
	}
	for _, b := range bookings {
		all = append(all, fmt.Sprint(b.RoomTitle, b.Guest, b.State, b.Dates, b.Week, b.HostName, b.ArrivedOn, b.LeftOn))
	}
	rooms, err := s.Rooms(ctx, rooms.RoomFilter{Limit: 500})
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range rooms {
		all = append(all, fmt.Sprint(r.Title, r.Outcode, r.Week, r.State, r.HostName, r.Photo, r.Open))
	}
	pairings, err := s.Pairings(ctx, volunteers.PairingFilter{Limit: 500})
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range pairings {
		all = append(all, fmt.Sprint(p.Kind, p.Guest, p.Volunteer, p.State, len(p.Contacts)))
	}
	slices.Sort(all)
	return all
}

func TestTheSameDayBringsTheSameDemo(t *testing.T) {
	first, again := t.TempDir(), t.TempDir()
	expect.NoError(t, build(t, first, demoNow))
	demo.FailToTidy(t) // a temporary file that cannot be deleted makes no difference
	expect.NoError(t, build(t, again, demoNow.Add(3*time.Hour)))
	expect.Equal(t, sqlite.Exists(again), true)
	expect.Equal(t, story(t, open(t, again, demoNow)), story(t, open(t, first, demoNow)))
}
