package bookings_test

import (
	"fmt"
	"testing"

	"settle.example/settle/internal/test/expect"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/markettest/fixture"
	"settle.example/settle/marketplace/nights"
)

func comes(p *fixture.Planned, day core.Date) command.Command {
	return bookings.MarkArrived{Booking: p.BookingID, On: p.Dates.From + day}
}

func leaves(p *fixture.Planned, day core.Date) command.Command {
	return bookings.MarkLeft{Booking: p.BookingID, On: p.Dates.From + day}
}

// disagreements return what the host knows and what the lead assumes, 30 days after the first of 28 nights.
var disagreements = map[string]struct {
	records        func(*fixture.Planned) (known, assumed command.Command)
	says           string
	known, assumed int // nights
}{
	"cancelled": {func(p *fixture.Planned) (command.Command, command.Command) {
		return bookings.CancelBooking{Booking: p.BookingID, Reason: core.ReasonOther}, comes(p, 0)
	}, "Hana cancelled", 0, 28},
	"no-show": {func(p *fixture.Planned) (command.Command, command.Command) {
		return bookings.MarkNoShow{Booking: p.BookingID}, comes(p, 0)
	}, "did not arrive", 0, 28},
	"came late": {func(p *fixture.Planned) (command.Command, command.Command) { return comes(p, 2), comes(p, 0) }, "guest arrived on", 26, 28},
	"left early": {func(p *fixture.Planned) (command.Command, command.Command) {
		return leaves(p.Then(p.Lead, comes(p, 0)), 20), leaves(p, 28)
	}, "guest left on", 20, 28},
	"came early and left late": {func(p *fixture.Planned) (command.Command, command.Command) {
		return leaves(p.Then(p.Lead, comes(p, -1)), 30), leaves(p, 28)
	}, "guest left on", 31, 29},
}

func wantNights(p *fixture.Planned, t *testing.T, want int) {
	t.Helper()
	nights, _ := nights.SleptBy(p.Booking(p.BookingID), p.Today())
	expect.Equal(t, nights, want)
	expect.Equal(t, bookings.DisputeOf(p.Booking(p.BookingID)) == nil, true)
	p.CheckRefold(1, 3)
}

func TestAKnownFactCountsOrTheLeadDecides(t *testing.T) {
	for name, c := range disagreements {
		for _, hostFirst := range []bool{true, false} {
			for way, nights := range []int{c.known, c.assumed} {
				t.Run(fmt.Sprint(name, hostFirst, way), func(t *testing.T) {
					p := fixture.NewPlanned(t)
					p.AdvanceTo(p.Dates.From + 30)
					known, assumed := c.records(p)
					p.Lead.Offline()
					if hostFirst {
						p.Then(p.Host, known).Then(p.Lead, assumed)
					} else {
						p.Then(p.Lead, assumed).Then(p.Host, known)
					}
					p.Lead.Online()
					d := bookings.DisputeOf(p.Booking(p.BookingID))
					if d == nil {
						wantNights(p, t, c.known)
						return
					}
					expect.Equal(t, d.By, p.Host.Person)
					expect.Contains(t, d.Words("Hana"), c.says)
					wantNights(p.Then(p.Lead, d.Ways[way].Do), t, nights)
				})
			}
		}
	}
}

func TestACorrectionIsNoDispute(t *testing.T) {
	for name, c := range disagreements {
		t.Run(name, func(t *testing.T) {
			p := fixture.NewPlanned(t)
			p.AdvanceTo(p.Dates.From + 30)
			known, corrected := c.records(p)
			wantNights(p.Then(p.Host, known).Then(p.Lead, corrected), t, c.assumed)
		})
	}
}

func TestAListThatWasLeftOpenOverrulesNobody(t *testing.T) {
	p := fixture.NewPlanned(t)
	p.AdvanceTo(p.Dates.To)
	_, err := p.Then(p.Host, comes(p, 2)).Lead.Try(bookings.MarkArrived{Booking: p.BookingID, On: p.Dates.From, AsPlanned: true})
	expect.Equal(t, core.CodeOf(err), core.Changed)
	_, err = p.Then(p.Host, leaves(p, 9)).Lead.Try(bookings.MarkLeft{Booking: p.BookingID, On: p.Dates.To, AsPlanned: true})
	expect.Equal(t, core.CodeOf(err), core.Changed)
}

func TestAnArrivalIsStillOnlyAssumedAfterOneWasUndone(t *testing.T) {
	p := fixture.NewPlanned(t)
	p.AdvanceTo(p.Dates.From + 3)
	p.Then(p.Host, comes(p, -1)).Then(p.Host, bookings.UndoArrival{Booking: p.BookingID})
	p.Lead.Offline()
	p.Then(p.Host, bookings.CancelBooking{Booking: p.BookingID, Reason: core.ReasonOther})
	p.Then(p.Lead, bookings.MarkArrived{Booking: p.BookingID, On: p.Dates.From, AsPlanned: true})
	p.Lead.Online()
	expect.Equal(t, bookings.DisputeOf(p.Booking(p.BookingID)) != nil, true)
}
