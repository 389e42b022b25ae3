package sqlite_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/query"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/volunteers"
)

// at lets a store that follows a world answer as if it were one of its devices. It opens nothing sealed.
func at(t *testing.T, s *sqlite.Store, d *markettest.Device) core.Actor {
	t.Helper()
	if err := sqlite.Tune(s, fmt.Sprintf("UPDATE meta SET self = X'%s'", d.ID)); err != nil {
		t.Fatal(err)
	}
	me := must[command.Me](t)(s.Me(ctx))
	expect.Equal(t, me.Device, d.ID)
	expect.Equal(t, me.Person, d.Person)
	return me.Actor
}

// Everybody sees on whose side of a booking they are, what they may do with it, and what needs them, as the domain has
// it.
func TestEverybodySeesTheirOwn(t *testing.T) {
	w, s := past(t, markettest.HistoryOptions{Seed: 9, Rooms: 10, Days: 150}, pendingMatters)
	kinds := map[core.TaskKind]int{}
	for _, d := range w.Devices {
		me := at(t, s, d)
		for _, now := range []time.Time{markettest.Start, markettest.Start.AddDate(0, 0, -30), markettest.Start.AddDate(0, 0, 5), markettest.Start.AddDate(0, 6, 0)} {
			w.SetNow(now)
			checkMine(t, w, s, me)
			for kind, n := range checkTasks(t, w, s, me) {
				kinds[kind] += n
			}
		}
	}
	for _, kind := range []core.TaskKind{
		command.TaskAnswerRequest, command.TaskConfirmBooking, command.TaskReleaseNights, command.TaskMarkArrived, command.TaskMarkLeft,
		command.TaskPlaceArrival, command.TaskAnswerChange, command.TaskAnswerPairing, command.TaskFinishPairing, command.TaskReconfirm,
	} {
		if kinds[kind] == 0 {
			t.Errorf("nobody ever had the task %s", kind)
		}
	}
}

// pendingMatters leaves questions open: a room that is accepted and not confirmed, a change that is proposed, a
// volunteer who is asked.
func pendingMatters(w *markettest.World) {
	device := func(person core.ID) *markettest.Device {
		return w.Devices[slices.IndexFunc(w.Devices, func(d *markettest.Device) bool { return d.Person == person })]
	}
	lead := w.Founder
	dates := w.Stay(40, 20)
	var booked []core.ID
	var room core.ID
	for _, id := range w.RoomIDs() {
		if r, err := lead.Try(bookings.RequestBooking{Room: id, Arrivals: []core.ID{lead.Arrival()}, Dates: dates}); err == nil {
			w.Later()
			device(w.Room(id).Facts.Host).Do(bookings.AcceptBooking{Booking: r.Began[0]})
			booked, room = append(booked, r.Began[0]), id
		}
	}
	if len(booked) == 1 { // the history has left only one room free
		device(w.Room(room).Facts.Host).Do(bookings.AcceptBooking{Booking: lead.Request(room, lead.Arrival(), w.Stay(120, 20))})
	}
	lead.Do(bookings.ConfirmBooking{Booking: booked[0]})
	w.Later()
	lead.Do(bookings.ProposeChange{Booking: booked[0], Dates: core.Range{From: dates.From, To: dates.To + 7}})
	for _, id := range w.OfferIDs() {
		if _, err := lead.Try(volunteers.AskVolunteer{Offer: id, Arrival: lead.Arrival()}); err != nil {
			continue // full
		}
	}
	w.Later()
}

func checkMine(t *testing.T, w *markettest.World, s *sqlite.Store, me core.Actor) {
	t.Helper()
	mine := map[core.ID]bool{}
	for _, b := range must[[]bookings.BookingRow](t)(s.Bookings(ctx, bookings.BookingFilter{Mine: true, Limit: 1000})) {
		mine[b.Booking] = true
	}
	for _, row := range must[[]bookings.BookingRow](t)(s.Bookings(ctx, bookings.BookingFilter{Limit: 1000})) {
		r, b := w.Room(row.Room), w.Booking(row.Booking)
		if side := r.SideOf(w.System(), b, me, w.Today()); row.Side != side {
			t.Errorf("the side of %s is %s, not %s", me.Person, side, row.Side)
		}
		lead := me.Roles.Has(core.RoleLead|core.RoleCoordinator) && b.Facts.GuestOrg == me.Org
		if own := r.Facts.Host == me.Person || b.Facts.Lead == me.Person || lead; mine[row.Booking] != own {
			t.Errorf("booking %s is %v's own: %v, listed %v", row.Booking, me.Roles, own, mine[row.Booking])
		}
	}
	for _, id := range w.RoomIDs() {
		d, err := s.RoomDetail(ctx, id)
		if r := w.Room(id); err != nil && r.Facts.Host != me.Person && (rooms.StateAt(r, w.Instant()) != core.RoomLive || !me.Roles.Has(core.FullRoles)) {
			continue // not published, or not shown to hosts and volunteers
		}
		expect.NoError(t, err)
		if d.Mine != w.Room(id).MayChange(w.System(), me, w.Today()) || d.KeptHere != (w.Room(id).Keeper == me.Device) {
			t.Errorf("room %s: mine %v, kept here %v", id, d.Mine, d.KeptHere)
		}
	}
	rooms := must[[]rooms.RoomRow](t)(s.Rooms(ctx, rooms.RoomFilter{Mine: true}))
	for _, row := range rooms {
		if w.Room(row.Room).Facts.Host != me.Person {
			t.Errorf("room %s is somebody else's", row.Room)
		}
	}
}

