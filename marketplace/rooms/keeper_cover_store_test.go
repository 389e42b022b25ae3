package rooms_test

import (
	"cmp"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/imports"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/rooms"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/sqlite/storetest"
	"settle.example/settle/marketplace/today"
)

// covering is one imported room, and four computers that only share now and then.
type covering struct {
	*testing.T
	clock               *storetest.Clock
	ann, sue, dee, hana *sqlite.Store // the registrar, two leads, and a lead who may turn out to be the host
	room                core.ID
	promised            map[core.ID]core.Range // the longest stay that any computer has shown as agreed
	cancelled           map[core.ID]bool
}

func newCovering(t *testing.T) *covering {
	c := &covering{T: t, promised: map[core.ID]core.Range{}, cancelled: map[core.ID]bool{}}
	c.ann, c.clock = storetest.Found(t)
	c.sue = storetest.Invite(t, c.ann, c.clock, t.TempDir(), "Sue Away", "RA2", core.RoleLead)
	c.dee = storetest.Invite(t, c.ann, c.clock, t.TempDir(), "Dee Cover", "RA2", core.RoleLead)
	c.hana = storetest.Invite(t, c.ann, c.clock, t.TempDir(), "Hana Host", "RA2", core.RoleLead|core.RoleHost)
	c.shareAll()
	facts := core.RoomFacts{Import: [16]byte{1}, HostOrg: "RA2", Outcode: "GU2", Cell: core.Cell{Lat: 5124, Lon: -60}, Area: "Guildford", Guests: 1}
	c.room = storetest.Do(t, c.sue, imports.ImportRoom{Facts: facts, Week: 11000}).Began[0]
	storetest.Do(t, c.sue, rooms.NameOwner{Room: c.room, Person: storetest.PersonAt(t, c.hana)})
	c.shareAll()
	return c
}

func (c *covering) all() []*sqlite.Store { return []*sqlite.Store{c.ann, c.sue, c.dee, c.hana} }

// shareAll goes round until the duties that each round sets off have come to rest.
func (c *covering) shareAll() {
	for range 4 {
		for _, s := range c.all()[1:] {
			storetest.Exchange(c.T, c.ann, s)
		}
	}
}

func (c *covering) roomOn(s *sqlite.Store) rooms.RoomDetail {
	return storetest.Must(s.RoomDetail(c.Context(), c.room))
}

func (c *covering) nights(from, to int) core.Range {
	landing := core.DateOf(c.clock.Time) + 35
	return core.Range{From: landing + core.Date(from), To: landing + core.Date(to)}
}

// try does a command that the rules may refuse.
func (c *covering) try(s *sqlite.Store, command command.Command) (command.Receipt, bool) {
	c.clock.Time = c.clock.Time.Add(time.Second)
	receipt, err := s.Do(c.Context(), command)
	if err != nil && !slices.Contains([]core.Code{core.Refused, core.NotAllowed, core.NotFree, core.NotFound, core.Invalid}, core.CodeOf(err)) {
		c.Fatalf("%T: %v", command, err)
	}
	c.Logf("computer %d: %T%v: %v", slices.Index(c.all(), s), command, command, err)
	return receipt, err == nil
}

func (c *covering) book(s *sqlite.Store, dates core.Range) core.ID {
	asked, ok := c.try(s, bookings.RequestBooking{Room: c.room, Arrivals: []core.ID{storetest.AddArrival(c, s, c.clock, "RA2")}, Dates: dates})
	if !ok {
		return core.ID{}
	}
	c.try(s, bookings.AcceptBooking{Booking: asked.Began[0]})
	c.try(s, bookings.ConfirmBooking{Booking: asked.Began[0]})
	return asked.Began[0]
}

func (c *covering) extend(s *sqlite.Store, booking core.ID, dates core.Range) {
	if _, ok := c.try(s, bookings.ProposeChange{Booking: booking, Side: core.SideGuest, Dates: dates}); ok {
		c.try(s, bookings.AnswerChange{Booking: booking, Agree: true})
	}
}

func (c *covering) tasksAbout(s *sqlite.Store, kind core.TaskKind) []core.ID {
	return storetest.Must(s.Agenda(c.Context(), today.Query{})).Counted[kind]
}

