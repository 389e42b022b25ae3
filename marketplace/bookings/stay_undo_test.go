package bookings_test

import (
	"slices"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/nights"
	"settle.example/settle/marketplace/rooms"
)

// olderRoom folds the room as a version that cannot read an undoing does. Such a version keeps those entries apart.
func olderRoom(p *fixture.Planned) *core.Room {
	var entries []*core.Entry
	for _, w := range p.Written() {
		switch w.Entry.Fact.(type) {
		case *core.StayUndone, *core.KeeperRefusedUndo, *core.BookingRepriced, *core.RepricingAnswered:
		default:
			if w.Entry.Subject == p.RoomIDs()[0] {
				entries = append(entries, w.Entry)
			}
		}
	}
	room, _ := core.FoldRoom(p.System(), entries)
	return room
}

func TestUndoingAnEndHoldsTheNightsOnEveryVersion(t *testing.T) {
	for name, c := range map[string]struct {
		end  func(*fixture.Planned)
		want core.BookingState
	}{
		"an early departure": {func(p *fixture.Planned) {
			p.StayFor(10).Then(p.Lead, bookings.MarkLeft{Booking: p.BookingID, Reason: core.ReasonFoundOwnHome})
		}, core.StateArrived},
		"on the first day": {func(p *fixture.Planned) { p.StayFor(0).Then(p.Lead, bookings.MarkLeft{Booking: p.BookingID}) }, core.StateArrived},
		"on the last day":  {func(p *fixture.Planned) { p.StayFor(28).Then(p.Host, bookings.MarkLeft{Booking: p.BookingID}) }, core.StateArrived},
		"a corrected date": {func(p *fixture.Planned) {
			p.StayFor(10).Then(p.Lead, bookings.MarkLeft{Booking: p.BookingID, On: p.Today() - 3}).Then(p.Lead, bookings.MarkLeft{Booking: p.BookingID})
		}, core.StateArrived},
		"twice": {func(p *fixture.Planned) {
			p.StayFor(10).Then(p.Lead, bookings.MarkLeft{Booking: p.BookingID}).Then(p.Lead, bookings.UndoDeparture{Booking: p.BookingID})
			p.Then(p.Lead, bookings.MarkLeft{Booking: p.BookingID})
		}, core.StateArrived},
		"a no-show": {func(p *fixture.Planned) {
			p.AdvanceTo(p.Dates.From)
			p.Then(p.Host, bookings.MarkNoShow{Booking: p.BookingID})
		}, core.StateConfirmed},
	} {
		t.Run(name, func(t *testing.T) {
			p := fixture.NewPlanned(t)
			c.end(p)
			p.Then(p.Lead, bookings.UndoDeparture{Booking: p.BookingID})
			b := p.Booking(p.BookingID)
			expect.Equal(t, []any{b.State, b.LeftOn, b.Reason, b.Held}, []any{c.want, core.Date(0), core.ReasonOther, p.Dates})
			expect.Equal(t, olderRoom(p).Bookings[0].Held, p.Dates)
			news, _ := b.News()
			expect.Contains(t, news.What, "undid the")
			expect.Len(t, p.Verdicts(p.RoomIDs()[0]), 0)

			p.AdvanceTo(p.Dates.To)
			p.Then(p.Host, bookings.MarkArrived{Booking: p.BookingID, On: p.Dates.From}).Then(p.Host, bookings.MarkLeft{Booking: p.BookingID})
			for _, b := range []*core.Booking{p.Booking(p.BookingID), olderRoom(p).Bookings[0]} {
				nights, _ := nights.SleptBy(b, p.Today())
				expect.Equal(t, nights, 28)
			}
			p.CheckRefold(1, 3)
		})
	}
}

