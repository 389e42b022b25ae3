package marketplace_test

import (
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
	"settle.example/settle/marketplace/markettest"
)

// stayFor records the arrival, and lets some nights pass.
func (p *planned) stayFor(nights m.Date) *planned {
	p.AdvanceTo(p.dates.From + nights)
	return p.then(p.lead, m.MarkArrived{Booking: p.booking, On: p.dates.From})
}

func (p *planned) then(d *markettest.Device, c m.Command) *planned {
	p.Later()
	d.Do(c)
	return p
}

// olderRoom folds the room as a version that cannot read an undoing does. Such a version keeps those entries apart.
func (p *planned) olderRoom() *m.Room {
	var entries []*m.Entry
	for _, w := range p.Written() {
		switch w.Entry.Fact.(type) {
		case *m.StayUndone, *m.KeeperRefusedUndo, *m.BookingRepriced, *m.RepricingAnswered:
		default:
			if w.Entry.Subject == p.RoomIDs()[0] {
				entries = append(entries, w.Entry)
			}
		}
	}
	room, _ := m.FoldRoom(p.System(), entries)
	return room
}

func TestUndoingAnEndHoldsTheNightsOnEveryVersion(t *testing.T) {
	for name, c := range map[string]struct {
		end  func(*planned)
		want m.BookingState
	}{
		"an early departure": {func(p *planned) {
			p.stayFor(10).then(p.lead, m.MarkLeft{Booking: p.booking, Reason: m.ReasonFoundOwnHome})
		}, m.StateArrived},
		"on the first day": {func(p *planned) { p.stayFor(0).then(p.lead, m.MarkLeft{Booking: p.booking}) }, m.StateArrived},
		"on the last day":  {func(p *planned) { p.stayFor(28).then(p.host, m.MarkLeft{Booking: p.booking}) }, m.StateArrived},
		"a corrected date": {func(p *planned) {
			p.stayFor(10).then(p.lead, m.MarkLeft{Booking: p.booking, On: p.Today() - 3}).then(p.lead, m.MarkLeft{Booking: p.booking})
		}, m.StateArrived},
		"twice": {func(p *planned) {
			p.stayFor(10).then(p.lead, m.MarkLeft{Booking: p.booking}).then(p.lead, m.UndoDeparture{Booking: p.booking})
			p.then(p.lead, m.MarkLeft{Booking: p.booking})
		}, m.StateArrived},
		"a no-show": {func(p *planned) { p.AdvanceTo(p.dates.From); p.then(p.host, m.MarkNoShow{Booking: p.booking}) }, m.StateConfirmed},
	} {
		t.Run(name, func(t *testing.T) {
			p := newPlanned(t)
			c.end(p)
			p.then(p.lead, m.UndoDeparture{Booking: p.booking})
			b := p.Booking(p.booking)
			expect.Equal(t, []any{b.State, b.LeftOn, b.Reason, b.Held}, []any{c.want, m.Date(0), m.ReasonOther, p.dates})
			expect.Equal(t, p.olderRoom().Bookings[0].Held, p.dates)
			news, _ := b.News()
			expect.Contains(t, news.What, "undid the")
			expect.Len(t, p.Verdicts(p.RoomIDs()[0]), 0)

			p.AdvanceTo(p.dates.To)
			p.then(p.host, m.MarkArrived{Booking: p.booking, On: p.dates.From}).then(p.host, m.MarkLeft{Booking: p.booking})
			for _, b := range []*m.Booking{p.Booking(p.booking), p.olderRoom().Bookings[0]} {
				nights, _ := b.SleptBy(p.Today())
				expect.Equal(t, nights, 28)
			}
			p.CheckRefold(1, 3)
		})
	}
}

func TestUndoingWaitsForTheKeeper(t *testing.T) {
	waiting := func(t *testing.T) *planned {
		p := newPlanned(t).stayFor(10)
		p.then(p.lead, m.MarkLeft{Booking: p.booking})
		p.host.Offline()
		p.then(p.lead, m.UndoDeparture{Booking: p.booking})
		expect.Equal(t, p.Booking(p.booking).State, m.StateEndedEarly)
		expect.Contains(t, p.Booking(p.booking).NotReopened(p.Instant()), "will reopen when")
		return p
	}
	for name, c := range map[string]struct {
		meanwhile func(*planned)
		want      m.BookingState
		says      string
	}{
		"who holds the nights again": {func(*planned) {}, m.StateArrived, ""},
		"who has blocked a night": {func(p *planned) {
			p.then(p.host, m.BlockDates{Room: p.RoomIDs()[0], Ranges: []m.Range{p.Stay(3, 1)}})
		}, m.StateEndedEarly, "could not be reopened"},
		"who is away too long": {func(p *planned) { p.AdvanceTo(p.Today() + 15) }, m.StateEndedEarly, "did not answer"},
		"unless she did leave": {func(p *planned) { p.then(p.lead, m.MarkLeft{Booking: p.booking}) }, m.StateEndedEarly, ""},
	} {
		t.Run(name, func(t *testing.T) {
			p := waiting(t)
			c.meanwhile(p)
			p.host.Online()
			b := p.Booking(p.booking)
			expect.Equal(t, b.State, c.want)
			expect.Equal(t, p.olderRoom().Bookings[0].Held, b.Held)
			expect.Equal(t, b.NotReopened(p.Instant()) == "", c.says == "")
			expect.Contains(t, b.NotReopened(p.Instant()), c.says)
		})
	}
}

