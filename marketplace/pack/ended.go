package pack

import (
	"context"
	"slices"

	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/payment"
)

// readEnded finds the stays that the guest left early, for as long as their rent may still be unsettled. It also finds
// the first part of a stay that has 2 bookings.
func (p *Pack) readEnded(ctx context.Context, from Source) error {
	guest := p.Arrival.Arrival
	for _, b := range p.Arrival.Bookings {
		var unrecordedEnd core.Date
		if b.LeftOn.IsZero() {
			unrecordedEnd = p.Journey.Plan().LeftForGood(b.Booking, b.Dates.To)
		}
		isCurrent := b.LeftOn.IsZero() && unrecordedEnd.IsZero() && p.Journey.CountsOn(b.Booking)
		continues := b.LeftOn == b.Dates.To && slices.ContainsFunc(p.stays, func(s stay) bool { return s.Room == b.Room && s.Dates.From == b.LeftOn })
		if b.ArrivedOn.IsZero() || isCurrent || !continues && b.Dates.To+notice.DepartureDays < p.Journey.Today {
			continue
		}
		s, err := readStay(ctx, from, b, guest, unrecordedEnd)
		if err != nil {
			return err
		}
		own := bookings.OwnNights(bookings.StayDaysOf(&s.Fold).Paid, guest, s.Fold.GuestsLeft)
		if own.Nights() > 0 && own.To < b.Dates.To {
			p.ended = append(p.ended, s.pay.Rows(payment.ToGuest))
		} else if continues && s.pay.Recorded() {
			p.earlier = append(p.earlier, s)
		}
	}
	return nil
}

// endedStays names no host, place or reason, because someone else may see the guide.
func (d *document) endedStays() {
	for _, rows := range d.ended {
		d.fold("Your stay that ended on "+rows.Nights.To.DayAndMonth(), "Who pays for it")
		d.say(rows.Total.String() + ".")
		d.say(join(" ", d.payers(rows)...))
		if rows.Guest == (payment.Row{}) && rows.NoPayer == (payment.Row{}) {
			d.stress("You do not pay any rent for that stay.")
		} else {
			d.say("Speak to your recruitment lead before you pay anything more.")
		}
	}
}
