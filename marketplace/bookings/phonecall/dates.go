package phonecall

import (
	"cmp"
	"context"
	"slices"

	"settle.example/settle/internal/plural"
	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/bookings"
	"settle.example/settle/marketplace/command"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/volunteers"
)

// BookingSource is the store.
type BookingSource interface {
	Source
	BookingDetail(ctx context.Context, id core.ID) (bookings.BookingDetail, error)
}

// Dates is the call to a host whose guest's landing no longer fits the booking.
type Dates struct {
	Host      *notice.Agreement
	MayAnswer bool          // the user can record the host's yes
	Choices   []DatesChoice // whose nights are free, the likeliest first
	Driver    string        // who has yet to hear of the landing

	Outdated *core.BookingChange // is set alone, because it must be withdrawn first

	firstNight core.Date // that the guests need
}

// DatesChoice is one way to settle the dates.
type DatesChoice struct {
	Label, Summary string
	Nights         core.Range
	Keeps          bool // the booked dates
	Script         notice.Script
	Warnings       []string        // for the lead
	Yes, Ask       command.Command // with and without the host's answer
}

// AskDates returns nil if the dates fit, or the user cannot settle them with the host.
func AskDates(ctx context.Context, from BookingSource, booking core.ID, now core.Instant) (d *Dates, _ error) {
	b, err := from.BookingDetail(ctx, booking)
	if err != nil {
		return nil, err
	}
	if b.HasChange && b.Side == core.SideGuest && !b.Clearance.Stopped {
		err = from.WithView(ctx, func(v command.View) error {
			if change := b.Fold.OutdatedChange(bookings.FirstLanding(v, &b.Fold), now); change != nil {
				d = &Dates{Outdated: change}
			}
			return nil
		})
		return d, err
	}
	isUndecided := b.Gap.Cause == command.CauseMoved && b.ArrivedOn.IsZero() && !b.Fold.AwaitsCalendar()
	if !isUndecided || b.Side != core.SideGuest || b.Clearance.Stopped {
		return nil, nil
	}
	err = from.WithView(ctx, func(v command.View) (err error) {
		d, err = datesCall(v, &b)
		return err
	})
	if err != nil || d == nil {
		return nil, err
	}
	pay, err := payment.ReadStay(ctx, from, &b)
	if err != nil {
		return nil, err
	}
	d.Host.Stay = &pay
	for _, c := range d.candidates(b.Gap) {
		if err := d.offer(ctx, from, &b, c, now); err != nil {
			return nil, err
		}
	}
	d.Driver, err = untoldDriver(ctx, from, b.Arrival)
	return d, err
}

func datesCall(v command.View, b *bookings.BookingDetail) (*Dates, error) {
	room, err := v.Room(b.Room)
	if err != nil {
		return nil, err
	}
	request, err := unsentRequest(withRoom{v, room}, &b.Fold)
	if err != nil {
		return nil, err
	}
	host, user := request.Agreement, v.Actor().Person
	host.Stage, host.Sharers, host.FirstNight = notice.Confirmed, nil, bookings.FirstNightOf(v, &b.Fold)
	host.Guest = cmp.Or(plural.And(b.GuestNames()), b.Guest)
	d := &Dates{Host: host, MayAnswer: MayAnswer(host, user)}
	for _, id := range b.Fold.Guests() {
		guest, err := v.Arrival(id)
		if err != nil {
			return nil, err
		}
		night := guest.Facts.Wanted().From
		if night != cmp.Or(d.firstNight, night) { // no dates would suit them all
			return nil, nil
		}
		d.firstNight, host.Lands, host.Airport = night, guest.Facts.At, guest.Facts.Airport
		host.Sharers = append(host.Sharers, notice.Landing{Guest: id, At: host.Lands, Airport: host.Airport})
	}
	hasLanded := d.firstNight < core.DateOf(v.Now())
	if host.OfTrust || host.Person == user || host.FirstNight.BeforeWork || hasLanded || d.firstNight == b.Dates.From {
		return nil, nil
	}
	return d, nil
}

