package sqlite_test

import (
	"cmp"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/sqlite"
	"settle.example/settle/marketplace/today"
)

// covering is one imported room, and four computers that only share now and then.
type covering struct {
	*testing.T
	clock               *clock
	ann, sue, dee, hana *sqlite.Store // the registrar, two leads, and a lead who may turn out to be the host
	room                m.ID
	promised            map[m.ID]m.Range // the longest stay that any computer has shown as agreed
	cancelled           map[m.ID]bool
}

func newCovering(t *testing.T) *covering {
	c := &covering{T: t, promised: map[m.ID]m.Range{}, cancelled: map[m.ID]bool{}}
	c.ann, c.clock = found(t)
	c.sue = invite(t, c.ann, c.clock, t.TempDir(), "Sue Away", "RA2", m.RoleLead)
	c.dee = invite(t, c.ann, c.clock, t.TempDir(), "Dee Cover", "RA2", m.RoleLead)
	c.hana = invite(t, c.ann, c.clock, t.TempDir(), "Hana Host", "RA2", m.RoleLead|m.RoleHost)
	c.shareAll()
	facts := m.RoomFacts{Import: [16]byte{1}, HostOrg: "RA2", Outcode: "GU2", Cell: m.Cell{Lat: 5124, Lon: -60}, Area: "Guildford", Guests: 1}
	c.room = do(t, c.sue, m.ImportRoom{Facts: facts, Week: 11000}).Began[0]
	c.shareAll()
	return c
}

func (c *covering) all() []*sqlite.Store { return []*sqlite.Store{c.ann, c.sue, c.dee, c.hana} }

// shareAll goes round until the duties that each round sets off have come to rest.
func (c *covering) shareAll() {
	for range 4 {
		for _, s := range c.all()[1:] {
			even(c.T, c.ann, s)
		}
	}
}

func (c *covering) roomOn(s *sqlite.Store) m.RoomDetail {
	return sure(s.RoomDetail(c.Context(), c.room))
}

func (c *covering) nights(from, to int) m.Range {
	landing := m.DateOf(c.clock.now) + 35
	return m.Range{From: landing + m.Date(from), To: landing + m.Date(to)}
}

// try does a command that the rules may refuse.
func (c *covering) try(s *sqlite.Store, command m.Command) (m.Receipt, bool) {
	c.clock.now = c.clock.now.Add(time.Second)
	receipt, err := s.Do(c.Context(), command)
	if err != nil && !slices.Contains([]m.Code{m.Refused, m.NotAllowed, m.NotFree, m.NotFound, m.Invalid}, m.CodeOf(err)) {
		c.Fatalf("%T: %v", command, err)
	}
	c.Logf("computer %d: %T%v: %v", slices.Index(c.all(), s), command, command, err)
	return receipt, err == nil
}

func (c *covering) book(s *sqlite.Store, dates m.Range) m.ID {
	asked, ok := c.try(s, m.RequestBooking{Room: c.room, Arrivals: []m.ID{arrival(c, s, c.clock, "RA2")}, Dates: dates})
	if !ok {
		return m.ID{}
	}
	c.try(s, m.AcceptBooking{Booking: asked.Began[0]})
	c.try(s, m.ConfirmBooking{Booking: asked.Began[0]})
	return asked.Began[0]
}

func (c *covering) extend(s *sqlite.Store, booking m.ID, dates m.Range) {
	if _, ok := c.try(s, m.ProposeChange{Booking: booking, Side: m.SideGuest, Dates: dates}); ok {
		c.try(s, m.AnswerChange{Booking: booking, Agree: true})
	}
}

func (c *covering) tasksAbout(s *sqlite.Store, kind m.TaskKind) []m.ID {
	return sure(s.Agenda(c.Context(), today.Query{})).Counted[kind]
}

