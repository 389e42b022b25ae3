package core_test

import (
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/rooms"
)

// crowd is a room with many authors: its host on two devices, leads of two organisations, a coordinator and an
// outsider. Each may be offline and may write anything.
type crowd struct {
	*fixture.Market
	*rand.Rand // chooses evenly, where rapid prefers what is small
	devices    []*markettest.Device
	arrivals   map[*markettest.Device][]core.ID
	offline    map[*markettest.Device]bool
}

func newCrowd(t *rapid.T, seed uint64) *crowd {
	m := fixture.NewMarket(t)
	m.AssumeNo(markettest.Departures)
	c := &crowd{
		Rand:     rand.New(rand.NewPCG(seed, 0)),
		Market:   m,
		arrivals: map[*markettest.Device][]core.ID{m.Lead: {m.ArrivalID, m.Lead.Arrival()}, m.Founder: {m.Founder.Arrival()}},
		offline:  map[*markettest.Device]bool{},
	}
	c.devices = []*markettest.Device{m.Host, m.Host.Second(), m.Lead, m.Founder, m.Join("Eve", "RA2", core.RoleHost)}
	for _, by := range []*markettest.Device{m.Lead, m.Founder} {
		for _, arrival := range c.arrivals[by] {
			_, err := by.Try(bookings.RequestBooking{Room: c.RoomID, Arrivals: []core.ID{arrival}, Dates: c.dates()})
			if err != nil {
				t.Fatalf("refused: %v", err)
			}
		}
	}
	return c
}

func (c *crowd) dates() core.Range {
	from := c.Today() + core.Date(c.IntN(13))
	return core.Range{From: from, To: from + core.Date(1+c.IntN(8))}
}

// booking draws one of the known bookings, or an unknown id.
func (c *crowd) booking() core.ID {
	ids := []core.ID{{0xee}}
	for _, w := range c.Written() {
		switch w.Entry.Fact.(type) {
		case *core.BookingRequested, *core.BookingDrafted:
			ids = append(ids, core.SubjectOf(w.Entry.Ref))
		}
	}
	return one(c, ids)
}

func (c *crowd) change() core.ID {
	ids := []core.ID{{0xdd}}
	for _, w := range c.Written() {
		if _, ok := w.Entry.Fact.(*core.ChangeProposed); ok {
			ids = append(ids, core.SubjectOf(w.Entry.Ref))
		}
	}
	return one(c, ids)
}

// opening is an entry that may have opened an epoch of the calendar.
func (c *crowd) opening() core.Ref {
	refs := []core.Ref{c.Room(c.RoomID).Kept.Opened}
	for _, w := range c.Written() {
		switch w.Entry.Fact.(type) {
		case *core.RoomListed, *core.KeeperHanded, *core.KeeperTaken, *core.KeeperCovered:
			refs = append(refs, w.Entry.Ref)
		}
	}
	return one(c, refs)
}

// acceptance is one of a keeper, or of somebody who would be one.
func (c *crowd) acceptance() (core.Ref, *core.KeeperAccepted) {
	ref, fact := core.Ref{Seq: 1}, &core.KeeperAccepted{Booking: c.booking(), Dates: c.dates()}
	for _, w := range c.Written() {
		if a, ok := w.Entry.Fact.(*core.KeeperAccepted); ok && (ref.Device.IsZero() || c.IntN(3) == 0) {
			ref, fact = w.Entry.Ref, a
		}
	}
	return ref, fact
}

// act is something that a person does at the device: mostly what they may do with a booking now, as its page offers
// it, and now and then something else. It may be refused.
func (c *crowd) act(t *rapid.T, d *markettest.Device) {
	b, dates := c.booking(), c.dates()
	can := []command.Command{
		rooms.BlockDates{Room: c.RoomID, Ranges: []core.Range{dates}},
		rooms.OpenDates{Room: c.RoomID, Ranges: []core.Range{dates}},
		bookings.WithdrawBooking{Booking: b},
		bookings.AcceptBooking{Booking: b},
		bookings.ConfirmBooking{Booking: b},
		rooms.SetInstantRules{Room: c.RoomID, RoomRules: c.rules()},
	}
	if c.IntN(4) == 0 {
		to := one(c, c.devices).ID
		can = append(can, rooms.HandKeeper{Room: c.RoomID, To: to}, rooms.HandKeeper{Room: c.RoomID, To: to}, rooms.TakeKeeper{Room: c.RoomID, To: to})
	}
	if who := c.arrivals[d]; len(who) > 0 {
		can = append(can, bookings.RequestBooking{Room: c.RoomID, Dates: dates, Arrivals: []core.ID{one(c, who)}})
	}
	if offered := c.offered(d, b); len(offered) > 0 && c.IntN(5) > 0 {
		can = offered
	}
	_, err := d.Try(one(c, can))
	if err != nil && core.CodeOf(err) == "internal" {
		t.Fatalf("refused without a sentence: %v", err)
	}
}

