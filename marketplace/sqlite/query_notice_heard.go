package sqlite

import (
	"cmp"
	"context"
	"math"
	"slices"

	"settle.example/settle/marketplace/core"
	"settle.example/settle/marketplace/notice"
	"settle.example/settle/marketplace/payment"
	"settle.example/settle/marketplace/safety"
)

// unsettledStays finds the stays whose nights or money may have changed since ?1, and when. Comparing every stay would be slow.
// A guest's flight, or what happens to one of her bookings, can move her paid nights on a later one.
const unsettledStays = `WITH touched (booking, at, itself) AS (
		SELECT booking, varied_at, 1 FROM booking WHERE varied_at > 0 AND varied_at > :since
		UNION ALL SELECT booking, news_at, 0 FROM booking WHERE news_at > 0 AND news_at > :since
		UNION ALL SELECT booking, confirmed_at, 0 FROM booking WHERE state = {booking: confirmed} AND confirmed_at > :since
		UNION ALL SELECT n.booking, x.value ->> 1, 1 FROM json_each(:times) x CROSS JOIN booking n ON n.id = unhex(x.value ->> 0)
		UNION ALL SELECT n.booking, v.lands_since, 1 FROM booking n CROSS JOIN booking_person p ON p.booking = n.booking
			CROSS JOIN aggregate g ON g.subject = p.arrival CROSS JOIN arrival v ON v.arrival = g.id
			WHERE n.state = {booking: arrived} AND n.people > 1 AND v.lands_since > :since
		UNION ALL SELECT b.booking, max(v.lands_since, b.confirmed_at), 0 FROM booking b CROSS JOIN booking_person p ON p.booking = b.booking
			CROSS JOIN aggregate g ON g.subject = p.arrival CROSS JOIN arrival v ON v.arrival = g.id
			WHERE b.state = {booking: confirmed} AND (v.lands_since > :since OR ` + mayLandAfterFirstNight + `)
	) SELECT b.id, max(t.at) FROM touched t CROSS JOIN booking n ON n.booking = t.booking
		CROSS JOIN booking_person p ON p.booking = t.booking CROSS JOIN booking_person q ON q.arrival = p.arrival
		CROSS JOIN booking b ON b.booking = q.booking
	WHERE iif(b.booking = n.booking, t.itself, b.starts >= n.starts AND n.confirmed_at > 0 AND b.left_on = 0)
		AND (b.state IN ({booking: accepted, confirmed}) OR b.arrived_on > 0) GROUP BY b.id`

// readUnsettled takes the stays whose payers have changed, with when they did.
func (a *asking) readUnsettled(ctx context.Context, payers map[core.ID]core.Instant) (map[core.ID]core.Instant, error) {
	var times [][2]any
	for booking, at := range payers {
		times = append(times, [2]any{booking, int64(at)})
	}
	restated, err := a.restatedStays(ctx)
	if err != nil {
		return nil, err
	}
	for booking, at := range restated {
		times = append(times, [2]any{booking, int64(at)})
	}
	return collectMap[core.ID, core.Instant](ctx, a, unsettledStays, params{"since": a.now - notice.NewsDays*day, "times": list(times)}.Args())
}

// readUnconfirmed finds the new stays that began before their hosts heard the confirmation. An imported stay that was
// already under way, or a guest's second booking of a room, is no news.
func (a *asking) readUnconfirmed(ctx context.Context) (map[core.ID]bool, error) {
	upgraded, err := a.upgradedFor(ctx, settingPromisesFrom)
	if err != nil {
		return nil, err
	}
	return collectMap[core.ID, bool](ctx, a, `SELECT b.id, 1 FROM booking b
		WHERE b.state IN ({booking: confirmed, arrived}) AND b.confirmed_at >= :since AND b.ends > :today
			AND iif(b.arrived_on > 0, b.arrived_on >= b.starts, b.starts < :today)
			AND NOT EXISTS (SELECT 1 FROM notice WHERE about = b.id AND kind = 'confirmed' AND outcome IN ({notice: mailed, phoned}))
			AND NOT EXISTS (SELECT 1 FROM booking_person p CROSS JOIN booking e ON e.booking = p.booking
				WHERE p.arrival = b.arrival AND e.room = b.room AND e.arrived_on > 0 AND e.booking <> b.booking)`,
		params{"since": max(upgraded, a.now-notice.NewsDays*day), "today": a.today}.Args())
}