func TestAnOfflineExtensionThatClashesGivesATask(t *testing.T) {
	c := newCovering(t)
	first := c.book(c.sue, c.nights(0, 10))
	c.shareAll()
	c.extend(c.sue, first, c.nights(0, 15))
	second := c.book(c.dee, c.nights(10, 20))
	expect.Equal(t, slices.Contains(c.tasksAbout(c.dee, m.TaskAwaitKeeper), second), true)
	do(t, c.dee, sure(c.dee.BookingDetail(t.Context(), second)).Turn.Cover.Do)
	c.shareAll()
	expect.Equal(t, slices.Contains(c.tasksAbout(c.sue, "change_not_made"), first), true)

	c.extend(c.sue, second, c.nights(10, 25))
	expect.Equal(t, slices.Contains(c.tasksAbout(c.sue, m.TaskAwaitKeeper), second), true)
	do(t, c.sue, m.TakeKeeper{Room: c.room})
	expect.Equal(t, sure(c.sue.BookingDetail(t.Context(), second)).Dates, c.nights(10, 25))
}

func TestRemovingALostComputerKeepsTheCoverThatItShared(t *testing.T) {
	c := newCovering(t)
	do(t, c.dee, m.TakeKeeper{Room: c.room})
	kept, clashing := c.book(c.dee, c.nights(0, 10)), c.book(c.sue, c.nights(0, 10))
	even(t, c.sue, c.dee)
	c.clock.now = c.clock.now.Add(time.Hour)
	do(t, c.ann, m.RevokeDevice{Device: c.dee.Device(), Reason: m.ReasonLost}) // before she has heard of the cover
	even(t, c.ann, c.sue)
	do(t, c.sue, m.TakeKeeper{Room: c.room})
	expect.Equal(t, sure(c.sue.BookingDetail(t.Context(), kept)).State, m.StateConfirmed)
	expect.Equal(t, sure(c.sue.BookingDetail(t.Context(), clashing)).State, m.StateConflict)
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
			even(c.T, s, other)
		}
	case n < 9:
		if _, ok := c.try(s, m.TakeKeeper{Room: c.room}); ok && s != c.ann && room.KeptBy.Hosts {
			c.Fatal("a cover ended the host's own epoch")
		}
	case n < 10 && room.Facts.Host.IsZero():
		c.try(c.hana, m.ClaimRoom{Room: c.room, Home: do(c, c.hana, m.AddHome{LodgerLimit: 2, Address: "1 Mill Lane"}).Began[0]})
	case n < 15 || len(room.Bookings) == 0:
		from := 7 * random.IntN(8)
		c.book(s, c.nights(from, from+7))
	case n < 19:
		b := room.Bookings[random.IntN(len(room.Bookings))]
		c.extend(s, b.ID, m.Range{From: b.Dates.From, To: b.Dates.From + 10})
	default:
		b := room.Bookings[random.IntN(len(room.Bookings))]
		if _, ok := c.try(s, m.CancelBooking{Booking: b.ID}); ok {
			c.cancelled[b.ID] = true
		}
	}
}

// notePromises also checks that no night is held twice.
func (c *covering) notePromises(s *sqlite.Store) {
	var held []m.Range
	for _, b := range c.roomOn(s).Bookings {
		if !b.State.In(m.StateAccepted, m.StateConfirmed) {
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
		expect.Equal(c, sure(s.Digest(c.Context())), sure(c.ann.Digest(c.Context())))
		expect.Len(c, c.tasksAbout(s, m.TaskAwaitKeeper), 0)
	}
}

// checkPromises wants every acceptance and extension to stand, to have been cancelled, or to have a task.
func (c *covering) checkPromises() {
	told := slices.Concat(c.tasksAbout(c.sue, m.TaskConflict), c.tasksAbout(c.sue, "change_not_made"))
	for id, dates := range c.promised {
		b := sure(c.sue.BookingDetail(c.Context(), id))
		stands := b.State.In(m.StateAccepted, m.StateConfirmed) && b.Dates == dates
		if !stands && !c.cancelled[id] && !slices.Contains(told, id) {
			c.Errorf("%v was agreed for %v, and is now %v for %v without a task: %v", id, dates, b.State, b.Dates, b.Steps)
		}
	}
}