func TestUndoingWaitsForTheKeeper(t *testing.T) {
	waiting := func(t *testing.T) *fixture.Planned {
		p := fixture.NewPlanned(t).StayFor(10)
		p.Then(p.Lead, bookings.MarkLeft{Booking: p.BookingID})
		p.Host.Offline()
		p.Then(p.Lead, bookings.UndoDeparture{Booking: p.BookingID})
		expect.Equal(t, p.Booking(p.BookingID).State, core.StateEndedEarly)
		expect.Contains(t, p.Booking(p.BookingID).NotReopened(p.Instant()), "will reopen when")
		return p
	}
	for name, c := range map[string]struct {
		meanwhile func(*fixture.Planned)
		want      core.BookingState
		says      string
	}{
		"who holds the nights again": {func(*fixture.Planned) {}, core.StateArrived, ""},
		"who has blocked a night": {func(p *fixture.Planned) {
			p.Then(p.Host, rooms.BlockDates{Room: p.RoomIDs()[0], Ranges: []core.Range{p.Stay(3, 1)}})
		}, core.StateEndedEarly, "could not be reopened"},
		"who is away too long": {func(p *fixture.Planned) { p.AdvanceTo(p.Today() + 15) }, core.StateEndedEarly, "did not answer"},
		"unless she did leave": {func(p *fixture.Planned) { p.Then(p.Lead, bookings.MarkLeft{Booking: p.BookingID}) }, core.StateEndedEarly, ""},
	} {
		t.Run(name, func(t *testing.T) {
			p := waiting(t)
			c.meanwhile(p)
			p.Host.Online()
			b := p.Booking(p.BookingID)
			expect.Equal(t, b.State, c.want)
			expect.Equal(t, olderRoom(p).Bookings[0].Held, b.Held)
			expect.Equal(t, b.NotReopened(p.Instant()) == "", c.says == "")
			expect.Contains(t, b.NotReopened(p.Instant()), c.says)
		})
	}
}

func TestAKeeperWhoHasNotHeardOfTheUndoingReleasesTheNightsOnlyForAWhile(t *testing.T) {
	p := fixture.NewPlanned(t).StayFor(10)
	p.Host.Offline()
	p.Then(p.Lead, bookings.MarkLeft{Booking: p.BookingID}).Then(p.Lead, bookings.UndoDeparture{Booking: p.BookingID})
	expect.Equal(t, p.Booking(p.BookingID).State, core.StateArrived)
	p.Later()
	p.Host.Write(core.Draft{Subject: p.RoomIDs()[0], Fact: &core.KeeperReleased{Booking: p.BookingID, From: p.Today()}})
	p.Host.Online()
	expect.Equal(t, []any{p.Booking(p.BookingID).State, p.Booking(p.BookingID).Held}, []any{core.StateArrived, p.Dates})
}

func TestARefusalOffersToUndoAnEndThatIsInTheWay(t *testing.T) {
	p := fixture.NewPlanned(t).StayFor(28)
	p.Then(p.Lead, bookings.MarkLeft{Booking: p.BookingID})
	_, err := p.Lead.Try(bookings.ProposeChange{Booking: p.BookingID, Side: core.SideGuest, Dates: core.Range{From: p.Dates.From, To: p.Dates.To + 7}})
	expect.Contains(t, core.Sentence(err), "undo their departure first")

	p = fixture.NewPlanned(t)
	p.AdvanceTo(p.Dates.From + 1)
	p.Then(p.Lead, bookings.MarkNoShow{Booking: p.BookingID})
	_, err = p.Lead.Try(bookings.MarkArrived{Booking: p.BookingID, On: p.Today()})
	expect.Contains(t, core.Sentence(err), "undo the no-show first")
}