// offered is what the booking's page offers the person at the device.
func (c *crowd) offered(d *markettest.Device, id core.ID) (can []command.Command) {
	v := d.View()
	r, err := v.Room(c.RoomID)
	if err != nil {
		return nil
	}
	b, ok := r.BookingByID(id)
	if !ok {
		return nil
	}
	commands := map[core.BookingAction]command.Command{
		core.ActSend: bookings.RequestBooking{Booking: id}, core.ActWithdraw: bookings.WithdrawBooking{Booking: id},
		core.ActAccept: bookings.AcceptBooking{Booking: id}, core.ActDecline: bookings.DeclineBooking{Booking: id},
		core.ActConfirm: bookings.ConfirmBooking{Booking: id}, core.ActRelease: bookings.ReleaseBooking{Booking: id},
		core.ActCancel: bookings.CancelBooking{Booking: id}, core.ActArrived: bookings.MarkArrived{Booking: id},
		core.ActLeft: bookings.MarkLeft{Booking: id}, core.ActNoShow: bookings.MarkNoShow{Booking: id},
		core.ActMove:    bookings.MoveBooking{Booking: id, To: c.booking()},
		core.ActPropose: bookings.ProposeChange{Booking: id, Dates: core.Range{From: b.Dates.From, To: b.Dates.To + core.Date(1+c.IntN(3))}},
		core.ActAgree:   bookings.AnswerChange{Booking: id, Agree: true}, core.ActRefuse: bookings.AnswerChange{Booking: id},
		core.ActRTR: bookings.RecordRightToRent{Booking: id},

		core.ActUndoArrived: bookings.UndoArrival{Booking: id},
		core.ActUndoLeft:    bookings.UndoDeparture{Booking: id},
		core.ActUndoNoShow:  bookings.UndoDeparture{Booking: id},
	}
	for _, a := range r.ActionsFor(v.System(), b, v.Actor(), c.Instant()) {
		can = append(can, commands[a])
		if a == core.ActArrived || a == core.ActConfirm || a == core.ActAccept {
			can = append(can, commands[a], commands[a]) // things go well more often than not
		}
	}
	return can
}

// rules is some rules for instant acceptance, or none.
func (c *crowd) rules() core.RoomRules {
	return core.RoomRules{On: c.IntN(3) > 0, For: core.InstantFor(c.IntN(2)), MaxNights: c.IntN(9), GapDays: c.IntN(2)}
}

func one[T any](c *crowd, of []T) T { return of[c.IntN(len(of))] }

