package sqlite

import (
	"context"
	"maps"
	"slices"

	"settle.example/settle/marketplace/arrivals"
	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/payment"
)

// fillBedNews adds to each guest's beds what a journey needs to tell whether her pack is out of date.
func (a *asking) fillBedNews(ctx context.Context, people ...traveller) error {
	upgraded, err := a.upgraded(ctx)
	if err != nil {
		return err
	}
	live := map[core.ID]core.Instant{} // with the time from which a change is news
	var beds []core.ID
	for _, p := range people {
		for _, b := range p.beds {
			beds = append(beds, b.Booking)
			if b.State.In(core.StateConfirmed, core.StateArrived) && b.Dates.To > a.today {
				live[b.Booking] = max(b.Accepted, upgraded)
			}
		}
	}
	if len(live) == 0 {
		return nil
	}
	changed, err := a.rebookings(ctx, beds, upgraded)
	if err != nil {
		return err
	}
	stays, err := a.staysWithNewTerms(ctx, live)
	if err != nil {
		return err
	}
	for _, p := range people {
		for i := range p.beds {
			b := &p.beds[i]
			b.News = changed[b.Booking]
			b.News.Rebooked = b.News.Rebooked || upgraded.IsZero()
			if err := a.noteLowerBill(ctx, b, p); err != nil {
				return err
			}
			if stay, ok := stays[b.Booking]; ok {
				if e := stay.For(p.id).LastChange(); e != nil && e.Clock.Instant() >= live[b.Booking] {
					b.News.Payer, b.News.PayerOn = e.Clock, e.Ref.Device
				}
			}
		}
	}
	return a.fillBills(ctx, people, live)
}

// noteLowerBill is for a pack that recorded no bill. It counts a late arrival as a correction if the guest was to pay.
func (a *asking) noteLowerBill(ctx context.Context, b *arrivals.JourneyBed, guest traveller) error {
	if guest.hasSentBill || b.State != core.StateArrived || b.ArrivedOn <= b.Dates.From+1 || b.Dates.To <= a.today {
		return nil
	}
	pay, err := decide(ctx, a, func(l *lookups) payment.Stay { return l.WhoPays(b.Booking) })
	terms := pay.For(guest.id).Terms
	hadShare := terms.Payer == core.PayerGuest || terms.Nights > 0 && terms.Nights < b.Dates.Nights()
	if hadShare {
		b.News.Corrected = max(b.News.Corrected, core.InstantOf(b.ArrivedOn.Time()))
	}
	return err
}

// rebookings returns those of some stays whose dates, rent or sharers may have changed since a time.
func (a *asking) rebookings(ctx context.Context, stays []core.ID, since core.Instant) (map[core.ID]arrivals.BedNews, error) {
	all := map[core.ID]arrivals.BedNews{}
	return all, a.each(ctx, `SELECT b.id,
			iif(b.corrected_at > :since OR b.news_at > :since AND b.arrived_on > 0 AND b.arrived_on <> b.starts, b.news_at, 0) AS corrected,
			b.news_at > :since AND (SELECT count(*) FROM booking_person WHERE booking = b.booking) > 1 AS shared
		FROM json_each(:stays) j CROSS JOIN booking b ON b.id = unhex(j.value)
		WHERE b.state IN ({booking: confirmed, arrived, cancelled}) AND b.ends > :today
			AND (shared OR corrected OR :since > 0 AND (max(b.confirmed_at, b.ended_at, b.rent_at) >= :since
				OR EXISTS (SELECT 1 FROM change c WHERE c.booking = b.booking AND c.state = {change: in_effect} AND c.deadline >= :since)
					AND EXISTS (SELECT 1 FROM entry WHERE aggregate = b.room AND instant(clock) >= :since)))`,
		params{"since": since, "today": a.today, "stays": list(stays)}.Args(), func(scan scanner) error {
			var id core.ID
			var shared bool
			var b *core.Booking
			changes := arrivals.BedNews{Rebooked: true}
			err := scan(&id, &changes.Corrected, &shared)
			if err == nil && shared {
				_, b, err = a.keptBooking(ctx, id)
			}
			if b != nil {
				changes.Sharers = b.GuestsChanged.At
			}
			all[id] = changes
			return err
		})
}

// staysWithNewTerms returns who pays for those of some bookings whose terms may have been set since their times.
func (a *asking) staysWithNewTerms(ctx context.Context, since map[core.ID]core.Instant) (map[core.ID]payment.Stay, error) {
	entries, err := entriesWhere(ctx, a.querier, "id IN (SELECT entry FROM statement WHERE kind IN (?, ?, ?)) AND instant(clock) >= ?",
		core.PaymentDefaultSet{}.Kind(), core.GuestPayerSet{}.Kind(), core.PaymentSet{}.Kind(),
		slices.Min(slices.Collect(maps.Values(since))))
	var forAny core.Instant
	own := map[core.ID]core.Instant{}
	for _, e := range foldable(entries) {
		if set, ok := e.Fact.(*core.PaymentSet); ok {
			own[set.Booking] = e.Clock.Instant()
		} else {
			forAny = e.Clock.Instant()
		}
	}
	wanted := maps.Clone(since)
	maps.DeleteFunc(wanted, func(id core.ID, at core.Instant) bool { return max(own[id], forAny) < at })
	if err != nil || len(wanted) == 0 {
		return nil, err
	}
	return a.termsByBooking(ctx, wanted)
}

func (a *asking) termsByBooking(ctx context.Context, wanted map[core.ID]core.Instant) (map[core.ID]payment.Stay, error) {
	stays, err := decide(ctx, a, func(l *lookups) []payment.Stay { return l.Rent().WhoPaysEach(slices.Collect(maps.Keys(wanted))) })
	byBooking := map[core.ID]payment.Stay{}
	for _, s := range stays {
		byBooking[s.Booking] = s
	}
	return byBooking, err
}
