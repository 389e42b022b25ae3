package storetest

import (
	"testing"
	"time"

	"settle.example/settle/marketplace/amend"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/members"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/sqlite"
)

// Mailing is a plan whose host's trust has a node without a lead's role. The founder leads that trust.
type Mailing struct {
	*Plan
	Node *sqlite.Store
}

// NewMailing returns a copy of the plan and its node for one test.
func NewMailing(t *testing.T) *Mailing {
	p := &Mailing{Plan: &Plan{T: t}}
	SetUpOnce(t, "mailing", func() {
		*p.Plan = *NewPlan(t)
		p.Node = Invite(t, p.Founder, p.Clock, t.TempDir(), "IT", "RA2", core.RoleVolunteer)
		p.Do(p.Founder, amend.SetContact{Person: p.Person(p.Host), Email: new("sian@example.org"), Phone: new("07700 900321")})
		p.Do(p.Founder, members.NameNode{Device: p.Node.Device()})
	}, &p.Clock, p.FieldsAnd(&p.Node)...)
	return p
}

// Do runs a command, shares it through the node and returns the ID of what it began.
func (p *Mailing) Do(s *sqlite.Store, c command.Command) core.ID {
	p.T.Helper()
	id := Do(p.T, s, c).Began[0]
	ExchangeAll(p.T, p.Node, s, p.Founder, p.Lead, p.Host)
	p.Clock.Time = p.Clock.Time.Add(time.Minute)
	return id
}

// DueEmails returns the emails that the node would send now.
func (p *Mailing) DueEmails() []notice.Email { return Must(p.Node.DueEmails(p.T.Context(), 0)) }

// RequestNext asks for the room for a second guest, from the day that the first one leaves.
func (p *Mailing) RequestNext() core.ID {
	dates := core.Range{From: p.Dates.To, To: p.Dates.To + 28}
	guest := p.Do(p.Lead, Nurse(dates.From, "Adaeze", "Second", func(a *arrivals.RecordArrival) { a.Facts.Org = "RXX" }))
	return p.Do(p.Lead, bookings.RequestBooking{Room: p.Room, Arrivals: []core.ID{guest}, Dates: dates, Note: "Three suitcases"})
}

// Wait lets some hours pass.
func (p *Mailing) Wait(hours time.Duration) { p.Clock.Time = p.Clock.Time.Add(hours * time.Hour) }

// Edit changes the guest's record on the lead's computer, and shares it with the node.
func (p *Mailing) Edit(edit func(*arrivals.ArrivalSeen)) {
	p.Change(p.Lead, edit)
	Exchange(p.T, p.Lead, p.Node)
}

// SetHour sets the clock to an hour in London, some days from the first night.
func (p *Mailing) SetHour(days core.Date, hour time.Duration) {
	p.Clock.Time = core.LandingOn(p.Dates.From + days).Time().Add((hour - 12) * time.Hour)
}

// TrustPays returns the command that makes the trust pay for the booking.
func (p *Mailing) TrustPays() command.Command {
	return payment.Set{Booking: p.Booking, Terms: core.PaymentTerms{Payer: core.PayerTrust}}
}