func (d *Dates) candidates(gap command.Gap) []DatesChoice {
	booked, from := d.Host.Dates, d.firstNight
	whole := DatesChoice{Label: "Move the whole stay", Nights: core.Range{From: from, To: from + core.Date(booked.Nights())}}
	start := DatesChoice{Label: "Start later, and leave as booked", Nights: core.Range{From: from, To: booked.To}}
	keep := DatesChoice{Label: "Keep these dates", Nights: booked, Keeps: true}
	switch {
	case from < booked.From:
		start.Label = "Start sooner, and leave as booked"
		return []DatesChoice{start, whole}
	case from >= booked.To:
		return []DatesChoice{whole}
	case gap.Kind == core.GapAstray: // they need no later nights
		return []DatesChoice{start, whole, keep}
	}
	return []DatesChoice{whole, start, keep}
}

// offer adds a choice, unless the change would be refused.
func (d *Dates) offer(ctx context.Context, from Source, b *bookings.BookingDetail, c DatesChoice, now core.Instant) error {
	change := bookings.CorrectBooking{Booking: b.Booking, Dates: c.Nights, Agreed: d.MayAnswer}
	preview, err := PreviewCorrection(ctx, from, change, *d.Host.Stay)
	if err != nil {
		if slices.Contains([]core.Code{core.NotFree, core.Refused, core.Invalid}, core.CodeOf(err)) {
			return nil
		}
		return err
	}
	c.Yes, c.Ask = change, bookings.CorrectBooking{Booking: b.Booking, Dates: c.Nights}
	c.Script, c.Warnings = d.Host.DatesScript(c.Nights, now), preview.Cautions
	c.Summary = c.Nights.From.DayAndMonth() + " to " + c.Nights.To.DayAndMonth()
	if words := preview.AskGuestFirst(); words != "" {
		c.Warnings = append(c.Warnings, words)
	}
	if c.Keeps {
		var keep command.Batch
		for _, guest := range b.Fold.Guests() {
			keep.Commands = append(keep.Commands, arrivals.Arrange{Arrival: guest, Gap: core.GapAstray})
		}
		c.Yes, c.Ask, c.Summary = keep, keep, "Nights and rent still count from "+c.Nights.From.DayAndMonth()
		if preview.After.Guest > 0 { // even if the trust pays for those nights, they use up its limit
			c.Warnings = append(c.Warnings, "The guest pays "+payment.Pounds(preview.After.Guest)+" for a stay with empty nights. Ask them first.")
		}
	}
	c.Summary += ". " + payment.Pounds(preview.After.Rent)
	d.Choices = append(d.Choices, c)
	return nil
}

func untoldDriver(ctx context.Context, from Source, guest core.ID) (string, error) {
	rows, err := from.Pairings(ctx, volunteers.PairingFilter{Arrival: guest, Open: true})
	if err != nil {
		return "", err
	}
	for _, row := range rows {
		n, err := OpenNotice(ctx, from, row.Pairing)
		if err != nil {
			return "", err
		}
		if n != nil && n.Help == core.OfferPickup && n.NeedsCall() {
			return n.Who(), nil
		}
	}
	return "", nil
}

// ToldTerms returns the record that a host has just heard a booking's dates and money, and a landing if that is not zero.
func ToldTerms(ctx context.Context, from notice.Source, booking core.ID, lands, now core.Instant) (bookings.RecordNotices, error) {
	all, err := from.Notices(ctx, booking)
	if err != nil || len(all) == 0 {
		return nil, err
	}
	isLatest := slices.ContainsFunc(all[0].Terms().Guests, func(l notice.Landing) bool { return l.At == lands })
	return all[0].ToldTerms(now, isLatest && !lands.IsZero()), nil
}
