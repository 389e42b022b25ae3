package pack

import (
	"slices"

	"settle.example/settle/marketplace"
)

// Sent returns the day on which a pack was last sent, or zero, and what has changed since.
func (p *Pack) Sent() (on marketplace.Date, changed string) {
	s := p.Journey.Step(marketplace.StepPack)
	if s == nil || s.Status == marketplace.StatusNotNeeded {
		return 0, ""
	}
	if !s.On.IsZero() && p.paymentChanged() {
		return s.On, join("; ", s.Changed, "who pays has changed")
	}
	return s.On, s.Changed
}

// paymentChanged reports whether who pays is different from when the pack was last marked as sent.
func (p *Pack) paymentChanged() bool {
	for _, e := range slices.Backward(p.Facts.History) {
		if tick, ok := e.Fact.(*marketplace.StepTicked); ok && tick.Step == marketplace.StepPack {
			return slices.ContainsFunc(p.stays, func(s stay) bool { return s.pay.ChangedSince(e.Clock) })
		}
	}
	return false
}

// MarkSent returns the command that records that the pack was sent as it is now.
func (p *Pack) MarkSent() marketplace.TickStep {
	tick := p.Journey.Tick(marketplace.StepPack, marketplace.StepDone, 0)
	tick.Again = p.paymentChanged()
	return tick
}

// SamePlans reports whether two readings of a pack agree on the landing, beds, pickup, people and who pays.
func (p *Pack) SamePlans(other *Pack) bool {
	return p.MarkSent().Told == other.MarkSent().Told && p.leftOut() == other.leftOut() &&
		slices.EqualFunc(p.stays, other.stays, func(a, b stay) bool { return a.pay.Same(b.pay) })
}