// taskActs is what each task about a booking asks to be done.
var taskActs = map[core.TaskKind]core.BookingAction{
	command.TaskAnswerRequest:  core.ActAccept,
	command.TaskConfirmBooking: core.ActConfirm,
	command.TaskReleaseNights:  core.ActRelease,
	command.TaskMarkArrived:    core.ActArrived,
	command.TaskMarkLeft:       core.ActLeft,
	command.TaskAnswerChange:   core.ActAgree,
	command.TaskRightToRent:    core.ActRTR,
}

func checkTasks(t *testing.T, w *markettest.World, s *sqlite.Store, me core.Actor) map[core.TaskKind]int {
	t.Helper()
	today := must[query.Today](t)(s.Today(ctx))
	kinds := map[core.TaskKind]int{}
	has := map[core.TaskKind]map[core.ID]bool{}
	for _, task := range today.Tasks {
		kinds[task.Kind]++
		if has[task.Kind] == nil {
			has[task.Kind] = map[core.ID]bool{}
		}
		has[task.Kind][task.About] = true
		expect.NotEqual(t, task.Title, "")
		expect.NotEqual(t, task.Detail, "")
		expect.Equal(t, task.Overdue, task.Due > 0 && task.Due < w.Instant())
		if act, ok := taskActs[task.Kind]; ok {
			d := must[bookings.BookingDetail](t)(s.BookingDetail(ctx, task.About))
			if !slices.Contains(d.Actions, act) {
				t.Errorf("%s asks for %s, which cannot be done: %v", task.Kind, act, d.Actions)
			}
		}
	}
	if len(today.Tasks) < 50 && len(today.Tasks) != today.TotalTasks {
		t.Errorf("%d tasks of %d", len(today.Tasks), today.TotalTasks)
	}
	if len(today.Tasks) == 50 {
		return kinds // what is missing may have been cut off
	}
	for _, id := range w.RoomIDs() {
		r := w.Room(id)
		for _, b := range r.Bookings {
			host := r.Facts.Host == me.Person
			guest := me.Roles.Has(core.RoleLead|core.RoleCoordinator) && b.Facts.GuestOrg == me.Org
			state := b.StateAt(w.Instant())
			taken := slices.ContainsFunc(r.Bookings, func(other *core.Booking) bool {
				return other.State.In(core.StateAccepted, core.StateConfirmed, core.StateArrived) && other.Held.Overlaps(b.Dates)
			})
			for kind, due := range map[core.TaskKind]bool{
				"request_overtaken":        (host || guest) && state == core.StateRequested && taken,
				command.TaskAnswerRequest:  host && state == core.StateRequested && b.Consent.IsZero() && !taken,
				command.TaskConfirmBooking: guest && state == core.StateAccepted,
				command.TaskMarkArrived:    (host || guest) && state == core.StateConfirmed && b.Dates.From < w.Today(),
				command.TaskMarkLeft:       (host || guest) && state == core.StateArrived && b.Dates.To <= w.Today(),
			} {
				if has[kind][b.ID] != due {
					t.Errorf("%s of a booking that is %s: due %v, listed %v", kind, state, due, has[kind][b.ID])
				}
			}
		}
	}
	return kinds
}

// Listings that an organisation looks after stand together once there are many.
func TestManyListingsAreOneTask(t *testing.T) {
	s, c := storetest.Found(t, storetest.CapForEngland(t))
	var batch command.Batch
	for i := range 6 {
		batch.Commands = append(batch.Commands, storetest.Listing(func(c *rooms.ListRoom) {
			c.Facts.Import, c.Facts.Pending, c.Safety = [16]byte{byte(i + 1)}, true, rooms.RoomSafety{}
		}))
	}
	storetest.Do(t, s, batch)
	task := onlyTask(t, s)
	expect.Equal(t, task.Kind, command.TaskCompleteRoom)
	expect.Equal(t, task.About.IsZero(), true)
	expect.Equal(t, task.Title, "6 room listings are incomplete")
	c.Time = c.Time.AddDate(0, 7, 0)
	kinds := taskKinds(t, s)
	if !slices.Equal(kinds, []core.TaskKind{command.TaskReconfirm, command.TaskCompleteRoom, "review_law", "back_up_work"}) {
		t.Errorf("half a year later the tasks are %v", kinds)
	}
	if today := must[query.Today](t)(s.Today(ctx)); today.FreeTonight != 0 {
		t.Errorf("%d rooms are free that nobody has reconfirmed", today.FreeTonight)
	}
}
