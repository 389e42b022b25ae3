package sqlite_test

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/guests"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
)

var ctx = context.Background()

func date(y int, m time.Month, d int) core.Date { return core.NewDate(y, m, d) }

// lodging is a room in a home of the founder's.
func lodging(t testing.TB, s *sqlite.Store, edit ...func(*rooms.ListRoom)) core.ID {
	t.Helper()
	home := storetest.Do(t, s, rooms.AddHome{LodgerLimit: 2, Address: "1 Mill Lane, Guildford GU2 7XX"}).Began[0]
	return storetest.Do(t, s, storetest.Listing(append([]func(*rooms.ListRoom){func(c *rooms.ListRoom) { c.Facts.Home = home }}, edit...)...)).Began[0]
}

func must[T any](t testing.TB) func(v T, err error) T {
	return func(v T, err error) T {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		return v
	}
}

// The main job on one machine: listed, found, asked for, accepted, confirmed, lived in, counted.
func TestMainJobIsSeenInEveryQuery(t *testing.T) {
	s, c := storetest.Found(t, storetest.CapForEngland(t))
	r := lodging(t, s)
	arrival := storetest.Do(t, s, storetest.Nurse(date(2026, 12, 7), "Adaeze", "Nwosu")).Began[0]
	stay := core.Range{From: date(2026, 12, 7), To: date(2027, 1, 4)}

	search := bookings.RoomSearch{Dates: stay, Near: true, Lat: 51.2405, Lon: -0.6052, Features: core.Wifi | core.Desk, MaxWeek: 11500}
	hits := must[[]bookings.RoomHit](t)(s.FindRooms(ctx, search))
	if len(hits) != 1 || hits[0].Room != r || hits[0].Title != "Quiet room near the hospital" || hits[0].HostName != "Maya Okafor" ||
		hits[0].CapWeek != 13866 || hits[0].AvgWeek != 15407 || hits[0].DistanceKM <= 0 || hits[0].DistanceKM > 2 || hits[0].Asked != 0 {
		t.Fatalf("the search found %+v", hits)
	}
	today := must[query.Today](t)(s.Today(ctx))
	expect.Equal(t, today.TotalTasks, 0) // before anything is due
	expect.Equal(t, today.FreeTonight, 1)

	b := storetest.Do(t, s, bookings.RequestBooking{Room: r, Arrivals: []core.ID{arrival}, Dates: stay, Note: "She lands at six."}).Began[0]
	c.Time = c.Time.Add(time.Hour)
	hits = must[[]bookings.RoomHit](t)(s.FindRooms(ctx, search)) // a requested room stays available, and only others' requests count
	expect.Len(t, hits, 1)
	expect.Equal(t, hits[0].Asked, 0)
	task := onlyTask(t, s)
	expect.Equal(t, task.Kind, command.TaskAnswerRequest)
	expect.Equal(t, task.About, b)
	expect.Equal(t, task.Title, "Adaeze Nwosu would like to stay in your room from 7 December 2026 to 4 January 2027")
	expect.NotEqual(t, task.Due, 0)
	expect.Equal(t, task.Overdue, false)
	storetest.Do(t, s, bookings.AcceptBooking{Booking: b})
	expect.Len(t, must[[]bookings.RoomHit](t)(s.FindRooms(ctx, search)), 0) // an accepted room is not found
	expect.Equal(t, onlyTask(t, s).Kind, command.TaskConfirmBooking)
	d := must[bookings.BookingDetail](t)(s.BookingDetail(ctx, b))
	expect.Equal(t, d.State, core.StateAccepted)
	expect.Equal(t, d.Total, 44000)
	expect.Equal(t, d.KeptHere, true)
	expect.Equal(t, d.KeeperName, "Maya Okafor")
	expect.Equal(t, d.Note, "She lands at six.")
	expect.Equal(t, d.Names, []string{"Adaeze Nwosu"})
	expect.Equal(t, d.LeadName, "Maya Okafor")
	expect.Equal(t, slices.Contains(d.Actions, core.ActConfirm), true)
	storetest.Do(t, s, bookings.ConfirmBooking{Booking: b})
	storetest.Do(t, s, bookings.WriteLetter{About: b, Text: "Who meets her at the door?"})
	d = must[bookings.BookingDetail](t)(s.BookingDetail(ctx, b))
	expect.Equal(t, d.Address, "1 Mill Lane, Guildford GU2 7XX")
	expect.Equal(t, d.Phone, "01632 960123")
	expect.Equal(t, d.DoorNotes, "The blue door.")
	expect.Equal(t, d.HostEmail, "host@example.org")
	if d.RTRFrom != date(2026, 11, 9) || !d.RTRNeeded || d.Occupier != core.SharedYes {
		t.Fatalf("right to rent from %s, needed %v; shared %v", d.RTRFrom, d.RTRNeeded, d.Occupier)
	}
	expect.AtLeast(t, len(d.Steps), 3)
	expect.Equal(t, d.Steps[1].Who, "Maya Okafor")
	expect.Equal(t, d.Steps[1].What, "accepted")
	if d.RecordedBy != "Maya Okafor" {
		t.Errorf("%q wrote the host's yes down", d.RecordedBy)
	}
	thread := must[[]bookings.Letter](t)(s.Thread(ctx, b))
	expect.Len(t, thread, 1)
	expect.Equal(t, thread[0].Text, "Who meets her at the door?")
	expect.Equal(t, thread[0].Mine, true)
	expect.Equal(t, thread[0].From, "Maya Okafor")
	expect.Len(t, must[[]bookings.Letter](t)(s.Thread(ctx, r)), 0)

	c.SetDay(date(2026, 12, 8))
	kinds := taskKinds(t, s)
	if !slices.Equal(kinds, []core.TaskKind{arrivals.TaskJourneySteps, command.TaskRightToRent, "back_up_work", command.TaskMarkArrived}) {
		t.Fatalf("on the day after the first night the tasks are %v", kinds)
	}
	storetest.Do(t, s, bookings.MarkArrived{Booking: b, On: date(2026, 12, 7)})
	storetest.Do(t, s, seen{r, b, date(2026, 12, 8)})
	c.SetDay(date(2026, 12, 20))
	today = must[query.Today](t)(s.Today(ctx))
	expect.Equal(t, taskKinds(t, s), []core.TaskKind{arrivals.TaskJourneySteps, "back_up_work"}) // only her call
	expect.NoError(t, s.NoteBackup(ctx, core.Ref{Device: s.Device(), Seq: storetest.Must(s.Length(ctx))}))
	expect.Equal(t, today.StayingNow, 1)
	expect.Equal(t, today.FreeTonight, 0)
	expect.Equal(t, today.NightsMonth, 13)
	rows := must[[]nights.Row](t)(s.Nights(ctx, nights.Filter{By: nights.ByMonth}))
	expect.Len(t, rows, 2)
	expect.Equal(t, rows[0].Nights, 13)
	expect.Equal(t, rows[0].Planned, 12)
	expect.Equal(t, rows[1].Planned, 3)
	expect.Equal(t, rows[0].People, 1)
	expect.Equal(t, rows[0].Saving, 13*(15407-11000)/7)
	stays := must[[]nights.Stay](t)(s.Stays(ctx, nights.Filter{WithMonth: date(2026, 12, 1)}))
	expect.Len(t, stays, 1)
	expect.Equal(t, stays[0].Booking, b)
	expect.Equal(t, stays[0].Room, r)
	expect.Equal(t, stays[0].Guest, "Adaeze Nwosu")
	expect.Equal(t, stays[0].Paid.Nights(), 13)
	expect.Equal(t, stays[0].Title, "Quiet room near the hospital")
	years := must[[]nights.HostYear](t)(s.HostYears(ctx, core.ID{}))
	expect.Len(t, years, 1)
	expect.Equal(t, years[0].Year, "2026-27")
	expect.Equal(t, years[0].Expected, 44000)
	expect.Equal(t, years[0].Limit, 750000)
	c.SetDay(date(2027, 1, 4))
	expect.Equal(t, taskKinds(t, s), []core.TaskKind{ // on the last morning, with her first call and the one after 4 weeks
		"no_next_home", arrivals.TaskJourneySteps, "rent_has_no_payer", arrivals.TaskJourneySteps, command.TaskMarkLeft,
	})
	storetest.Do(t, s, bookings.MarkLeft{Booking: b})
	row := onlyBooking(t, s, bookings.BookingFilter{})
	expect.Equal(t, row.State, core.StateCompleted)
	expect.Equal(t, row.LeftOn, date(2027, 1, 4))
	expect.Equal(t, row.RTRSeen, true)
}

