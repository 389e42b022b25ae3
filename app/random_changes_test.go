//go:build trials && !windows

package app

import (
	"fmt"
	"path/filepath"
	"slices"

	"settle.example/settle/app/desktop"
	"settle.example/settle/app/setup"
	"settle.example/settle/app/ui"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/volunteers"
	"settle.example/settle/sync/oplog"
)

// exchange shares changes between a store and the other computer.
func (u *randomUser) exchange(s *sqlite.Store) {
	ctx := u.t.Context()
	for _, way := range [][2]*sqlite.Store{{s, u.outside}, {u.outside, s}} {
		var runs []*oplog.Run
		for _, missing := range must(way[1].Vector(ctx)).Missing(must(way[0].Vector(ctx))) {
			expect.NoError(u.t, way[0].Runs(ctx, missing, func(r *oplog.Run) error {
				runs = append(runs, r)
				return nil
			}))
		}
		if len(runs) > 0 {
			must(way[1].Append(ctx, runs...))
		}
	}
}

// changeElsewhere makes a change on the other computer, often to the record that is on the screen.
func (u *randomUser) changeElsewhere() {
	if u.shell == nil || u.roles == 0 {
		return
	}
	records := u.records(u.outside)
	id := func(name string) core.ID {
		for _, ids := range records[name] {
			if slices.Contains(ids, u.subject) {
				return u.subject
			}
		}
		return pick(u, u.oneOfEach(records[name]))
	}
	room, booking, arrival, pairing := id("{room}"), id("{booking}"), id("{arrival}"), id("{pairing}")
	today := core.DateOf(u.now())
	from := today + core.Date(u.IntN(60))
	nights, reason := core.Range{From: from, To: from + 14}, core.ReasonOther
	commands := []command.Command{
		arrivals.RecordArrival{
			Facts:    core.ArrivalFacts{Org: "RA2", Group: "nurse", At: core.InstantOf(from.Time()), Airport: "LHR", Nights: 28},
			Personal: core.Personal{Given: "Adaeze", Family: pick(u, randomWords)},
		},
		arrivals.CloseArrival{Arrival: arrival, Reason: reason},
		amend.EraseSubject{Subject: arrival},
		bookings.RequestBooking{Room: room, Arrivals: []core.ID{arrival}, Dates: nights},
		bookings.AcceptBooking{Booking: booking},
		bookings.ConfirmBooking{Booking: booking},
		bookings.WithdrawBooking{Booking: booking},
		bookings.CancelBooking{Booking: booking, Reason: reason},
		bookings.ProposeChange{Booking: booking, Dates: nights},
		bookings.MarkArrived{Booking: booking, On: today},
		bookings.MarkLeft{Booking: booking, On: today, Reason: reason},
		bookings.WriteLetter{About: booking, Text: pick(u, randomPastes)},
		rooms.BlockDates{Room: room, Ranges: []core.Range{nights}},
		bookings.MoveRoom{Room: room, To: core.RoomPaused},
		volunteers.AskVolunteer{Offer: id("{offer}"), Arrival: arrival},
		volunteers.AnswerPairing{Pairing: pairing, Accept: true},
		volunteers.TakeBackPairing{Pairing: pairing, Reason: reason},
	}
	for _, i := range u.Perm(len(commands)) {
		if u.doElsewhere(commands[i]) {
			return
		}
	}
}

// doElsewhere reports whether the other computer could make a change.
func (u *randomUser) doElsewhere(c command.Command) bool {
	if _, err := u.outside.Do(u.t.Context(), c); err != nil || u.shell == nil {
		return false
	}
	u.trail.add("receive %T%.200s", c, fmt.Sprintf("%+v", c))
	u.changes++
	u.exchange(u.store)
	return true
}

// complicate adds situations that the demo lacks, and that have dialogs of their own.
func (u *randomUser) complicate() {
	u.returnToSystem()
	ctx, me, records := u.t.Context(), u.shell.Me(), u.records(u.store)
	either := func(c command.Command) { // each computer may do only some of these
		if !u.doElsewhere(c) {
			_, _ = u.store.Do(ctx, c)
		}
	}
	if invitation, err := u.outside.Invite(ctx, members.InvitePerson{Person: me.Person}); err == nil && u.round == 0 {
		second := must(sqlite.Join(ctx, u.t.TempDir(), invitation, setup.Options(u.o.Now, "")))
		u.exchange(second)
		_, _ = second.Do(ctx, members.PlaceNode{Addresses: []string{"node.example:7946"}})
		u.exchange(second)
		expect.NoError(u.t, second.Close())
	}
	either(arrivals.RecordColleague{Org: me.Org, Group: "nurse", Personal: core.Personal{Given: "Mira", Family: "Das"}})
	either(arrivals.MoveArrival{Arrival: pick(u, u.oneOfEach(records["{arrival}"])), Org: "RTK"})
	for _, b := range allowed(u.store.Bookings(ctx, bookings.BookingFilter{From: core.DateOf(u.now())})) {
		if u.IntN(4) == 0 {
			either(bookings.ProposeChange{Booking: b.Booking, Dates: core.Range{From: b.Dates.From, To: b.Dates.To - 1}})
		}
	}
	for range 10 {
		u.changeElsewhere()
	}
}

// loseAccess changes the user's role while they work, and then removes their computer.
func (u *randomUser) loseAccess() {
	u.goTo(pick(u, u.routes()))
	me := u.shell.Me()
	u.useFor(50)
	u.doElsewhere(members.ChangeRoles{Person: me.Person, Org: me.Org, Roles: core.RoleVolunteer, AtOnce: true})
	u.useFor(50)
	u.doElsewhere(members.RevokeDevice{Device: me.Device, Reason: core.ReasonOther})
	u.useFor(20)
	u.round++
	u.explore(ui.To(ui.PageSharing), func() bool { return !u.t.Failed() })
	if !u.demo {
		u.receive(desktop.IdentifyFile(filepath.Join(u.home, "invitation.settle")))
		u.useFor(50)
	}
}