// write is an entry that no command decided on.
func (c *crowd) write(d *markettest.Device) {
	b, dates := c.booking(), c.dates()
	deadline := c.Instant() + core.Instant(-3600+c.IntN(203601))
	facts := core.BookingFacts{
		People: []core.ID{c.ArrivalID}, Groups: []string{"nurse"}, GuestOrg: one(c, []string{"RTP", "RA2", "?"}),
		Dates: dates, Week: one(c, []core.Pence{11000, 5}), Deadline: deadline, Lead: d.Person,
	}
	opening, to := c.opening(), one(c, c.devices).ID
	handed := core.KeeperHanded{To: to, Ends: opening, Last: one(c, []core.Ref{{}, {Device: c.Room(c.RoomID).Keeper, Seq: uint64(c.IntN(30))}, {Device: to, Seq: 3}})}
	taken := core.KeeperTaken(handed)
	claim, accepted := c.acceptance()
	all := []core.Fact{
		&handed, &taken, &core.KeeperBegan{Opened: opening},
		&core.KeeperAdopted{Booking: accepted.Booking, Accepted: claim, Dates: accepted.Dates},
		&core.BookingConflicted{Booking: accepted.Booking, Accepted: claim},
		&core.BookingRequested{Facts: facts},
		&core.BookingRequested{Booking: b, Facts: facts},
		&core.BookingDrafted{Facts: facts},
		&core.KeeperAccepted{Booking: b, By: d.Person, Deadline: deadline, Dates: dates},
		&core.KeeperReleased{Booking: b, From: one(c, []core.Date{0, dates.From})},
		&core.KeeperChanged{Booking: b, Change: c.change(), Dates: dates},
		&core.KeeperBlocked{Ranges: []core.Range{dates}},
		&core.KeeperOpened{Ranges: []core.Range{dates}},
		&core.RoomBlockAsked{Ranges: []core.Range{dates}, Open: c.IntN(2) == 0},
		&core.BookingConsented{Booking: b},
		&core.BookingConfirmed{Booking: b},
		&core.BookingDeclined{Booking: b},
		&core.BookingWithdrawn{Booking: b},
		&core.BookingCancelled{Booking: b, Side: core.Side(c.IntN(4)), Unconfirmed: c.IntN(2) == 0},
		&core.BookingArrivedOn{Booking: b, On: dates.From},
		&core.BookingLeftOn{Booking: b, On: dates.To},
		&core.BookingNoShowed{Booking: b},
		&core.BookingMovedTo{Booking: b, To: c.booking(), On: dates.To},
		&core.ChangeProposed{Booking: b, Side: core.Side(c.IntN(4)), Dates: dates, Week: 11000, Deadline: deadline},
		&core.ChangeAnswered{Change: c.change(), Agree: c.IntN(2) == 0},
		&core.RoomMoved{To: core.RoomState(c.IntN(7))},
		&core.RoomRules{On: true, For: core.InstantFor(c.IntN(3)), MinNights: c.IntN(9) - 1},
		&core.BookingWayIn{Booking: b},
		&core.StayUndone{Room: c.RoomID, Booking: b, Arrival: c.IntN(2) == 0},
		&core.KeeperRefusedUndo{Room: c.RoomID, Booking: b},
		&core.RoomPriced{Week: core.Pence(-1 + c.IntN(20002)), Cap: c.Room(c.RoomID).Cap},
	}
	if d.ID == c.Room(c.RoomID).Keeper { // what only the keeper's own log can spoil
		if known, ok := c.Room(c.RoomID).BookingByID(b); ok && c.IntN(2) == 0 {
			dates = known.Dates
		}
		all = []core.Fact{
			&core.KeeperAccepted{Booking: b, By: d.Person, Deadline: deadline, Dates: dates},
			&core.KeeperAccepted{Booking: b, By: d.Person, Deadline: deadline, Dates: dates, Via: core.ViaRules, Consent: c.Room(c.RoomID).Instant.Ref},
			&core.KeeperReleased{Booking: b, From: one(c, []core.Date{0, dates.From + 1})},
			&core.KeeperChanged{Booking: b, Change: c.change(), Dates: dates},
			&core.KeeperBlocked{Ranges: []core.Range{dates}},
			&handed, &core.KeeperAdopted{Booking: accepted.Booking, Accepted: claim, Dates: accepted.Dates},
			&core.BookingConflicted{Booking: accepted.Booking, Accepted: claim},
		}
	}
	d.Write(core.Draft{Subject: c.RoomID, Fact: one(c, all)})
}