func TestAnOfflineExtensionThatClashesGivesATask(t *testing.T) {
	c := newCovering(t)
	first := c.book(c.sue, c.nights(0, 10))
	c.shareAll()
	c.extend(c.sue, first, c.nights(0, 15))
	second := c.book(c.dee, c.nights(10, 20))
	expect.Equal(t, slices.Contains(c.tasksAbout(c.dee, command.TaskAwaitKeeper), second), true)
	storetest.Do(t, c.dee, storetest.Must(c.dee.BookingDetail(t.Context(), second)).Turn.Cover.Do)
	c.shareAll()
	expect.Equal(t, slices.Contains(c.tasksAbout(c.sue, "change_not_made"), first), true)

	c.extend(c.sue, second, c.nights(10, 25))
	expect.Equal(t, slices.Contains(c.tasksAbout(c.sue, command.TaskAwaitKeeper), second), true)
	storetest.Do(t, c.sue, rooms.TakeKeeper{Room: c.room})
	expect.Equal(t, storetest.Must(c.sue.BookingDetail(t.Context(), second)).Dates, c.nights(10, 25))
}

func TestRemovingALostComputerKeepsTheCoverThatItShared(t *testing.T) {
	c := newCovering(t)
	storetest.Do(t, c.dee, rooms.TakeKeeper{Room: c.room})
	kept, clashing := c.book(c.dee, c.nights(0, 10)), c.book(c.sue, c.nights(0, 10))
	storetest.Exchange(t, c.sue, c.dee)
	c.clock.Time = c.clock.Time.Add(time.Hour)
	storetest.Do(t, c.ann, members.RevokeDevice{Device: c.dee.Device(), Reason: core.ReasonLost}) // before she has heard of the cover
	storetest.Exchange(t, c.ann, c.sue)
	storetest.Do(t, c.sue, rooms.TakeKeeper{Room: c.room})
	expect.Equal(t, storetest.Must(c.sue.BookingDetail(t.Context(), kept)).State, core.StateConfirmed)
	expect.Equal(t, storetest.Must(c.sue.BookingDetail(t.Context(), clashing)).State, core.StateConflict)
}

var covers = flag.Uint64("covers", 0, "how many histories TestCoverHistories plays")

func TestCoverHistories(t *testing.T) {
	for seed := range cmp.Or(*covers, expect.Rounds[uint64](20)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			c, random := newCovering(t), rand.New(rand.NewPCG(seed, 0))
			for range 40 {
				s := c.all()[random.IntN(4)]
				c.step(s, random)
				c.notePromises(s)
			}
			c.shareAll()
			c.checkAgreement()
			c.checkPromises()
		})
	}
}

func (c *covering) step(s *sqlite.Store, random *rand.Rand) {
	room := c.roomOn(s)
	switch n := random.IntN(20); {
	case n < 5:
		if other := c.all()[random.IntN(4)]; other != s {
			c.Logf("computers %d and %d share", slices.Index(c.all(), s), slices.Index(c.all(), other))
			storetest.Exchange(c.T, s, other)
		}
	case n < 9:
		if _, ok := c.try(s, rooms.TakeKeeper{Room: c.room}); ok && s != c.ann && room.KeptBy.Hosts {
			c.Fatal("a cover ended the host's own epoch")
		}
	case n < 10 && room.Facts.Host.IsZero():
		c.try(c.hana, rooms.ClaimRoom{Room: c.room, Home: storetest.Do(c, c.hana, rooms.AddHome{LodgerLimit: 2, Address: "1 Mill Lane"}).Began[0]})
	case n < 15 || len(room.Bookings) == 0:
		from := 7 * random.IntN(8)
		c.book(s, c.nights(from, from+7))
	case n < 19:
		b := room.Bookings[random.IntN(len(room.Bookings))]
		c.extend(s, b.ID, core.Range{From: b.Dates.From, To: b.Dates.From + 10})
	default:
		b := room.Bookings[random.IntN(len(room.Bookings))]
		if _, ok := c.try(s, bookings.CancelBooking{Booking: b.ID}); ok {
			c.cancelled[b.ID] = true
		}
	}
}