func TestAHostCannotUndoWhatALeadRecorded(t *testing.T) {
	p := fixture.NewPlanned(t).StayFor(10)
	p.Then(p.Lead, bookings.MarkLeft{Booking: p.BookingID}).Then(p.Host, bookings.MarkLeft{Booking: p.BookingID, On: p.Today() - 1})
	expect.Equal(t, slices.Contains(p.Booking(p.BookingID).Actions(p.Instant(), core.SideHost), core.ActUndoLeft), false)
	p.Host.Write(core.Draft{Fact: &core.StayUndone{Room: p.RoomIDs()[0], Booking: p.BookingID}})
	expect.Equal(t, p.Booking(p.BookingID).State, core.StateEndedEarly)

	p.Then(p.Lead, bookings.UndoDeparture{Booking: p.BookingID}).Then(p.Host, bookings.MarkLeft{Booking: p.BookingID})
	p.Then(p.Host, bookings.UndoDeparture{Booking: p.BookingID})
	expect.Equal(t, p.Booking(p.BookingID).State, core.StateArrived)
}

func TestAnUndoneArrivalCountsNoNightsAndCanBeCancelled(t *testing.T) {
	p := fixture.NewPlanned(t).StayFor(2)
	p.Then(p.Host, bookings.UndoArrival{Booking: p.BookingID})
	b := p.Booking(p.BookingID)
	nights, _ := nights.SleptBy(b, p.Today())
	expect.Equal(t, []any{b.State, nights, b.Held}, []any{core.StateConfirmed, 0, p.Dates})
	p.Then(p.Lead, bookings.CancelBooking{Booking: p.BookingID})
	expect.Equal(t, []any{p.Booking(p.BookingID).State, p.Booking(p.BookingID).LeftOn}, []any{core.StateCancelled, core.Date(0)})
	expect.Equal(t, p.Room(p.RoomIDs()[0]).Free(p.Dates), true)
	expect.Len(t, p.Verdicts(p.RoomIDs()[0]), 0)
}

func TestCorrectingADepartureKeepsTheRest(t *testing.T) {
	p := fixture.NewPlanned(t).StayFor(10)
	day := p.Today() - 4
	p.Then(p.Lead, bookings.MarkLeft{Booking: p.BookingID, On: day, Reason: core.ReasonFoundOwnHome})
	for _, c := range []struct {
		bookings.MarkLeft
		on  core.Date
		why core.Reason
	}{
		{bookings.MarkLeft{On: day - 1}, day - 1, core.ReasonFoundOwnHome},
		{bookings.MarkLeft{Reason: core.ReasonPlansChanged}, day - 1, core.ReasonPlansChanged},
		{bookings.MarkLeft{On: day + 2}, day + 2, core.ReasonPlansChanged},
		{bookings.MarkLeft{On: day + 3, Reason: core.ReasonFoundOwnHome}, day + 3, core.ReasonFoundOwnHome},
		{bookings.MarkLeft{DropReason: true}, day + 3, core.ReasonOther},
	} {
		c.Booking = p.BookingID
		b := p.Then(p.Lead, c.MarkLeft).Booking(p.BookingID)
		expect.Equal(t, []any{b.LeftOn, b.Reason}, []any{c.on, c.why}, c.MarkLeft)
	}
}

func TestOneGuestsDepartureSurvivesCorrections(t *testing.T) {
	s := newTwinRoom(t, 0)
	s.AdvanceTo(s.dates.From + 5)
	for _, c := range []command.Command{
		bookings.MarkArrived{Booking: s.stay, On: s.dates.From},
		bookings.RemoveGuest{Booking: s.stay, Arrival: s.ada, On: s.Today()},
		bookings.RemoveGuest{Booking: s.stay, Arrival: s.ada, OwnHome: true},
		bookings.RemoveGuest{Booking: s.stay, Arrival: s.ada, On: s.Today() - 1},
		bookings.MarkLeft{Booking: s.stay},
		bookings.UndoDeparture{Booking: s.stay},
	} {
		s.Later()
		s.lead.Do(c)
		if left := s.Booking(s.stay).Left(s.ada); left != nil {
			expect.NotEqual(t, left.On, 0, c)
		}
	}
	b := s.Booking(s.stay)
	expect.Equal(t, []any{b.State, b.Left(s.ada).On, b.Left(s.ada).OwnHome}, []any{core.StateArrived, s.Today() - 1, true})
	expect.Equal(t, b.Guests(), []core.ID{s.bea})
}
