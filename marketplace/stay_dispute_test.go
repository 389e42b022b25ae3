package marketplace_test

import (
	"fmt"
	"testing"

	"settle.example/settle/internal/test/expect"
	m "settle.example/settle/marketplace"
)

func (p *planned) comes(day m.Date) m.Command {
	return m.MarkArrived{Booking: p.booking, On: p.dates.From + day}
}

func (p *planned) leaves(day m.Date) m.Command {
	return m.MarkLeft{Booking: p.booking, On: p.dates.From + day}
}

// disagreements return what the host knows and what the lead assumes, 30 days after the first of 28 nights.
var disagreements = map[string]struct {
	records        func(*planned) (known, assumed m.Command)
	says           string
	known, assumed int // nights
}{
	"cancelled": {func(p *planned) (m.Command, m.Command) {
		return m.CancelBooking{Booking: p.booking, Reason: m.ReasonOther}, p.comes(0)
	}, "Hana cancelled", 0, 28},
	"no-show": {func(p *planned) (m.Command, m.Command) {
		return m.MarkNoShow{Booking: p.booking}, p.comes(0)
	}, "did not arrive", 0, 28},
	"came late": {func(p *planned) (m.Command, m.Command) { return p.comes(2), p.comes(0) }, "guest arrived on", 26, 28},
	"left early": {func(p *planned) (m.Command, m.Command) {
		return p.then(p.lead, p.comes(0)).leaves(20), p.leaves(28)
	}, "guest left on", 20, 28},
	"came early and left late": {func(p *planned) (m.Command, m.Command) {
		return p.then(p.lead, p.comes(-1)).leaves(30), p.leaves(28)
	}, "guest left on", 31, 29},
}

func (p *planned) wantNights(t *testing.T, want int) {
	t.Helper()
	nights, _ := p.Booking(p.booking).SleptBy(p.Today())
	expect.Equal(t, nights, want)
	expect.Equal(t, p.Booking(p.booking).Dispute() == nil, true)
	p.CheckRefold(1, 3)
}

func TestAKnownFactCountsOrTheLeadDecides(t *testing.T) {
	for name, c := range disagreements {
		for _, hostFirst := range []bool{true, false} {
			for way, nights := range []int{c.known, c.assumed} {
				t.Run(fmt.Sprint(name, hostFirst, way), func(t *testing.T) {
					p := newPlanned(t)
					p.AdvanceTo(p.dates.From + 30)
					known, assumed := c.records(p)
					p.lead.Offline()
					if hostFirst {
						p.then(p.host, known).then(p.lead, assumed)
					} else {
						p.then(p.lead, assumed).then(p.host, known)
					}
					p.lead.Online()
					d := p.Booking(p.booking).Dispute()
					if d == nil {
						p.wantNights(t, c.known)
						return
					}
					expect.Equal(t, d.By, p.host.Person)
					expect.Contains(t, d.Words("Hana"), c.says)
					p.then(p.lead, d.Ways[way].Do).wantNights(t, nights)
				})
			}
		}
	}
}

func TestACorrectionIsNoDispute(t *testing.T) {
	for name, c := range disagreements {
		t.Run(name, func(t *testing.T) {
			p := newPlanned(t)
			p.AdvanceTo(p.dates.From + 30)
			known, corrected := c.records(p)
			p.then(p.host, known).then(p.lead, corrected).wantNights(t, c.assumed)
		})
	}
}

func TestAListThatWasLeftOpenOverrulesNobody(t *testing.T) {
	p := newPlanned(t)
	p.AdvanceTo(p.dates.To)
	_, err := p.then(p.host, p.comes(2)).lead.Try(m.MarkArrived{Booking: p.booking, On: p.dates.From, AsPlanned: true})
	expect.Equal(t, m.CodeOf(err), m.Changed)
	_, err = p.then(p.host, p.leaves(9)).lead.Try(m.MarkLeft{Booking: p.booking, On: p.dates.To, AsPlanned: true})
	expect.Equal(t, m.CodeOf(err), m.Changed)
}

func TestAnArrivalIsStillOnlyAssumedAfterOneWasUndone(t *testing.T) {
	p := newPlanned(t)
	p.AdvanceTo(p.dates.From + 3)
	p.then(p.host, p.comes(-1)).then(p.host, m.UndoArrival{Booking: p.booking})
	p.lead.Offline()
	p.then(p.host, m.CancelBooking{Booking: p.booking, Reason: m.ReasonOther})
	p.then(p.lead, m.MarkArrived{Booking: p.booking, On: p.dates.From, AsPlanned: true})
	p.lead.Online()
	expect.Equal(t, p.Booking(p.booking).Dispute() != nil, true)
}