func TestAKeeperWhoHasNotHeardOfTheUndoingReleasesTheNightsOnlyForAWhile(t *testing.T) {
	p := newPlanned(t).stayFor(10)
	p.host.Offline()
	p.then(p.lead, m.MarkLeft{Booking: p.booking}).then(p.lead, m.UndoDeparture{Booking: p.booking})
	expect.Equal(t, p.Booking(p.booking).State, m.StateArrived)
	p.Later()
	p.host.Write(m.Draft{Subject: p.RoomIDs()[0], Fact: &m.KeeperReleased{Booking: p.booking, From: p.Today()}})
	p.host.Online()
	expect.Equal(t, []any{p.Booking(p.booking).State, p.Booking(p.booking).Held}, []any{m.StateArrived, p.dates})
}

func TestARefusalOffersToUndoAnEndThatIsInTheWay(t *testing.T) {
	p := newPlanned(t).stayFor(28)
	p.then(p.lead, m.MarkLeft{Booking: p.booking})
	_, err := p.lead.Try(m.ProposeChange{Booking: p.booking, Side: m.SideGuest, Dates: m.Range{From: p.dates.From, To: p.dates.To + 7}})
	expect.Contains(t, m.Sentence(err), "undo their departure first")

	p = newPlanned(t)
	p.AdvanceTo(p.dates.From + 1)
	p.then(p.lead, m.MarkNoShow{Booking: p.booking})
	_, err = p.lead.Try(m.MarkArrived{Booking: p.booking, On: p.Today()})
	expect.Contains(t, m.Sentence(err), "undo the no-show first")
}

func TestAHostCannotUndoWhatALeadRecorded(t *testing.T) {
	p := newPlanned(t).stayFor(10)
	p.then(p.lead, m.MarkLeft{Booking: p.booking}).then(p.host, m.MarkLeft{Booking: p.booking, On: p.Today() - 1})
	expect.Equal(t, slices.Contains(p.Booking(p.booking).Actions(p.Instant(), m.SideHost), m.ActUndoLeft), false)
	p.host.Write(m.Draft{Fact: &m.StayUndone{Room: p.RoomIDs()[0], Booking: p.booking}})
	expect.Equal(t, p.Booking(p.booking).State, m.StateEndedEarly)

	p.then(p.lead, m.UndoDeparture{Booking: p.booking}).then(p.host, m.MarkLeft{Booking: p.booking})
	p.then(p.host, m.UndoDeparture{Booking: p.booking})
	expect.Equal(t, p.Booking(p.booking).State, m.StateArrived)
}

func TestAnUndoneArrivalCountsNoNightsAndCanBeCancelled(t *testing.T) {
	p := newPlanned(t).stayFor(2)
	p.then(p.host, m.UndoArrival{Booking: p.booking})
	b := p.Booking(p.booking)
	nights, _ := b.SleptBy(p.Today())
	expect.Equal(t, []any{b.State, nights, b.Held}, []any{m.StateConfirmed, 0, p.dates})
	p.then(p.lead, m.CancelBooking{Booking: p.booking})
	expect.Equal(t, []any{p.Booking(p.booking).State, p.Booking(p.booking).LeftOn}, []any{m.StateCancelled, m.Date(0)})
	expect.Equal(t, p.Room(p.RoomIDs()[0]).Free(p.dates), true)
	expect.Len(t, p.Verdicts(p.RoomIDs()[0]), 0)
}

func TestCorrectingADepartureKeepsTheRest(t *testing.T) {
	p := newPlanned(t).stayFor(10)
	day := p.Today() - 4
	p.then(p.lead, m.MarkLeft{Booking: p.booking, On: day, Reason: m.ReasonFoundOwnHome})
	for _, c := range []struct {
		m.MarkLeft
		on  m.Date
		why m.Reason
	}{
		{m.MarkLeft{On: day - 1}, day - 1, m.ReasonFoundOwnHome},
		{m.MarkLeft{Reason: m.ReasonPlansChanged}, day - 1, m.ReasonPlansChanged},
		{m.MarkLeft{On: day + 2}, day + 2, m.ReasonPlansChanged},
		{m.MarkLeft{On: day + 3, Reason: m.ReasonFoundOwnHome}, day + 3, m.ReasonFoundOwnHome},
		{m.MarkLeft{DropReason: true}, day + 3, m.ReasonOther},
	} {
		c.Booking = p.booking
		b := p.then(p.lead, c.MarkLeft).Booking(p.booking)
		expect.Equal(t, []any{b.LeftOn, b.Reason}, []any{c.on, c.why}, c.MarkLeft)
	}
}

func TestOneGuestsDepartureSurvivesCorrections(t *testing.T) {
	s := newTwinRoom(t, 0)
	s.AdvanceTo(s.dates.From + 5)
	for _, c := range []m.Command{
		m.MarkArrived{Booking: s.stay, On: s.dates.From},
		m.RemoveGuest{Booking: s.stay, Arrival: s.ada, On: s.Today()},
		m.RemoveGuest{Booking: s.stay, Arrival: s.ada, OwnHome: true},
		m.RemoveGuest{Booking: s.stay, Arrival: s.ada, On: s.Today() - 1},
		m.MarkLeft{Booking: s.stay},
		m.UndoDeparture{Booking: s.stay},
	} {
		s.Later()
		s.lead.Do(c)
		if left := s.Booking(s.stay).Left(s.ada); left != nil {
			expect.NotEqual(t, left.On, 0, c)
		}
	}
	b := s.Booking(s.stay)
	expect.Equal(t, []any{b.State, b.Left(s.ada).On, b.Left(s.ada).OwnHome}, []any{m.StateArrived, s.Today() - 1, true})
	expect.Equal(t, b.Guests(), []m.ID{s.bea})
}