// notePromises also checks that no night is held twice.
func (c *covering) notePromises(s *sqlite.Store) {
	var held []core.Range
	for _, b := range c.roomOn(s).Bookings {
		if !b.State.In(core.StateAccepted, core.StateConfirmed) {
			continue
		}
		if slices.ContainsFunc(held, b.Dates.Overlaps) {
			c.Fatalf("%v is promised twice", b.Dates)
		}
		held = append(held, b.Dates)
		if b.Dates.To > c.promised[b.ID].To {
			c.promised[b.ID] = b.Dates
		}
	}
}

func (c *covering) checkAgreement() {
	for _, s := range c.all() {
		c.notePromises(s)
		expect.Equal(c, c.roomOn(s).Keeper, c.roomOn(c.ann).Keeper)
		expect.Equal(c, storetest.Must(s.Digest(c.Context())), storetest.Must(c.ann.Digest(c.Context())))
		expect.Len(c, c.tasksAbout(s, command.TaskAwaitKeeper), 0)
	}
}

// checkPromises wants every acceptance and extension to stand, to have been cancelled, or to have a task.
func (c *covering) checkPromises() {
	told := slices.Concat(c.tasksAbout(c.sue, command.TaskConflict), c.tasksAbout(c.sue, "change_not_made"))
	for id, dates := range c.promised {
		b := storetest.Must(c.sue.BookingDetail(c.Context(), id))
		stands := b.State.In(core.StateAccepted, core.StateConfirmed) && b.Dates == dates
		if !stands && !c.cancelled[id] && !slices.Contains(told, id) {
			c.Errorf("%v was agreed for %v, and is now %v for %v without a task: %v", id, dates, b.State, b.Dates, b.Steps)
		}
	}
}

func TestNightsFreedWhileTheirKeeperIsAwayCanBeBooked(t *testing.T) {
	c := newCovering(t)
	request := bookings.RequestBooking{Room: c.room, Arrivals: []core.ID{storetest.AddArrival(t, c.sue, c.clock, "RA2")}, Dates: c.nights(0, 28)}
	booking := storetest.Do(t, c.sue, request).Began[0]
	storetest.Do(t, c.sue, bookings.AcceptBooking{Booking: booking})
	storetest.Do(t, c.sue, bookings.ConfirmBooking{Booking: booking})
	c.shareAll()
	storetest.Do(t, c.dee, bookings.CancelBooking{Booking: booking, Side: core.SideGuest})
	_, err := c.dee.Do(t.Context(), request)
	expect.Equal(t, core.CodeOf(err), core.NotFree)
	expect.Contains(t, err.Error(), "take over the calendar")
	expect.Len(t, c.tasksAbout(c.dee, "nights_not_released"), 0, "Sue has a day to connect")
	c.clock.RunOn(t, 20, c.dee)
	expect.Len(t, c.tasksAbout(c.dee, "nights_not_released"), 1)
	storetest.Do(t, c.dee, rooms.TakeKeeper{Room: c.room})
	expect.Len(t, c.tasksAbout(c.dee, "nights_not_released"), 0)
	storetest.Do(t, c.dee, request)
}

func TestAFormerLeadsNewComputerOnlyInheritsHerOwnCalendars(t *testing.T) {
	c := newCovering(t)
	sue, lost := storetest.PersonAt(t, c.sue), c.sue.Device()
	storetest.Do(t, c.ann, members.ChangeRoles{Person: sue, Org: "RA2", Roles: core.RoleHost})
	c.shareAll()
	own := storetest.AddRoom(t, c.sue, c.clock, 0)
	c.shareAll()
	storetest.Do(t, c.ann, members.RevokeDevice{Device: lost})
	invitation := storetest.Must(c.ann.Invite(t.Context(), members.InvitePerson{Person: sue}))
	c.sue = storetest.Must(sqlite.Join(t.Context(), t.TempDir(), invitation, sqlite.Options{Now: c.clock.Now}))
	t.Cleanup(storetest.Closing(t, c.sue))
	c.shareAll()
	expect.Equal(t, storetest.Must(c.ann.RoomDetail(t.Context(), own)).Keeper, c.sue.Device())
	expect.Equal(t, c.roomOn(c.ann).Keeper, lost)
}