// revoke revokes a device from some entry after the room's birth. That must free no night, unless it removes a keeper
// that the device named and that is revoked too, or had not begun.
func (c *crowd) revoke(t *rapid.T) {
	window := core.Range{From: core.NewDate(2026, time.January, 1), To: core.NewDate(2028, time.January, 1)}
	c.Founder.Online()
	c.offline[c.Founder] = false
	r := c.Room(c.RoomID)
	d := one(c, slices.DeleteFunc(slices.Clone(c.devices), func(d *markettest.Device) bool { return d == c.Founder }))
	born := r.Text.Seq + 1
	free := r.FreeRanges(window)
	c.Founder.Write(core.Draft{Subject: c.System().ID, Fact: &core.MemberRevoked{Device: d.ID, LastGood: born + uint64(c.IntN(12))}})
	now := c.Room(c.RoomID)
	if unseated := now.Kept.Opened != r.Kept.Opened; unseated && !c.unseats(r.Kept.Opened) {
		t.Fatalf("a revocation unseated a keeper that nobody revoked")
	} else if after := now.FreeRanges(window); !unseated && !slices.Equal(free, after) && !c.wrote(now.Keeper) {
		t.Fatalf("a revocation changed the free nights from %v to %v", free, after)
	}
}

// unseats reports whether the epoch, or one before it, was opened by an entry after its writer's last good one, for a
// device that is revoked too or never began it, and so has promised nothing that counts.
func (c *crowd) unseats(opened core.Ref) bool {
	for _, w := range c.Written() {
		if w.Entry.Ref != opened {
			continue
		}
		var handed core.KeeperHanded
		switch fact := w.Entry.Fact.(type) {
		case *core.KeeperHanded:
			handed = *fact
		case *core.KeeperTaken:
			handed = core.KeeperHanded(*fact)
		case *core.KeeperCovered:
			handed = core.KeeperHanded(*fact)
		default:
			return false
		}
		standing, _ := c.System().StandingOf(opened)
		_, takesPart := c.System().ActorOf(handed.To)
		began := slices.ContainsFunc(c.Written(), func(w markettest.Written) bool {
			fact, ok := w.Entry.Fact.(*core.KeeperBegan)
			return ok && fact.Opened == opened && w.Entry.Ref.Device == handed.To
		})
		return standing == core.StandingRevoked && (!takesPart || !began) || c.unseats(handed.Ends)
	}
	return false
}

// wrote reports whether the last entry is the device's: the keeper did its duties.
func (c *crowd) wrote(id core.DeviceID) bool {
	all := c.Written()
	return all[len(all)-1].Entry.Ref.Device == id
}

// TestNeverTwoGuests plays random histories of several devices, honest and hostile, on and offline, and checks what
// must hold at every step on every view.
func TestNeverTwoGuests(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		history := rapid.SliceOfN(rapid.Uint64(), 60, 100).Draw(t, "history")
		c := newCrowd(t, history[0])
		hostileKeeper := rapid.Bool().Draw(t, "the keeper is hostile too")
		for i, seed := range history {
			c.Rand = rand.New(rand.NewPCG(seed, uint64(i)))
			d := one(c, c.devices)
			switch c.IntN(20) {
			case 0:
				if c.offline[d] {
					d.Online()
				} else {
					d.Offline()
				}
				c.offline[d] = !c.offline[d]
			case 8:
				if c.IntN(8) == 0 {
					c.revoke(t)
				}
			case 1, 6, 7:
				c.Advance(time.Duration(1+c.IntN(40)) * time.Hour)
			case 2, 3, 4, 5:
				if !c.keeps(d) || hostileKeeper {
					c.write(d)
				}
			default:
				c.act(t, d)
			}
			r, err := d.View().Room(c.RoomID)
			if err != nil {
				t.Fatalf("the room is gone: %v", err)
			}
			checkRoom(t, c.System(), r, c.Today())
		}
		for _, d := range c.devices {
			d.Online()
		}
		r := c.Room(c.RoomID)
		checkRoom(t, c.System(), r, c.Today())
		view := c.Founder.View()
		if !r.Kept.Begun && slices.ContainsFunc(r.Kept.After, func(last core.Ref) bool { return !view.Complete(last) }) {
			return // handed on past what was ever written: the keeper waits for it
		}
		expect.Len(t, bookings.KeeperDuties(r, r.Keeper, c.Instant()), 0) // a keeper that is online has no duties left
		for _, b := range r.Bookings {
			if b.State.In(core.StateWithdrawn, core.StateDeclined, core.StateCancelled, core.StateNoShow, core.StateRequested) {
				if b.Held.Nights() > 0 {
					t.Fatalf("%v, and the keeper still holds %v", b.State, b.Held)
				}
			}
		}
		checkKeeperDecides(t, c)
		c.CheckRefold(rapid.Uint64().Draw(t, "order"), 3)
	})
}

