package history

import (
	"cmp"
	"context"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

// OfBooking returns a booking's steps, changes of payer and deposit, and payments, oldest first.
func OfBooking(ctx context.Context, src Source, booking core.ID) ([]Line, error) {
	return read(ctx, src, func(r *reader) {
		r.addBookings(booking, func(*bookings.BookingDetail) string { return "" })
	})
}

// Steps words a booking's steps. An answer or cancellation by phone names the host and whoever took it, which the fold's step does not.
func Steps(d *bookings.BookingDetail) (lines []Line) {
	b, answered := &d.Fold, false
	for i, step := range d.Steps {
		line := Line{At: step.At, Who: step.Who, What: core.StepWords(step.What)}
		if b.Via == core.ViaPhone && i < len(b.Trail) && (b.Trail[i].Ref == b.Consent || b.Trail[i].Ref == b.Accepted) {
			if answered { // the calendar's computer only carried it out
				continue
			}
			answered = true
			line.Who, line.What = cmp.Or(d.RecordedBy, "Someone"), "accepted by phone or email"
			if line.Who != d.HostName {
				line.What = "recorded that " + cmp.Or(d.HostName, "the host") + " " + line.What
			}
		}
		if i < len(b.Trail) && isHostsCancellation(b, b.Trail[i]) && line.Who != d.HostName {
			line.What = "recorded that " + cmp.Or(d.HostName, "the host") + " " + line.What
		}
		lines = append(lines, line)
	}
	return lines
}

func isHostsCancellation(b *core.Booking, step core.Step) bool {
	return b.State == core.StateCancelled && b.By == core.SideHost && step.Ref == b.Ending().Ref
}

func (r *reader) addBookings(of core.ID, name func(*bookings.BookingDetail) string) {
	for _, d := range ask(r, r.shown.ShownBookings, of) {
		about := name(&d)
		for _, line := range Steps(&d) {
			line.About = about
			r.lines = append(r.lines, line)
		}
		r.addTerms(&d, about)
		if !d.ArrivedOn.IsZero() || d.Agreed() && !d.State.Open() {
			r.addRent(&d, about)
		}
	}
}

// addRent has a line for each month in each list. It leaves out a payment that was undone.
func (r *reader) addRent(d *bookings.BookingDetail, about string) {
	store, isQuery := command.ViewAs[payment.View](r.view)
	if _, known := r.rent[d.Room]; isQuery && !known {
		r.rent[d.Room] = ask(r, store.HostRent, d.Room)
	}
	said := map[string]payment.Step{}
	say := func(step payment.Step, what string) {
		if !step.Ref.IsZero() && said[what] != step {
			said[what] = step
			r.add(&core.Entry{Ref: step.Ref, Clock: step.Clock}, what, about)
		}
	}
	for _, a := range r.rent[d.Room].Of(d.Booking) {
		rent := "rent for " + a.Month.Time().Format("January 2006")
		if a.Pence < 0 {
			rent = "a reduction in " + rent
		}
		say(a.Exported, "sent "+rent+" to finance")
		say(a.Marked, "marked "+rent+" as "+a.Status())
	}
}

func (r *reader) termsOf(org string) []*core.Entry {
	if _, known := r.terms[org]; !known {
		r.terms[org] = ask(r, r.shown.ShownTerms, org)
	}
	return r.terms[org]
}

func (r *reader) addTerms(d *bookings.BookingDetail, about string) {
	var was core.PaymentSet
	for _, e := range r.termsOf(d.GuestOrg) {
		switch f := e.Fact.(type) {
		case *core.PaymentSet:
			if f.Booking != d.Booking {
				continue
			}
			if f.Terms != was.Terms {
				r.add(e, payerWords(f.Terms), about)
			}
			r.add(e, changed("deposit", pounds(was.Deposit), pounds(f.Deposit)), about)
			was = *f
		case *core.PaymentDefaultSet:
			if d.Agreed() && was.Terms.Payer == core.PayerUnset && f.From <= d.WholeStay().From && e.Clock.Instant() > d.Fold.RequestedAt {
				r.add(e, "changed the trust’s default for who pays. "+payment.DescribeDefault(*f), about)
			}
		}
	}
}

func payerWords(t core.PaymentTerms) string {
	guest := "the guest pays the host"
	if t.ViaTrust {
		guest = "the guest pays the trust"
	}
	if when := payment.Frequencies[t.When].Words; when != "" {
		guest += " " + when
	}
	switch {
	case t.Payer == core.PayerUnset:
		return "changed who pays back to the trust’s default"
	case t.Payer == core.PayerGuest:
		return "recorded that " + guest
	case t.Nights > 0:
		return "recorded that the trust pays for " + plural.Of(t.Nights, "night") + ", then " + guest
	case !t.Until.IsZero():
		return "recorded that the trust pays up to and including " + t.Until.Long() + ", then " + guest
	}
	return "recorded that the trust pays for the whole stay"
}
