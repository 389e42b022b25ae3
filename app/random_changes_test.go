//go:build trials && !windows

package app

import (
	"fmt"
	"path/filepath"
	"slices"

	"settle.example/settle/app/internal/handover"
	"settle.example/settle/app/setup"
	"settle.example/settle/app/ui"
	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace"
	"settle.example/settle/marketplace/sqlite"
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
	id := func(name string) marketplace.ID {
		for _, ids := range records[name] {
			if slices.Contains(ids, u.subject) {
				return u.subject
			}
		}
		return pick(u, u.oneOfEach(records[name]))
	}
	room, booking, arrival, pairing := id("{room}"), id("{booking}"), id("{arrival}"), id("{pairing}")
	today := marketplace.DateOf(u.now())
	from := today + marketplace.Date(u.IntN(60))
	nights, reason := marketplace.Range{From: from, To: from + 14}, marketplace.ReasonOther
	commands := []marketplace.Command{
		marketplace.RecordArrival{
			Facts:    marketplace.ArrivalFacts{Org: "RA2", Group: "nurse", At: marketplace.InstantOf(from.Time()), Airport: "LHR", Nights: 28},
			Personal: marketplace.Personal{Given: "Adaeze", Family: pick(u, randomWords)},
		},
		marketplace.CloseArrival{Arrival: arrival, Reason: reason},
		marketplace.EraseSubject{Subject: arrival},
		marketplace.RequestBooking{Room: room, Arrivals: []marketplace.ID{arrival}, Dates: nights},
		marketplace.AcceptBooking{Booking: booking},
		marketplace.ConfirmBooking{Booking: booking},
		marketplace.WithdrawBooking{Booking: booking},
		marketplace.CancelBooking{Booking: booking, Reason: reason},
		marketplace.ProposeChange{Booking: booking, Dates: nights},
		marketplace.MarkArrived{Booking: booking, On: today},
		marketplace.MarkLeft{Booking: booking, On: today, Reason: reason},
		marketplace.WriteLetter{About: booking, Text: pick(u, randomPastes)},
		marketplace.BlockDates{Room: room, Ranges: []marketplace.Range{nights}},
		marketplace.MoveRoom{Room: room, To: marketplace.RoomPaused},
		marketplace.AskVolunteer{Offer: id("{offer}"), Arrival: arrival},
		marketplace.AnswerPairing{Pairing: pairing, Accept: true},
		marketplace.TakeBackPairing{Pairing: pairing, Reason: reason},
	}
	for _, i := range u.Perm(len(commands)) {
		if u.doElsewhere(commands[i]) {
			return
		}
	}
}

// doElsewhere reports whether the other computer could make a change.
func (u *randomUser) doElsewhere(c marketplace.Command) bool {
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
	either := func(c marketplace.Command) { // each computer may do only some of these
		if !u.doElsewhere(c) {
			_, _ = u.store.Do(ctx, c)
		}
	}
	if invitation, err := u.outside.Invite(ctx, marketplace.InvitePerson{Person: me.Person}); err == nil && u.round == 0 {
		second := must(sqlite.Join(ctx, u.t.TempDir(), invitation, setup.Options(u.o.Now, "")))
		u.exchange(second)
		_, _ = second.Do(ctx, marketplace.PlaceNode{Addresses: []string{"node.example:7946"}})
		u.exchange(second)
		expect.NoError(u.t, second.Close())
	}
	either(marketplace.RecordColleague{Org: me.Org, Group: "nurse", Personal: marketplace.Personal{Given: "Mira", Family: "Das"}})
	either(marketplace.MoveArrival{Arrival: pick(u, u.oneOfEach(records["{arrival}"])), Org: "RTK"})
	for _, b := range allowed(u.store.Bookings(ctx, marketplace.BookingFilter{From: marketplace.DateOf(u.now())})) {
		if u.IntN(4) == 0 {
			either(marketplace.ProposeChange{Booking: b.Booking, Dates: marketplace.Range{From: b.Dates.From, To: b.Dates.To - 1}})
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
	u.doElsewhere(marketplace.ChangeRoles{Person: me.Person, Org: me.Org, Roles: marketplace.RoleVolunteer, AtOnce: true})
	u.useFor(50)
	u.doElsewhere(marketplace.RevokeDevice{Device: me.Device, Reason: marketplace.ReasonOther})
	u.useFor(20)
	u.round++
	u.explore(ui.To(ui.PageSharing), func() bool { return !u.t.Failed() })
	if !u.demo {
		u.receive(handover.Identify(filepath.Join(u.home, "invitation.settle")))
		u.useFor(50)
	}
}