func onlyTask(t *testing.T, s *sqlite.Store) command.Task {
	t.Helper()
	today := must[query.Today](t)(s.Today(ctx))
	expect.Len(t, today.Tasks, 1)
	expect.Equal(t, today.TotalTasks, 1)
	return today.Tasks[0]
}

func taskKinds(t *testing.T, s *sqlite.Store) []core.TaskKind {
	t.Helper()
	var kinds []core.TaskKind
	for _, task := range must[query.Today](t)(s.Today(ctx)).Tasks {
		kinds = append(kinds, task.Kind)
		if task.Title == "" || task.Detail == "" || strings.Contains(task.Title, "%!") || strings.Contains(task.Detail, "%!") {
			t.Errorf("the words of %s are %q, %q", task.Kind, task.Title, task.Detail)
		}
	}
	return kinds
}

func onlyBooking(t *testing.T, s *sqlite.Store, f bookings.BookingFilter) bookings.BookingRow {
	t.Helper()
	rows := must[[]bookings.BookingRow](t)(s.Bookings(ctx, f))
	n := must[int](t)(s.CountBookings(ctx, f))
	if len(rows) != 1 || n != 1 {
		t.Fatalf("one booking was expected, not %d (counted %d)", len(rows), n)
	}
	return rows[0]
}