// fillSharers gives a shared booking each guest's landing.
func (a *asking) fillSharers(ctx context.Context, g *notice.Agreement) (err error) {
	g.Sharers, err = collect(ctx, a, `SELECT p.arrival, ifnull(v.at, 0), ifnull(v.airport, '')
		FROM booking b CROSS JOIN booking_person p ON p.booking = b.booking
			LEFT JOIN aggregate g ON g.subject = p.arrival LEFT JOIN arrival v ON v.arrival = g.id
		WHERE b.id = ? AND p.left_on IS NULL ORDER BY p.place`, []any{g.ID},
		func(l *notice.Landing) []any { return []any{&l.Guest, &l.At, &l.Airport} })
	for i := 0; i < len(g.Sharers) && err == nil; i++ {
		l := &g.Sharers[i]
		if l.At, err = a.landingFor(ctx, g.ID, l.Guest, l.At, g.Dates.From); l.At.IsZero() {
			l.Airport = ""
		}
	}
	return err
}

// agreedStay is whoPays with any change that both sides have agreed, and that the calendar has yet to make.
func (a *asking) agreedStay(ctx context.Context, booking core.ID) (payment.Stay, error) {
	pay, err := a.whoPays(ctx, booking)
	if err != nil || pay.Booking.IsZero() {
		return pay, err
	}
	_, b, err := a.keptBooking(ctx, booking)
	if b != nil && b.AwaitsCalendar() {
		pay = pay.Of(b.AsAgreed())
	}
	return pay, err
}

// hearing is what someone last heard, and the clock of the entry that shows it.
type hearing struct {
	notice.Heard
	clock core.Clock
}

func hearingAt(clock core.Clock) hearing {
	return hearing{notice.Heard{At: clock.Instant()}, clock}
}

// fillHeard finds what a host or volunteer last heard, if something may have changed it. moved is when a landing last did.
func (a *asking) fillHeard(ctx context.Context, g *notice.Agreement, moved core.Instant) error {
	isLive := g.Stage == notice.Accepted || g.Stage == notice.Confirmed || g.Stage == notice.Over && g.GuestCame
	isUnsettled, hasLanding := !g.TermsAt.IsZero(), !g.Lands.IsZero() || !g.Arrives.IsZero()
	hasNewLanding := hasLanding && (!moved.IsZero() || g.FirstNight.ForHost() != "" || g.LacksLanding())
	if !isLive || g.OfTrust || !isUnsettled && !hasNewLanding {
		return nil
	}
	// What her host has heard since a stop would show her new plans to a lead who is kept from her.
	if a.mask.hides(g.Arrival) || slices.ContainsFunc(g.Sharers, func(l notice.Landing) bool { return a.mask.hides(l.Guest) }) {
		return nil
	}
	rule, err := safety.Guards{}.KeptAway(trialView{ctx, a}) // a node has this, but cannot read stops
	if err != nil || rule.KeepsFromAnyone(core.Actor{Person: g.Person}) {
		return err
	}
	heard := a.lastHearing(g)
	if isUnsettled {
		err = a.fillEarlierRent(ctx, g, &heard)
	}
	g.TermsAt = max(g.TermsAt, moved)
	if heard.Guests == nil && err == nil {
		err = a.fillEarlierLandings(ctx, g, &heard)
	}
	if err == nil && heard.Exact && heard.At >= g.PromisedFrom {
		heard.FirstNight, err = a.firstNight(ctx, g.ID, g.Dates, g.Lands, heard.clock)
	}
	g.Heard = heard.Heard
	if heard.Exact { // a later call by someone who had not heard of it is what made the difference
		g.TermsAt = max(g.TermsAt, heard.At)
	}
	if err != nil {
		return err
	}
	return a.leaveOldRent(ctx, g)
}

// lastHearing has no terms unless they were recorded.
func (a *asking) lastHearing(g *notice.Agreement) hearing {
	told, agreed := g.LastTold(), cmp.Or(g.AcceptedAt, g.Since)
	if shown := a.now - notice.NewsDays*day; g.Delivery != nil && max(told.At, agreed) < shown { // their Home has had older news
		return hearingAt(core.LastClockOf(shown))
	}
	if told.At < agreed && (told.At.IsZero() || g.Delivery != nil) {
		return hearingAt(core.LastClockOf(agreed))
	}
	heard := hearingAt(told.Clock)
	heard.Terms, heard.Exact = told.Recorded()
	return heard
}