// keeps reports whether the device keeps the calendar, as the world or it itself has it.
func (c *crowd) keeps(d *markettest.Device) bool {
	mine, err := d.View().Room(c.RoomID)
	return d.ID == c.Room(c.RoomID).Keeper || err == nil && d.ID == mine.Keeper
}

type fataler interface {
	Fatalf(format string, args ...any)
}

// checkRoom checks what holds of any room, whoever wrote what.
func checkRoom(t fataler, sys *core.System, r *core.Room, today core.Date) {
	for i, b := range r.Bookings {
		for _, o := range r.Bookings[:i] {
			if b.Held.Nights() > 0 && o.Held.Nights() > 0 && b.Held.Overlaps(o.Held) {
				t.Fatalf("two guests hold the same nights: %v and %v", b.Held, o.Held)
			}
		}
		switch b.State {
		case core.StateAccepted, core.StateConfirmed, core.StateArrived:
			if b.Held.Nights() <= 0 || b.Held.From > b.Dates.From || b.Held.To < b.Dates.To {
				t.Fatalf("%v for %v, but holding %v", b.State, b.Dates, b.Held)
			}
		case core.StateRequested, core.StateDraft:
			if !b.AcceptedAt.IsZero() {
				t.Fatalf("accepted and %v", b.State)
			}
		default:
		}
		if !b.ConfirmedAt.IsZero() && b.AcceptedAt.IsZero() || !b.ArrivedOn.IsZero() && b.ConfirmedAt.IsZero() && b.Noted == nil {
			t.Fatalf("a step was left out: %+v", b)
		}
	}
	stays := markettest.StaysOf(sys, r, today)
	for i, s := range stays {
		for _, o := range stays[:i] {
			if s.Paid.Nights() > 0 && o.Paid.Nights() > 0 && s.Paid.Overlaps(o.Paid) {
				t.Fatalf("two guests slept the same nights: %v and %v", s.Paid, o.Paid)
			}
		}
	}
	if policy, ok := sys.CapByRef(r.Cap); ok {
		if limit, _, _ := policy.Limit(r.Facts.Area); r.Week > limit {
			t.Fatalf("at %s the room is over its cap, %s", r.Week, limit)
		}
	}
	if !slices.IsSortedFunc(r.Blocks, func(a, b core.Block) int { return int(a.From - b.From) }) {
		t.Fatalf("the blocks are out of order: %v", r.Blocks)
	}
}

// checkKeeperDecides folds the entries of those who ever kept the calendar, and those that hand it on, with a part of
// the others': the same nights must be taken.
func checkKeeperDecides(t *rapid.T, c *crowd) {
	r := c.Room(c.RoomID)
	random := rand.New(rand.NewPCG(rapid.Uint64().Draw(t, "which arrive"), 2))
	keepers := map[core.DeviceID]bool{}
	for _, w := range c.Written() {
		switch fact := w.Entry.Fact.(type) {
		case *core.RoomListed:
			keepers[w.Entry.Ref.Device] = true
		case *core.KeeperHanded:
			keepers[fact.To] = true
		case *core.KeeperTaken:
			keepers[fact.To] = true
		case *core.KeeperCovered:
			keepers[fact.To] = true
		}
	}
	var some []*core.Entry
	for _, w := range c.Written() {
		_, handed := w.Entry.Fact.(*core.KeeperHanded)
		_, taken := w.Entry.Fact.(*core.KeeperTaken)
		if w.Entry.Subject == c.RoomID && (keepers[w.Entry.Ref.Device] || handed || taken || random.IntN(2) == 0) {
			some = append(some, w.Entry)
		}
	}
	slices.SortFunc(some, func(a, b *core.Entry) int {
		if a.Before(b) {
			return -1
		}
		return 1
	})
	part, _ := core.FoldRoom(c.System(), some)
	window := core.Range{From: core.NewDate(2026, time.January, 1), To: core.NewDate(2028, time.January, 1)}
	if all, want := r.FreeRanges(window), part.FreeRanges(window); !slices.Equal(all, want) {
		t.Fatalf("with all entries free are %v, with the keeper's and some others %v", all, want)
	}
}