// seen records a right to rent check.
type seen struct {
	room, booking core.ID
	on            core.Date
}

func (c seen) Decide(v command.View) ([]core.Draft, error) {
	return []core.Draft{{Subject: c.room, Fact: &core.RightToRentSeen{Booking: c.booking, On: c.on, By: v.Actor().Person}}}, nil
}

// An id that nothing goes by is an error with a sentence, an empty list is not.
func TestNothingHere(t *testing.T) {
	s, _ := storetest.Found(t)
	none := core.ID{1, 2, 3}
	for name, ask := range map[string]func() error{
		"room":    func() error { _, err := s.RoomDetail(ctx, none); return err },
		"booking": func() error { _, err := s.BookingDetail(ctx, none); return err },
		"arrival": func() error { _, err := s.ArrivalDetail(ctx, none); return err },
		"offer":   func() error { _, err := s.OfferDetail(ctx, none); return err },
		"photo":   func() error { _, err := s.Photo(ctx, core.BlobID{1}); return err },
	} {
		if err := ask(); !errors.Is(err, core.ErrNotFound) || !strings.Contains(core.Sentence(err), name) {
			t.Errorf("%s: %v", name, err)
		}
	}
	for name, count := range map[string]func() (int, error){
		"rooms": func() (int, error) { r, err := s.Rooms(ctx, rooms.RoomFilter{}); return len(r), err },
		"found": func() (int, error) {
			r, err := s.FindRooms(ctx, bookings.RoomSearch{Near: true, Lat: 51})
			return len(r), err
		},
		"bookings": func() (int, error) {
			r, err := s.Bookings(ctx, bookings.BookingFilter{Mine: true})
			return len(r), err
		},
		"arrivals": func() (int, error) {
			r, err := s.Arrivals(ctx, guests.ArrivalFilter{Sort: "name"})
			return len(r), err
		},
		"offers": func() (int, error) { r, err := s.Offers(ctx, volunteers.OfferFilter{}); return len(r), err },
		"pairings": func() (int, error) {
			r, err := s.Pairings(ctx, volunteers.PairingFilter{Mine: true})
			return len(r), err
		},
		"nights": func() (int, error) {
			r, err := s.Nights(ctx, nights.Filter{By: nights.ByMonth})
			return len(r), err
		},
		"stays":  func() (int, error) { r, err := s.Stays(ctx, nights.Filter{}); return len(r), err },
		"homes":  func() (int, error) { r, err := s.Homes(ctx); return len(r), err },
		"audit":  func() (int, error) { r, err := s.Audit(ctx); return len(r), err },
		"thread": func() (int, error) { r, err := s.Thread(ctx, none); return len(r), err },
	} {
		if n, err := count(); n != 0 || err != nil {
			t.Errorf("%s: %d rows, %v", name, n, err)
		}
	}
}