func (a *asking) fillEarlierLandings(ctx context.Context, g *notice.Agreement, heard *hearing) error {
	now := g.Terms()
	heard.Guests, heard.Starts = slices.Clone(now.Guests), now.Starts
	for i := 0; i < len(heard.Guests) && g.TermsAt >= heard.At; i++ {
		l := &heard.Guests[i]
		was, err := a.arrivalAsOf(ctx, l.Guest, heard.clock)
		if err != nil {
			return err
		}
		if was != nil && !l.At.IsZero() {
			l.At, l.Airport = was.Facts.At, was.Facts.Airport
		}
		if was != nil && !now.Starts.IsZero() {
			heard.Starts = was.Facts.At.Date()
		}
	}
	return nil
}

// arrivalAsOf folds an arrival's earlier entries, or all of them if then is zero. It is nil if there were none.
func (a *asking) arrivalAsOf(ctx context.Context, guest core.ID, then core.Clock) (*core.Arrival, error) {
	entries, err := entriesWhere(ctx, a.querier, "aggregate = record(?) AND +outcome = {outcome: applied} AND +clock <= ?",
		guest, cmp.Or(then, math.MaxInt64))
	if err != nil || len(entries) == 0 {
		return nil, err
	}
	was, _ := core.FoldArrival(a.sys, foldable(entries))
	return was, nil
}

// fillEarlierRent works out the nights and money, unless they were recorded and the host has agreed to nothing since.
func (a *asking) fillEarlierRent(ctx context.Context, g *notice.Agreement, heard *hearing) error {
	pay, err := a.agreedStay(ctx, g.ID)
	if err != nil || pay.Booking.IsZero() {
		return err
	}
	g.Stay = &pay
	_, b, err := a.keptBooking(ctx, g.ID)
	if b == nil {
		return err
	}
	isRecorded := !heard.Nights.To.IsZero()
	if isRecorded && b.Trail[len(b.Trail)-1].At < heard.At {
		return nil
	}
	stored, err := entriesWhere(ctx, a.querier, "aggregate = record(?)", g.Room)
	if err != nil {
		return err
	}
	entries := foldable(stored)
	nightsAt, sharesAt := heard.clock, heard.clock
	for _, e := range entries {
		_, author := a.sys.StandingOf(e.Ref)
		byHost := !g.Person.IsZero() && author.Person == g.Person
		if e.Clock <= nightsAt || !b.ShowsHostTerms(e, byHost) {
			continue
		}
		nightsAt = e.Clock
		if byHost || !b.WasAlreadyAgreed(e) || e.Clock.Instant() < g.PromisedFrom {
			sharesAt, isRecorded = e.Clock, false
		}
		if byHost { // the booking's page has the landings too
			*heard = hearingAt(e.Clock)
		}
	}
	priceAsOf := func(then core.Clock) {
		room, _ := core.FoldRoom(a.sys, slices.DeleteFunc(slices.Clone(entries), func(e *core.Entry) bool { return e.Clock > then }))
		if room == nil {
			return
		}
		if was, found := room.BookingByID(g.ID); found {
			heard.Terms, heard.Exact = heard.Priced(pay.AsOf(then).Of(was.AsAgreed())), false
		}
	}
	if !isRecorded {
		priceAsOf(sharesAt)
	}
	if shares := heard.Shares; nightsAt > sharesAt {
		priceAsOf(nightsAt)
		heard.Shares, heard.OnlyNights = shares, true
	}
	return nil
}

// leaveOldRent drops a difference from before the upgrade, once the stay is over and no rent is outstanding.
func (a *asking) leaveOldRent(ctx context.Context, g *notice.Agreement) error {
	if g.TermsAt >= g.ComparedFrom || !g.RentDiffers() || g.Stay.Nights().To > a.today {
		return nil
	}
	rent, err := trialView{ctx, a}.HostRent(g.Room)
	if !slices.ContainsFunc(rent.Of(g.ID), func(x payment.Amount) bool { return x.State != payment.Paid }) {
		g.Heard = notice.Heard{}
	}
	return err
}
