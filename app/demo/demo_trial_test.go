//go:build trials

package demo_test

import (
	"bytes"
	"context"
	"fmt"
	"image/jpeg"
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/app/demo"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers"
)

func TestDemoIsALivedInSystem(t *testing.T) {
	ctx, dir := context.Background(), t.TempDir()
	if err := build(t, dir, demoNow); err != nil {
		t.Fatal(err)
	}
	s := open(t, dir, demoNow)
	me, err := s.Me(ctx)
	expect.NoError(t, err)
	expect.Equal(t, me.Rehearsal, true)
	expect.Equal(t, me.Roles.Has(core.RoleCoordinator), true)
	nights, err := s.Nights(ctx, nights.Filter{})
	expect.NoError(t, err)
	expect.Len(t, nights, 1)
	expect.AtLeast(t, nights[0].Nights, 112)
	expect.NotEqual(t, nights[0].Planned, 0)
	expect.AtLeast(t, nights[0].Saving, 1)
	t.Run("bookings", func(t *testing.T) { checkBookings(t, s) })
	t.Run("rooms", func(t *testing.T) { checkRooms(t, s) })
	t.Run("progress", func(t *testing.T) { fourTrustsWithoutStars(t, s) })
	t.Run("story", func(t *testing.T) { believableStory(t, s) })
	t.Run("printed paper", func(t *testing.T) { shortPaper(t, s) })
	t.Run("welcome", func(t *testing.T) { welcome(t, s) })
	t.Run("ready to travel", func(t *testing.T) { readyToTravel(t, s) })
	t.Run("matching", func(t *testing.T) { matching(t, s) })
	t.Run("approvals", func(t *testing.T) { approvals(t, s) })
	t.Run("incidents", func(t *testing.T) { incidents(t, s) })
	if n, err := s.CountArrivals(ctx, guests.ArrivalFilter{Closed: true}); err != nil || n < 60 {
		t.Errorf("%d arrivals, %v", n, err)
	}
	today, err := s.Today(ctx)
	expect.NoError(t, err)
	expect.AtLeast(t, today.TotalTasks, 8)
	expect.NotEqual(t, today.StayingNow, 0)
	expect.NotEqual(t, today.ArrivingIn7, 0)
	waits, err := s.Audit(ctx)
	expect.NoError(t, err)
	expect.Equal(t, slices.ContainsFunc(waits, func(r query.AuditRow) bool { return r.Outcome == core.Waiting }), false)
	report, err := s.Verify(ctx, nil)
	expect.NoError(t, err)
	expect.Len(t, report.Problems, 0)
	expect.Equal(t, report.Devices, 7) // the founder, the 5 roles and another trust's lead
	t.Run("a folder in use is left alone", func(t *testing.T) {
		before, err := s.Digest(ctx)
		if err != nil {
			t.Fatal(err)
		}
		if err := build(t, dir, demoNow); core.CodeOf(err) != core.Refused {
			t.Errorf("got %v", err)
		}
		if after, err := s.Digest(ctx); err != nil || after != before {
			t.Errorf("the data changed, %v", err)
		}
	})
	t.Run("each role sees what the others do", func(t *testing.T) { rolesShare(t, dir) })
}

func checkBookings(t *testing.T, s *sqlite.Store) {
	rows, err := s.Bookings(context.Background(), bookings.BookingFilter{Limit: 500})
	if err != nil {
		t.Fatal(err)
	}
	states := map[core.BookingState]int{}
	letters, changes := 0, 0
	for _, b := range rows {
		states[b.State]++
		if b.HasChange {
			changes++
		}
		thread, err := s.Thread(context.Background(), b.Booking)
		if err != nil {
			t.Fatal(err)
		}
		letters += len(thread)
		if b.Guest == "" || strings.Contains(b.Guest, "landing") {
			t.Errorf("a guest is called %q", b.Guest)
		}
	}
	for state := core.StateDraft; state <= core.StateConflict; state++ {
		if states[state] == 0 {
			t.Errorf("no booking stands at: %s", state.Label())
		}
	}
	if letters < 8 || changes == 0 {
		t.Errorf("%d letters, %d changes that wait", letters, changes)
	}
}

func checkRooms(t *testing.T, s *sqlite.Store) {
	rows, err := s.Rooms(context.Background(), rooms.RoomFilter{Limit: 500})
	if err != nil || len(rows) < 40 {
		t.Fatalf("%d rooms, %v", len(rows), err)
	}
	states, reprice, pending := map[core.RoomState]int{}, 0, 0
	orgs := map[string]bool{}
	for _, r := range rows {
		states[r.State]++
		orgs[r.HostOrg] = true
		if r.Reprice {
			reprice++
		}
		if r.Pending {
			pending++
		}
		photo, err := s.Photo(context.Background(), r.Photo)
		if err != nil {
			t.Fatalf("%s has no photo: %v", r.Title, err)
		}
		if _, err := jpeg.Decode(bytes.NewReader(photo)); err != nil {
			t.Errorf("the photo of %s: %v", r.Title, err)
		}
	}
	for state := core.RoomDraft; state <= core.RoomLapsed; state++ {
		if states[state] == 0 {
			t.Errorf("no room stands at: %s", state.Label())
		}
	}
	if reprice == 0 || pending == 0 || len(orgs) < 5 {
		t.Errorf("%d to re-price, %d to complete, of %d organisations", reprice, pending, len(orgs))
	}
}

func welcome(t *testing.T, s *sqlite.Store) {
	offers, err := s.Offers(context.Background(), volunteers.OfferFilter{})
	if err != nil || len(offers) < 12 {
		t.Fatalf("%d offers, %v", len(offers), err)
	}
	open := map[core.OfferState]int{}
	for _, o := range offers {
		open[o.State]++
	}
	pairings, err := s.Pairings(context.Background(), volunteers.PairingFilter{Limit: 100})
	if err != nil {
		t.Fatal(err)
	}
	states, contacts := map[core.PairingState]int{}, 0
	for _, p := range pairings {
		states[p.State]++
		contacts += len(p.Contacts)
	}
	for state := core.PairingAsked; state <= core.PairingEnded; state++ {
		if states[state] == 0 {
			t.Errorf("no pairing stands at: %s", state.Label())
		}
	}
	if contacts < 8 || open[core.OfferOpen] < 8 || open[core.OfferFull] == 0 || open[core.OfferPaused] == 0 || open[core.OfferLapsed] == 0 {
		t.Errorf("%d contacts; offers: %v", contacts, open)
	}
}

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
